import CorosyncConf
import TestSupport
import Testing

struct QuorumSurveyTests {
  @Test(arguments: [(1, 0), (2, 0), (3, 1), (4, 1), (5, 2), (8, 3), (20, 9)] as [(UInt32, Int)])
  func equalNodes(_ count: UInt32, _ survived: Int) {
    let survey = QuorumSurvey(quorumSettings(count))
    #expect(survey.survivedAtOnce == survived)
    #expect(survey.survivedInARow == survived)
    #expect(survey.isComplete)
    #expect(survey.roles.count == 1)
    #expect(survey.failures.count == Int(count) - 1, "one case for each number of nodes")
    #expect(survey.neededToStart == Int(count) / 2 + 1)
    #expect(survey.splits.allSatisfy { !$0.isSplitBrain })
  }

  @Test func roles() {
    let settings = quorumSettings(6, ["auto_tie_breaker: 1"], votes: [3: 2, 4: 2])
    let roles = QuorumSurvey(settings).roles.map { $0.nodes.map(\.id.rawValue) }
    #expect(roles == [[1], [2, 5, 6], [3, 4]])
  }

  @Test func aTieBreakerWinsTheSplitInTheMiddle() {
    let survey = QuorumSurvey(quorumSettings(4, ["auto_tie_breaker: 1"]))
    let halves = survey.splits.filter { $0.groups[1].count == 2 }
    let winners = halves.flatMap { half in half.quorate.map { half.groups[$0] } }
    #expect(halves.count == 1)
    #expect(winners == [[NodeID(rawValue: 1), NodeID(rawValue: 4)]])
    #expect(survey.survivedAtOnce == 1)
    #expect(
      survey.failures.filter { $0.nodes.count == 2 }.map(\.isSurvived).sorted { !$0 && $1 }
        == [false, true])
  }

  @Test func lastManStandingCountsInARow() {
    let settings = quorumSettings(8, ["last_man_standing: 1", "wait_for_all: 1"])
    let survey = QuorumSurvey(settings)
    #expect(survey.survivedAtOnce == 3)
    #expect(survey.survivedInARow == 6)
    #expect(survey.neededToStart == 8)
  }

  @Test func twoNodesAreASplitBrainWithoutFencing() {
    let survey = QuorumSurvey(quorumSettings(2, ["two_node: 1"]))
    #expect(survey.survivedAtOnce == 1)
    #expect(survey.neededToStart == 2)
    #expect(survey.splits.count { $0.isSplitBrain } == 1)
  }

  @Test func deviceAndNodeFail() {
    let survey = QuorumSurvey(quorumSettings(2, device: ["model: net", "votes: 1"]))
    #expect(survey.survivedAtOnce == 1)
    let smallest = survey.smallestLosses
    #expect(!smallest.contains { !$0.isDeviceLost || $0.nodes.count != 1 })
    #expect(smallest.count == 2, "the tie breaker and the other one")
  }

  @Test func manyDifferentNodesAreLookedAtInPart() {
    let votes = Dictionary(uniqueKeysWithValues: (UInt32(1)...20).map { ($0, $0) })
    let survey = QuorumSurvey(quorumSettings(20, votes: votes))
    #expect(!survey.isComplete)
    #expect(survey.failures.count <= QuorumSurvey.caseLimit(nodes: 20))
    #expect(survey.lookedAt >= 2)
    #expect(!survey.failures.contains { $0.nodes.count == 1 && !$0.isSurvived })
  }

  @Test func aBigClusterTakesNoLongTime() {
    let survey = QuorumSurvey(quorumSettings(64))
    #expect(survey.whole.quorum == 33)
    #expect(survey.isComplete && survey.survivedAtOnce == 31)
    let effect = QuorumEffect(
      from: quorumFile(100).configuration, to: quorumFile(384).configuration)
    #expect(effect.description == "quorum 51 of 100 votes needed -> 193 of 384 votes needed")
    let more = QuorumEffect(from: quorumFile(2000).configuration, to: quorumFile(1).configuration)
    // The daemon stores the needed 1001 votes in eight bits.
    #expect(more.before.quorum == 233 && more.before.survivedFailures == nil)
  }

  /// The ids of nodes make no difference unless they break a tie.
  @Test func idsAreOnlyNames() {
    var random = SplitMix64(seed: 43)
    for _ in 0..<TestRun.rounds(100) {
      let count = UInt32(random.number(2...6))
      let options = random.chance(50) ? ["last_man_standing: 1"] : []
      let order = (1...count).shuffled(using: &random)
      let votes = (1...count).map { _ in UInt32(random.number(1...2)) }
      var clusters = [Array(1...count), order].map { ids in
        QuorumCluster.running(
          quorumSettings(count, options, votes: Dictionary(uniqueKeysWithValues: zip(ids, votes))))
      }
      for _ in 0..<4 {
        let places = (0..<Int(count)).map { _ in random.number(0...3) }
        for (index, ids) in [Array(1...count), order].enumerated() {
          let groups = (0...2).map { group in
            Set(zip(ids, places).filter { $1 == group }.map { NodeID(rawValue: $0.0) })
          }
          clusters[index].form(groups)
          clusters[index].passWindow()
        }
        let results = clusters.map {
          $0.verdicts.map { [$0.isQuorate ? 1 : 0, $0.quorum, $0.votes] }
        }
        #expect(results[0] == results[1], "seed 43: \(options) \(votes) \(order) \(places)")
      }
    }
  }

  /// Without options at most one part of a cluster is quorate, whatever the votes.
  @Test func majoritiesAreAlone() {
    var random = SplitMix64(seed: 41)
    for _ in 0..<TestRun.rounds(200) {
      let count = UInt32(random.number(2...7))
      var votes: [UInt32: UInt32] = [:]
      for id in 1...count { votes[id] = UInt32(random.number(1...4)) }
      let settings = quorumSettings(count, votes: votes)
      var groups: [Set<NodeID>] = [[], [], []]
      for id in settings.ids { groups[random.number(0...2)].insert(id) }
      let quorate = settings.verdicts(of: groups).filter(\.isQuorate)
      #expect(quorate.count <= 1, "seed 41: \(votes) \(groups)")
      let total = votes.values.reduce(0, +)
      for group in groups where !group.isEmpty {
        let sum = group.reduce(0) { $0 + (votes[$1.rawValue] ?? 0) }
        #expect(
          quorate.contains { Set($0.nodes) == group } == (2 * sum > total),
          "seed 41: \(votes) \(group)")
      }
    }
  }
}

