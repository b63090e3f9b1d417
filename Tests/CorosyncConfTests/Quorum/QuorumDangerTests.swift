import CorosyncConf
import TestSupport
import Testing

/// Settings with which two parts of a cluster can be quorate at once, or none ever.
struct QuorumDangerTests {
  struct Case: Sendable, CustomTestStringConvertible {
    var old = quorumFile(3)
    let new: PlanFile
    let hazard: String
    let advice: String
    var testDescription: String { "\(hazard): \(advice)" }
  }

  private static let device = ["model: net", "votes: 1"]

  /// Returns the hazards without the preventive ones, which `NextFailureHazardTests` has.
  private static func hazards(from old: PlanFile, to new: PlanFile) -> [Hazard] {
    let rules = HazardRuleSet.standard.without(Hazard.ID.preventive)
    return Plan(from: old.configuration, to: new.configuration, rules: rules).hazards
  }

  static let dangers = [
    Case(
      new: quorumFile(3, ["two_node: 1"]), hazard: "split-brain",
      advice: "remove two_node: it is for two nodes with one vote each"),
    Case(
      new: quorumFile(5, ["expected_votes: 2"]), hazard: "split-brain",
      advice: "remove expected_votes: corosync calculates it"),
    Case(
      new: quorumFile(4, ["auto_tie_breaker: 1", "auto_tie_breaker_node: 3 1"]),
      hazard: "split-brain", advice: "set wait_for_all to 1 in the same change"),
    Case(
      new: quorumFile(
        3, ["auto_tie_breaker: 1", "auto_tie_breaker_node: highest", "wait_for_all: 1"],
        votes: [1: 3]), hazard: "split-brain", advice: "remove auto_tie_breaker"),
    Case(
      new: quorumFile(4, device: device, net: ["algorithm: test"]), hazard: "split-brain",
      advice: "use the ffsplit or lms algorithm for the quorum device"),
    Case(
      new: quorumFile(4, votes: [1: 2], device: device, net: ["algorithm: ffsplit"]),
      hazard: "split-brain", advice: "give every node one vote"),
    Case(
      new: quorumFile(3).with {
        $0.rest = $0.rest.replacing("provider: corosync_votequorum", with: "")
      }, hazard: "split-brain",
      advice: "keep \"provider: corosync_votequorum\" in the quorum section"),
    Case(
      old: quorumFile(2, ["two_node: 1"]), new: quorumFile(2, ["two_node: 1", "wait_for_all: 0"]),
      hazard: "split-brain", advice: "remove \"wait_for_all: 0\""),
    Case(
      old: quorumFile(2, ["two_node: 1"]),
      new: quorumFile(2, ["two_node: 1", "expected_votes: 1"]),
      hazard: "split-brain", advice: "remove expected_votes: corosync calculates it"),
    Case(
      new: quorumFile(300, ["expected_votes: 2"]), hazard: "split-brain",
      advice: "remove expected_votes: corosync calculates it"),
    Case(
      new: quorumFile(5, ["last_man_standing: 1"]), hazard: "split-brain",
      advice: "set wait_for_all to 1 in the same change"),
    Case(
      new: quorumFile(4, ["expected_votes: 5", "wait_for_all: 1"]), hazard: "never-quorate",
      advice: "remove expected_votes: corosync calculates it"),
    Case(
      new: quorumFile(3, ["expected_votes: 6"]), hazard: "never-quorate",
      advice: "remove expected_votes: corosync calculates it"),
    Case(
      old: quorumFile(1), new: quorumFile(1, votes: [1: 0]), hazard: "never-quorate",
      advice: "give every node one vote"),
  ]

  @Test(arguments: dangers) func aDangerIsFoundWithWhatHelps(_ sample: Case) throws {
    let hazards = Self.hazards(from: sample.old, to: sample.new)
    #expect(hazards.map(\.id.rawValue) == [sample.hazard])
    #expect(hazards.map(\.advice) == [sample.advice])
    #expect(hazards.allSatisfy { $0.message.count < 150 }, "\(hazards)")
    // A fault that the file already has is not reported for another change.
    let other = sample.new.with { $0.rest += "\nlogging {\ndebug: on\n}" }
    #expect(Plan(from: sample.new.configuration, to: other.configuration).hazards.isEmpty)
  }

