import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// Compares the rules with `corosync -t` of corosync 3.1.7 for generated files.
@Suite(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)")) struct TestAgreementTests {
  @Test func theRulesRefuseExactlyWhatTheDaemonRefuses() throws {
    let seed = SplitMix64.seed(default: 4)
    let files = Self.files(seed)
    var disagreements = 0
    for (index, (file, outcome)) in zip(files, try DaemonJudge.test(files)).enumerated() {
      if Self.isUndefined(file) { continue }
      let findings = Self.findings(file)
      guard findings.isEmpty != outcome.isAccepted else { continue }
      disagreements += 1
      if disagreements > 20 { continue }
      Issue.record(
        """
        seed \(seed), file \(index): status \(outcome.status)
        \(escapedLines(Array(outcome.output.utf8)))
        \(findings.map { "\($0.rule): \($0.message)" })
        \(escapedLines(file))
        """)
    }
    #expect(disagreements == 0)
  }

  @Test(.enabled(if: TestRun.level == .all, "it takes all rounds to reach the rarest checks"))
  func theFilesReachEveryCheckOfTheDaemon() throws {
    let outcomes = try DaemonJudge.test(Self.files(SplitMix64.seed(default: 4)))
    let missing = DaemonCheck.all.filter { check in
      check.isReachable && !outcomes.contains { $0.output.contains(check.text) }
    }
    #expect(missing.map(\.id) == [])
  }

  static func files(_ seed: UInt64) -> [[UInt8]] {
    var faults = FaultGenerator(seed: seed)
    var valid = ConfigurationGenerator(seed: seed)
    var mutator = ConfigurationMutator(seed: seed)
    let own = (0..<TestRun.rounds(2000)).map { _ in faults.next() }
    let good = (0..<TestRun.rounds(100)).map { _ in valid.next() }
    return FaultGenerator.rare + own + good
      + good.flatMap { file in (0..<4).map { _ in mutator.mutate(file) } }
  }

  /// True if the daemon's result depends on freed memory.
  ///
  /// With udp and udpu it computes the id of its node from an address that is missing.
  private static func isUndefined(_ file: [UInt8]) -> Bool {
    let configuration = Configuration(Document(file, release: .debian12))
    guard let transport = configuration.totem.transport, transport != .knet else { return false }
    return configuration.nodes.contains { $0.id == nil && $0.addresses[.lowest] == nil }
  }

  private static func findings(_ file: [UInt8]) -> [Diagnostic] {
    let document = Document(file, release: .debian12)
    let configuration = Configuration(document, projection: Projection(document, users: .system))
    let rules = RuleSet(RuleSet.daemonOnly.rules.filter { $0.stage != .start })
    return rules.check(configuration, options: DaemonJudge.options)
  }
}

/// Checks the examples of the rules with corosync 3.1.7, on the host of the first node.
@Suite(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)")) struct ExampleDaemonTests {
  /// Rules about the daemon of another node than the first, of another release, or with a key file
  /// that this machine lacks.
  private static let ofOthers: Set<RuleID> = [
    "node-unfindable", "node-without-link", "local-node-missing", "node-list-ignored",
    "key-name-missing", "section-not-allowed", "encryption-off", "key-renewal-unfinished",
  ]

  @Test func theDaemonRefusesExactlyTheExamplesThatAreToBeRefused() throws {
    let cases = ExampleCase.all.filter { !Self.ofOthers.contains($0.id) }
    let outcomes = try DaemonJudge.test(cases.map { Array($0.text.utf8) })
    for (example, outcome) in zip(cases, outcomes) {
      let isRefused = [.parse, .test, .reload].contains(example.rule.stage)
      #expect(outcome.isAccepted != isRefused, "\(example): \(outcome.output)\n\(example.text)")
    }
  }

  @Test func theDaemonTakesWhatRepairsLeave() throws {
    var mended: [(example: ExampleCase, title: String, bytes: [UInt8])] = []
    for example in ExampleCase.all {
      for fixIt in example.ownFindings(in: example.text).flatMap(\.fixIts) {
        mended.append((example, fixIt.title, try fixIt.edits.apply(to: Array(example.text.utf8))))
      }
    }
    let outcomes = try DaemonJudge.test(mended.map(\.bytes))
    for (repair, outcome) in zip(mended, outcomes) {
      #expect(
        outcome.isAccepted,
        "\(repair.example): \(repair.title): \(outcome.output)\n\(escapedLines(repair.bytes))")
    }
    print("\(mended.count) repairs taken by the daemon")
    #expect(mended.count > 20)
  }
}

/// Timers that `corosync -t` accepts, in a cluster of three nodes.
@Suite(.serialized, .needsLab)
struct TimerLabTests {
  private static let timers = [
    ("token_retransmit: 5000", true), ("token_retransmit: 4000", false),
    ("token_retransmit: 5000\nhold: 3000", false), ("hold: 5000", false),
    // In 32 bits this becomes 704 microseconds.
    ("send_join: 4294968", false),
  ]

  @Test(arguments: TestRun.sample(timers, every: 1))
  func theRuleTellsWhetherTheMembershipStays(_ lines: String, isLost: Bool) throws {
    let text = try LabCluster.configuration()
      .replacing("transport: knet\n", with: "transport: knet\n\(lines)\n")
    let folder = try CommandFolder()
    let lab = try LabCluster(["--config", try folder.write("corosync.conf", text)])
    defer { lab.takeDown() }
    let before = try memberships(lab)
    // In this time the token would be lost twice. An expected loss gets more time.
    let change = try poll(within: .seconds(isLost ? 60 : 9)) {
      try memberships(lab) > before ? true : nil
    }
    #expect((change == true) == isLost)
    let rules = RuleSet.standard.check(configuration(text)).map(\.rule)
    #expect(rules.contains("timer-too-high") == isLost)
  }

  private func memberships(_ lab: LabCluster) throws -> Int {
    try FlightRecorder(of: lab).lines.count { $0.contains("A new membership") }
  }
}