struct QuorumEffectTests {
  @Test func aNodeMore() {
    let effect = QuorumEffect(from: quorumFile(3).configuration, to: quorumFile(5).configuration)
    #expect(
      effect.description
        == "quorum 2 of 3 votes needed, 1 node can fail -> 3 of 5 votes needed, 2 nodes can fail")
    #expect(effect.warning == nil)
    #expect(effect.isQuorateAfterReload == true)
  }

  @Test func onlySomeNodesCanFail() {
    let pair = quorumFile(2)
    let breaker = quorumFile(2, ["auto_tie_breaker: 1", "wait_for_all: 1"])
    let effect = QuorumEffect(from: pair.configuration, to: breaker.configuration)
    #expect(
      effect.description
        == "quorum 2 of 2 votes needed, no node can fail -> 2 of 2 votes needed, only some nodes can fail"
    )
    #expect(effect.after.survivedFailures == 0 && effect.after.survivesSomeNode)
  }

  /// With more kinds of nodes than are tried, the text makes no claim about failures.
  @Test func whatWasNotTriedIsNotTold() {
    let many = quorumFile(120).with { file in
      file.nodes = file.nodes.enumerated().map { "\($1)\nquorum_votes: \($0 + 1)" }
    }
    let effect = QuorumEffect(from: quorumFile(3).configuration, to: many.configuration)
    #expect(!effect.after.isExact)
    #expect(!effect.after.description.contains("can fail"), "\(effect)")
  }

  @Test func tooManyNodesAtOnce() {
    let effect = QuorumEffect(from: quorumFile(3).configuration, to: quorumFile(6).configuration)
    #expect(effect.isQuorateAfterReload == false)
    #expect(effect.warning?.contains("they have 3 votes and need 4") == true)
  }

  @Test func whetherTheReloadKeepsQuorumIsNotToldOfHundredsOfNodes() {
    let effect = QuorumEffect(from: quorumFile(3).configuration, to: quorumFile(129).configuration)
    #expect(effect.isQuorateAfterReload == nil)
    #expect(effect.after.quorum == 65)
    #expect(effect.warning == nil)
  }

  @Test func aThirdNodeWithTwoNode() {
    #expect(quorumFile(2, ["two_node: 1"]).quorumFindings == [])
    #expect(quorumFile(3, ["two_node: 1"]).quorumFindings == ["two-node-count"])
  }

  @Test func whatWasSoBeforeIsNotSaidAgain() {
    let three = quorumFile(3, ["two_node: 1"])
    let effect = QuorumEffect(
      from: three.configuration, to: three.with { $0.totem += "\ntoken: 5000" }.configuration)
    #expect(effect.isEmpty)
  }

  @Test func withoutAProvider() {
    let off = quorumFile(3).with {
      $0.rest = $0.rest.replacing("provider: corosync_votequorum", with: "")
    }
    let effect = QuorumEffect(from: quorumFile(3).configuration, to: off.configuration)
    #expect(
      effect.description
        == "quorum 2 of 3 votes needed, 1 node can fail -> disabled, every partition is quorate")
    #expect(off.quorumFindings == ["quorum-provider-missing"])
  }

  @Test func neverReached() {
    let effect = QuorumEffect(
      from: quorumFile(3).configuration,
      to: quorumFile(3, ["expected_votes: 9"]).configuration)
    #expect(effect.description.hasSuffix("-> 5 of 9 votes needed, never reached"))
    #expect(effect.isQuorateAfterReload == false)
  }
}