  /// Everyday changes.
  static let harmless = [
    (quorumFile(3), quorumFile(2)), (quorumFile(2), quorumFile(2, ["two_node: 1"])),
    (quorumFile(2, ["two_node: 1"]), quorumFile(3)),
    (quorumFile(2, ["two_node: 1"]), quorumFile(2, device: device)),
    (quorumFile(4), quorumFile(4, ["last_man_standing: 1", "wait_for_all: 1"])),
    (quorumFile(4), quorumFile(4, ["last_man_standing: 1"])),
    (quorumFile(8), quorumFile(8, ["last_man_standing: 1", "wait_for_all: 1"])),
    (quorumFile(4), quorumFile(4, ["auto_tie_breaker: 1"])),
    (quorumFile(3), quorumFile(3, device: ["model: net"], net: ["algorithm: lms"])),
    (quorumFile(299), quorumFile(300)), (quorumFile(3), quorumFile(3, votes: [2: 2])),
    (quorumFile(4), quorumFile(4, ["expected_votes: 5"])),
  ]

  @Test(arguments: harmless) func whatIsDoneEveryDayIsNoDanger(_ old: PlanFile, _ new: PlanFile) {
    #expect(QuorumSettings(new.configuration).danger == nil)
    #expect(Self.hazards(from: old, to: new).isEmpty)
  }

  /// The quick check for dangers gives the same result as trying every split of the nodes.
  @Test func theDangerIsThatOfAllSplits() {
    let seed = SplitMix64.seed(default: 20)
    var random = SplitMix64(seed: seed)
    var counts = (safe: 0, split: 0)
    for _ in 0..<TestRun.rounds(300) {
      let settings = Self.settings(using: &random)
      guard settings.startFaults.isEmpty, QuorumCluster.running(settings).hasQuorum else {
        continue
      }
      let isPair =
        settings.members.count == 2 && settings.isTwoNodeInEffect
        && settings.members.allSatisfy { $0.votes == 1 }
      let isSplit = Self.hasSplitBrain(
        settings, after: isPair ? [.coldStart] : [.running, .coldStart])
      if isSplit { counts.split += 1 } else { counts.safe += 1 }
      #expect((settings.danger != nil) == isSplit, "seed \(seed): \(settings)")
    }
    #expect(counts.safe > TestRun.rounds(50) && counts.split > TestRun.rounds(50), "\(counts)")
  }

  private static func settings(using random: inout SplitMix64) -> QuorumSettings {
    let count = UInt32(random.number(2...6))
    var options: [String] = []
    if random.chance(20) { options.append("two_node: 1") }
    if random.chance(40) { options.append("wait_for_all: \(random.number(0...1))") }
    if random.chance(40) { options.append("expected_votes: \(random.number(1...Int(count) + 2))") }
    if random.chance(40) {
      let node = random.pick(["lowest", "highest", "2 1", "1"])
      options += ["auto_tie_breaker: 1", "auto_tie_breaker_node: \(node)"]
    }
    let votes = Dictionary(
      uniqueKeysWithValues: (1...count).map { id in
        (id, random.chance(70) ? 1 : UInt32(random.number(0...3)))
      })
    // With ffsplit corosync-qdevice exits if a node has other votes than one, which no split shows.
    let isEven = votes.values.allSatisfy { $0 == 1 }
    return quorumSettings(
      count, options, votes: votes, device: random.chance(20) ? device : [],
      net: isEven && random.chance(50) ? [] : ["algorithm: lms"])
  }

  private static func hasSplitBrain(
    _ settings: QuorumSettings, after histories: [QuorumSettings.History]
  ) -> Bool {
    let ids = settings.members.map(\.id)
    return (1..<(1 << (ids.count - 1))).contains { mask in
      let part = Set(ids.indices.filter { mask & (1 << $0) != 0 }.map { ids[$0] })
      return histories.contains { history in
        settings.verdicts(of: [part, settings.ids.subtracting(part)], after: history)
          .allSatisfy { !$0.quorate.isEmpty }
      }
    }
  }
}
