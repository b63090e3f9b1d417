import CorosyncConf
import Testing

/// Changes of votes during which a split can leave two quorate parts.
struct VotesJumpTests {
  private static func file(_ votes: [UInt32], _ lines: [String] = []) -> PlanFile {
    let numbered = Dictionary(uniqueKeysWithValues: zip(1..., votes).map { ($0 as UInt32, $1) })
    return quorumFile(UInt32(votes.count), lines, votes: numbered)
  }

  private static func withDevice(_ nodes: UInt32, _ algorithm: String) -> PlanFile {
    quorumFile(
      nodes, device: ["model: net"] + (algorithm == "lms" ? [] : ["votes: 1"]),
      net: ["algorithm: \(algorithm)"])
  }

  private func plan(_ old: PlanFile, _ new: PlanFile) -> Plan {
    Plan(from: old.configuration, to: new.configuration)
  }

  private func jump(_ old: PlanFile, _ new: PlanFile) -> Hazard? {
    plan(old, new).hazards.first { $0.id == "votes-jump" }
  }

  @Test func theNodesThatCanActAloneAreNamed() {
    let (even, uneven) = (Self.file([1, 1, 1]), Self.file([3, 1, 1]))
    #expect(
      jump(even, uneven)?.message
        == "if the network cuts 'n1' off from the others during a single reload with this change, "
        + "both partitions can be quorate")
    #expect(jump(uneven, even)?.message.contains("cuts 'n2' and 'n3' off from 'n1'") == true)
  }

  static let harmless = [
    (file([1, 1, 1]), file([5, 5, 5])), (file([1, 1, 1]), file([2, 1, 1])),
    (file([1, 1, 1]), file([1, 1, 1], ["expected_votes: 5"])),
    // Removed nodes are off, and a single new node does not run yet.
    (quorumFile(5), quorumFile(3)), (withDevice(3, "lms"), withDevice(4, "lms")),
    (quorumFile(3), withDevice(3, "lms")), (withDevice(4, "ffsplit"), quorumFile(4)),
    // With `two_node`, a split leaves both nodes quorate without any change.
    (quorumFile(2, ["two_node: 1"]), quorumFile(3)),
    (withDevice(2, "ffsplit"), quorumFile(2, ["two_node: 1"])),
  ]

  @Test(arguments: harmless.indices) func oneReloadIsEnough(_ number: Int) {
    let (old, new) = Self.harmless[number]
    #expect(jump(old, new) == nil)
    #expect(plan(old, new).migration == nil)
  }

  static let inSteps = [
    (file([1, 1, 1]), file([100, 1, 1]), ["give n1 2 votes"]),
    (quorumFile(3), quorumFile(5), ["expect 5 votes"]),
    (withDevice(3, "lms"), quorumFile(3), ["give the device 1 vote and expect 4 votes"]),
    (withDevice(2, "ffsplit"), withDevice(4, "ffsplit"), ["expect 5 votes"]),
    (
      file([1, 1, 1], ["expected_votes: 3"]), file([3, 1, 1], ["expected_votes: 5"]),
      ["give n1 2 votes and expect 4 votes"]
    ),
  ]

  @Test(arguments: inSteps.indices) func stepsComeBeforeTheNewContent(_ number: Int) throws {
    let (old, new, titles) = Self.inSteps[number]
    #expect(jump(old, new)?.kind == .notice)
    let steps = try #require(plan(old, new).migration).get().steps
    #expect(steps.dropLast().map(\.title) == titles)
    for step in steps {
      let findings = RuleSet.quorumOnly.check(Configuration(Document(step.bytes)))
      #expect(findings.filter { $0.severity == .error }.map(\.rule) == [])
    }
  }

  /// The half with the lowest id has quorum before, and the other half afterwards.
  @Test func whatNoStepsAvoidIsRefused() {
    let lines = ["auto_tie_breaker: 1"]
    #expect(
      jump(Self.file([1, 1, 1, 1], lines), Self.file([1, 1, 1, 2], lines))?.kind == .accepted)
  }

  /// Tries every split in every step, by the simulated votequorum.
  @Test(arguments: [[1, 1, 1, 1], [5, 1, 0, 2], [1, 2, 3, 4]] as [[UInt32]])
  func noStepAllowsTwoMajorities(from start: [UInt32]) throws {
    for number in UInt32(0)..<27 {
      let goal = [number % 3 * 3, number / 3 % 3 * 2, number / 9 + 1, 1]
      let old = Self.file(start).configuration
      let steps = try Migration(from: old, to: Self.file(goal).configuration).steps
      let all = ([old] + steps.map { Configuration(Document($0.bytes)) }).map { QuorumSettings($0) }
      #expect(all.last?.members.map(\.votes) == goal)
      for (before, after) in zip(all, all.dropFirst()) {
        for split in UInt32(1)..<15 {
          let part = before.ids.filter { split >> ($0.rawValue - 1) & 1 == 1 }
          let verdicts =
            before.verdicts(of: [part]) + after.verdicts(of: [after.ids.subtracting(part)])
          #expect(verdicts.contains { !$0.isQuorate }, "\(start) -> \(goal), \(part)")
        }
      }
    }
  }
}
