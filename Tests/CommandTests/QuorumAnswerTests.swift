import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit
import FoundationEssentials
import TestSupport
import Testing

@testable import ConfTestSupport
@testable import corosync_edit

/// All commands count the votes of a file in the same way.
struct QuorumAnswerTests {
  @Test func allCommandsCountTheSame() throws {
    let seed = SplitMix64.seed(default: 11)
    var generator = QuorumGenerator(seed: seed)
    var random = SplitMix64(seed: seed)
    var refused = 0
    let count = TestRun.rounds(2000)
    for index in 0..<count {
      let file = generator.nextCount()
      let configuration = Configuration(Document(file, release: .debian12))
      let answers = try Self.answers(configuration)
      func context() -> Comment { "seed \(seed), file \(index): \(answers)\n\(escapedLines(file))" }
      #expect(Set(answers.map(\.answer)).count == 1, context())
      refused += answers.first?.answer.isStarting == false ? 1 : 0
      let option = random.pick(Self.options)
      #expect(
        try Self.edits(settingQuorum: option, in: configuration)
          == Self.edits(setting: option, in: configuration), context())
    }
    #expect((count / 10..<count * 9 / 10).contains(refused), "\(refused) of \(count) are refused")
  }

  private struct Answer: Hashable {
    let expected: UInt32
    let needed: UInt32
    let deviceVotes: UInt32?
    let isStarting: Bool
  }

  /// The output of a command about quorum.
  private struct Printed: Decodable {
    struct Device: Decodable { let votes: UInt32? }

    let expectedVotes: UInt32
    let needed: UInt32
    let device: Device?
  }

  private struct PrintedStatus: Decodable { let quorum: Printed }

  private static func printed<Value: Decodable>(
    _ type: Value.Type, _ json: JSONObject
  ) throws -> Value {
    try JSONDecoder().decode(type, from: Data(JSONWriter.bytes(of: json)))
  }

  /// The answer of each command, in the types that it prints.
  private static func answers(
    _ configuration: Configuration
  ) throws -> [(command: String, answer: Answer)] {
    let settings = QuorumSettings(configuration)
    let drawing = Drawing(configuration)
    let drawn = try #require(drawing.quorum)
    let isStarting = !RuleSet.quorumOnly.check(configuration).contains { $0.severity == .error }
    let report = QuorumShowReport(configuration, running: nil, reason: nil, file: "")
    let shown = try printed(Printed.self, report.json)
    let device = configuration.quorum.device.map { DeviceSettingsToShow($0, in: configuration) }
    let simulated = try #require(QuorumCluster.running(settings).verdicts.first)
    // The state that a cluster reports if it runs as simulated.
    let state = ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: nil, members: [], links: [],
      quorum: .init(
        isQuorate: simulated.isQuorate, totalVotes: simulated.votes,
        expectedVotes: simulated.expectedVotes, quorum: simulated.quorum))
    let running = ClusterStatus.RunningCluster(state, configuration)
    let status = try printed(PrintedStatus.self, running.json).quorum
    return [
      (
        "draw",
        Answer(
          expected: drawn.expected, needed: drawn.needed, deviceVotes: drawing.device?.votes,
          isStarting: drawn.isStartable)
      ),
      (
        "quorum show",
        Answer(
          expected: shown.expectedVotes, needed: shown.needed, deviceVotes: shown.device?.votes,
          isStarting: !report.warnings.contains { $0.hasPrefix("corosync does not start") })
      ),
      (
        "quorum simulate, lint and qdevice show",
        Answer(
          expected: simulated.expectedVotes, needed: simulated.quorum, deviceVotes: device?.votes,
          isStarting: isStarting)
      ),
      (
        "status",
        Answer(
          expected: status.expectedVotes, needed: status.needed,
          deviceVotes: settings.votesOfDevice, isStarting: settings.startFaults.isEmpty)
      ),
    ]
  }

  private static let options = [
    "two_node=1", "two_node=0", "wait_for_all=1", "auto_tie_breaker=1", "last_man_standing=1",
    "auto_tie_breaker_node=highest", "expected_votes=3",
  ]

  private static func edits(
    settingQuorum option: String, in configuration: Configuration
  ) throws -> [SourceEdit] {
    let assignments = try QuorumSetArgumentParser(configuration).assignments([option])
    return try SetQuorum(assignments).edits(in: configuration.index)
  }

  private static func edits(
    setting option: String, in configuration: Configuration
  ) throws -> [SourceEdit] {
    let words = option.split(separator: "=").map(String.init)
    let path = try ConfigurationPath(parsing: "quorum.\(words[0])")
    return try SetKey(path, to: words[1]).edits(in: configuration.index)
  }
}
