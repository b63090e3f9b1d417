import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

/// Compares how the libraries and a started daemon of corosync 3.1.7 count votes.
@Suite(.enabled(if: DaemonJudge.canStart, "\(HiddenDaemon.reason)")) struct CountAgreementTests {
  @Test func theDaemonCountsTheSame() throws {
    let seed = SplitMix64.seed(default: 11)
    var generator = QuorumGenerator(seed: seed)
    let files = (0..<100).map { _ in generator.nextCount() }
    var (started, drawn) = (0, 0)
    for (index, (file, outcome)) in zip(files, try DaemonJudge.start(files)).enumerated() {
      let configuration = Configuration(Document(file, release: .debian12))
      let settings = QuorumSettings(configuration)
      let drawing = try #require(Drawing(configuration).quorum)
      let context: Comment =
        "seed \(seed), file \(index): \(outcome.quorum)\n\(outcome.output)\n\(escapedLines(file))"
      #expect(settings.startFaults.isEmpty == outcome.isAccepted, context)
      #expect(drawing.isStartable == outcome.isAccepted, context)
      guard outcome.isAccepted else { continue }
      started += 1
      // No corosync-qdevice is running.
      let alone = try #require(
        settings.verdicts(of: [[NodeID(rawValue: 1)]], device: [], after: .coldStart).first)
      #expect(Count(outcome.quorum) == Count(alone), context)
      #expect(Self.options(outcome.quorum) == Self.options(settings), context)
      // One node alone expects as many votes as all nodes together, unless the file sets a low
      // number.
      guard alone.expectedVotes == drawing.expected, !settings.isTwoNodeInEffect else { continue }
      drawn += 1
      #expect("\(drawing.needed)" == Count(outcome.quorum).quorum, context)
    }
    print("\(files.count) files started, \(started) taken, \(drawn) compared with the drawing")
    #expect(started > 40 && drawn > 30)
  }

  /// The votes of one node.
  private struct Count: Equatable {
    let expected: String?
    let present: String?
    let quorum: String?
    let isQuorate: Bool

    init(_ words: [String: String]) {
      expected = words["Expected votes"]
      present = words["Total votes"]
      quorum = words["Quorum"].map { String($0.prefix { $0.isNumber }) }
      isQuorate = words["Quorate"] == "Yes"
    }

    init(_ verdict: QuorumVerdict) {
      expected = "\(verdict.expectedVotes)"
      present = "\(verdict.votes)"
      quorum = "\(verdict.quorum)"
      isQuorate = verdict.isQuorate
    }
  }

  /// The options in effect, with the daemon's names.
  private static func options(_ words: [String: String]) -> Set<Substring> {
    Set((words["Flags"] ?? "").split(separator: " ")).intersection([
      "2Node", "WaitForAll", "AutoTieBreaker",
    ])
  }

  private static func options(_ settings: QuorumSettings) -> Set<Substring> {
    let options: [(Substring, Bool)] = [
      ("2Node", settings.isTwoNodeInEffect), ("WaitForAll", settings.isWaitingForAll),
      ("AutoTieBreaker", settings.effectiveTieBreaker != .off),
    ]
    return Set(options.filter(\.1).map(\.0))
  }
}

/// Generates configurations for the host `uno` that `corosync -t` accepts.
///
/// They have many combinations of quorum options and numbers of the protocol. The same seed gives
/// the same files.
struct QuorumGenerator {
  private var random: SplitMix64

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  /// The next configuration.
  mutating func next() -> [UInt8] {
    var quorum =
      random.chance(90) ? [StartProbes.on] : random.pick([[], ["provider: corosync_ykd"]])
    for (key, values) in Self.options where random.chance(30) {
      quorum.append("\(key): \(random.pick(values))")
    }
    var device: [String] = []
    if random.chance(50) {
      if random.chance(85) { device.append("model: \(random.pick(["net", "disk", "x"]))") }
      if random.chance(50) { device.append("votes: \(random.pick(["0", "1", "2", "4294967295"]))") }
    }
    let votes = random.chance(50) ? ["1"] : [random.pick(["0", "1", "2", "3"])]
    let tail =
      random.chance(10)
      ? ["system {", "priority: \(random.pick(["max", "x", "2147483648", "-5", "1.5"]))", "}"] : []
    return StartProbes.file(
      totem: totem(), quorum: quorum, votes: votes, device: device, tail: tail,
      nodes: random.number(1...4))
  }

  /// The next configuration, in which only votes, quorum options and the device vary.
  mutating func nextCount() -> [UInt8] {
    let nodes = random.number(1...9)
    var quorum = [StartProbes.on]
    for (key, values) in Self.countingOptions where random.chance(20) {
      quorum.append("\(key): \(random.pick(values))")
    }
    if random.chance(20) { quorum.append("expected_votes: \(random.number(1...(2 * nodes)))") }
    let votes = random.chance(60) ? 1...1 : 0...3
    var device: [String] = []
    if random.chance(30) {
      let algorithm = random.pick(["ffsplit", "lms", "2nodelms", "test"])
      device = ["model: net", "net {", "host: 10.10.0.99", "algorithm: \(algorithm)", "}"]
      if random.chance(60) { device.append("votes: \(random.number(0...nodes))") }
    }
    return StartProbes.file(
      quorum: quorum, votes: (0..<nodes).map { _ in "\(random.number(votes))" }, device: device,
      nodes: nodes)
  }

  private static let countingOptions = [
    ("two_node", ["0", "1", "1"]), ("wait_for_all", ["0", "1"]),
    ("auto_tie_breaker", ["0", "1", "1"]),
    ("auto_tie_breaker_node", ["lowest", "highest", "2 1", "9", "1,2", "x"]),
    ("last_man_standing", ["0", "1"]), ("expected_votes", ["300", "512", "600"]),
  ]

  private static let options = [
    ("expected_votes", ["0", "1", "2", "3", "5", "4294967295"]), ("two_node", ["0", "1"]),
    ("wait_for_all", ["0", "1"]), ("auto_tie_breaker", ["0", "1", "7"]),
    ("auto_tie_breaker_node", ["lowest", "highest", "1", "0", "1,2", "x", "-1"]),
    ("last_man_standing", ["0", "1"]), ("allow_downscale", ["0", "1"]),
  ]

  /// Numbers that `corosync -t` does not check, most of them close to those at which the daemon
  /// dies.
  private mutating func totem() -> [String] {
    guard random.chance(30) else { return [] }
    return [
      "\(random.pick(["netmtu", "window_size", "max_messages", "miss_count_const"])): "
        + random.pick([
          "0", "1", "89", "90", "91", "576", "16350", "16367", "16368", "65536", "1048576",
          "2097243", "2147483648", "2147500031", "2147500032", "4294967295",
        ])
    ]
  }
}
