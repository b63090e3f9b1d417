import CorosyncConf
import TestSupport
import Testing

/// Compares the projection with the map of a real daemon, corosync 3.1.7, for generated files.
@Suite(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)"))
struct ProjectionDaemonTests {
  @Test func theProjectionEqualsTheMapOfADaemonThatWasStartedOnTheFile() throws {
    let seed = SplitMix64.seed(default: 1)
    var generator = ConfigurationGenerator(seed: seed)
    let files = (0..<TestRun.rounds(100)).map { _ in generator.next() }
    for (index, (file, outcome)) in zip(files, try ProjectionJudge.judge(files, .start))
      .enumerated()
    {
      compare(file, outcome, "seed \(seed), file \(index)")
    }
  }

  @Test func theFixturesAreWhatTheDaemonMakesOfThem() throws {
    let fixtures = ProjectionFixture.all
    let outcomes = try ProjectionJudge.judge(fixtures.map(\.bytes), .start)
    for (fixture, outcome) in zip(fixtures, outcomes) {
      compare(fixture.bytes, outcome, fixture.name)
    }
  }

  private func compare(_ file: [UInt8], _ outcome: ProjectionJudge.Outcome, _ name: String) {
    let text = escapedLines(file)
    guard outcome.status == 0 else {
      Issue.record("\(name): \(escapedLines(outcome.errors))\n\(text)")
      return
    }
    let projection = Projection(Document(file, release: .debian12), users: .system)
    #expect(projection.problems.isEmpty, "\(name):\n\(text)")
    let difference = DaemonMap(outcome.output, besides: projection).differences(from: projection)
    #expect(difference.isEmpty, "\(name):\n\(text)")
  }

  private func escapedLines(_ bytes: [UInt8]) -> String {
    bytes.split(separator: 0x0A, omittingEmptySubsequences: false).map { escaped($0) }
      .joined(separator: "\n")
  }
}

/// The map as corosync-cmapctl prints it, without the keys that the daemon adds itself.
private struct DaemonMap {
  private var lines: [String: [UInt8]] = [:]

  /// The beginnings of keys that the daemon adds to every map.
  private static let own = ["runtime.", "internal_configuration.", "stats."]

  /// True for keys that the daemon overwrites, or adds if the file has none.
  private static func isMade(_ key: String) -> Bool {
    let parts = key.split(separator: ".")
    return switch parts.first {
    case "nodelist":
      key == "nodelist.local_node_pos" || (parts.count == 4 && parts[3] == "nodeid")
    case "totem":
      parts.count == 4 && parts[1] == "interface"
        && ["bindnetaddr", "mcastaddr", "mcastport"].contains(parts[3])
    case "resources":
      ["current", "last_updated", "poll_period", "state", "watchdog_timeout"].contains(parts.last)
    case "quorum": key == "quorum.cancel_wait_for_all"
    default: false
    }
  }

  /// True for keys whose value the daemon replaces with the local address or its own default.
  private static func isReplaced(_ key: CmapKey) -> Bool {
    (key.hasPrefix("totem.interface.") && key.description.hasSuffix(".bindnetaddr"))
      || key == "resources.system.memory_used.poll_period"
  }

  init(_ output: [UInt8], besides projection: Projection) {
    for line in output.split(separator: 0x0A) {
      let key = String(decoding: line.prefix { $0 != 0x20 }, as: UTF8.self)
      if Self.own.contains(where: key.hasPrefix) { continue }
      if Self.isMade(key), CmapKey(key).flatMap({ projection[$0] }) == nil { continue }
      lines[key] = Array(line)
    }
  }

  func differences(from projection: Projection) -> [String] {
    var differences: [String] = []
    var rest = lines
    for entry in projection.entries {
      let line = rest.removeValue(forKey: entry.key.description)
      if line != entry.cmapctlLine, line == nil || !Self.isReplaced(entry.key) {
        differences.append("\(entry) but the daemon has \(line.map { escaped($0) } ?? "nothing")")
      }
    }
    return differences + rest.values.map { "nothing but the daemon has \(escaped($0))" }.sorted()
  }
}

/// Compares the parser's refusals with `corosync -t` of 3.1.7, for damaged generated files.
@Suite(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)"))
struct ProjectionRefusalTests {
  @Test func theFirstRefusalIsTheOneAtWhichTheDaemonStops() throws {
    let seed = SplitMix64.seed(default: 2)
    var generator = ConfigurationGenerator(seed: seed)
    var mutator = ConfigurationMutator(seed: seed)
    let files = (0..<TestRun.rounds(1500)).map { _ in mutator.mutate(generator.next()) }
    let outcomes = try ProjectionJudge.judge(files, .check)
    var refused = 0
    for (index, (file, outcome)) in zip(files, outcomes).enumerated() {
      let verdict = DaemonVerdict(outcome)
      let refusal = Projection(Document(file, release: .debian12), users: .system).firstRefusal
      refused += refusal == nil ? 0 : 1
      guard !verdict.agrees(with: refusal) else { continue }
      let text = file.split(separator: 0x0A, omittingEmptySubsequences: false).enumerated()
        .map { "\($0.offset + 1)\t\(escaped($0.element))" }.joined(separator: "\n")
      Issue.record(
        """
        seed \(seed), file \(index): the daemon says \(verdict), we say \
        \(refusal.map { "\($0.daemonLine): \($0.daemonMessage)" } ?? "nothing")
        \(text)
        """)
    }
    // If all files were refused, or all accepted, the test would prove little.
    #expect(refused > files.count / 4)
    #expect(refused < files.count)
  }
}

/// The result of parsing a file, as reported by `corosync -t`.
private enum DaemonVerdict: CustomStringConvertible {
  case parsed
  case refused(line: Int, message: String)
  /// The message had no room for the line.
  case refusedSomewhere
  case died(Int)

  init(_ outcome: ProjectionJudge.Outcome) {
    let first = outcome.output.split(separator: 0x0A).first.map(Array.init) ?? []
    if outcome.died {
      self = .died(outcome.status)
    } else if first.starts(with: "Can't format parser error message".utf8) {
      self = .refusedSomewhere
    } else if first.starts(with: "parser error: ".utf8) {
      let parts = outcome.output.split(separator: 0x3A, maxSplits: 3)
      let line = Int(String(decoding: parts[2], as: UTF8.self)) ?? 0
      self = .refused(line: line, message: escaped(parts[3].dropFirst().dropLast()))
    } else {
      self = .parsed
    }
  }

  func agrees(with refusal: Refusal?) -> Bool {
    // The content of freed memory depends on everything that was read before, so any result is
    // possible.
    if let refusal, refusal.usesFreedMemory { return (line ?? .max) >= refusal.daemonLine }
    return switch (self, refusal) {
    case (.parsed, nil): true
    case (.refused(let line, let message), .some(let refusal)):
      line == refusal.daemonLine && message == refusal.daemonMessage
    case (.refusedSomewhere, .some(let refusal)): refusal.daemonMessage.utf8.count > 300
    case (.died, .value(let problem)): problem.isFatal
    default: false
    }
  }

  private var line: Int? {
    if case .refused(let line, _) = self { line } else { nil }
  }

  var description: String {
    switch self {
    case .parsed: "nothing"
    case .refused(let line, let message): "\(line): \(message)"
    case .refusedSomewhere: "that its message is too long"
    case .died(let status): "nothing more, status \(status)"
    }
  }
}

extension Refusal {
  /// True if the daemon uses freed memory, from which it dies in the fixtures.
  fileprivate var usesFreedMemory: Bool {
    guard case .value(let problem) = self else { return false }
    return problem.kind == .nestedLogger || problem.kind == .nestedInterface
  }
}

/// Runs the real daemon on many configurations at once.
struct ProjectionJudge {
  /// The result for one file.
  struct Outcome {
    let status: Int
    let output: [UInt8]
    let errors: [UInt8]

    /// True if a signal ended the daemon; a shell adds 128 to the signal's number.
    var died: Bool { status >= 128 }
  }

  enum Mode: String {
    /// Runs `corosync -t`.
    case check
    /// Starts the daemon and prints its map.
    case start
  }

  /// The results for the files, in their order.
  static func judge(_ files: [[UInt8]], _ mode: Mode) throws -> [Outcome] {
    let folder = try CommandFolder()
    for (index, file) in files.enumerated() { try folder.write("\(index).conf", file) }
    let result = try CommandProcess.run(
      ["/bin/bash", Repository.path("Tests/Lab/judge"), mode.rawValue, folder.path], within: nil)
    // xargs exits with 123 if one of the commands failed; the results of the others are valid.
    guard result.status == 0 || result.status == 123 else {
      throw CommandFailure("the judge failed: \(result)")
    }
    return try files.indices.map { index in
      let status = try CommandFile.text(folder["\(index).status"])
      return Outcome(
        status: Int(status.prefix { $0.isNumber }) ?? -1,
        output: try CommandFile.read(folder["\(index).out"]),
        errors: mode == .start ? try CommandFile.read(folder["\(index).err"]) : [])
    }
  }
}
