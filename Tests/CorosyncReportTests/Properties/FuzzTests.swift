import CorosyncConf
import CorosyncReport
import FoundationEssentials
import Glibc
import TestSupport
import Testing

/// Any bytes go through all code that reads them, without a trap or a broken promise.
///
/// This takes 20 seconds with one seed in `make test-all`, and otherwise 2; COROSYNC_FUZZ_SECONDS
/// and COROSYNC_SEED change that.
@Suite struct FuzzTests {
  private static func number(_ name: String, else value: UInt64) -> UInt64 {
    getenv(name).flatMap { UInt64(String(cString: $0)) } ?? value
  }

  @Test func anyBytesAreReadByEverything() throws {
    let seed = Self.number("COROSYNC_SEED", else: 1)
    let usual = UInt64(TestRun.rounds(20))
    let limit = Duration.seconds(Int64(Self.number("COROSYNC_FUZZ_SECONDS", else: usual)))
    var generator = ByteGenerator(seed: seed)
    var previous: [Release: Configuration] = [:]
    var count = 0
    let start = ContinuousClock.now
    while ContinuousClock.now - start < limit || count < TestRun.rounds(100) {
      let bytes = generator.next()
      for release in [Release(3, 1, 0), .debian12, .newest] {
        let configuration = try check(bytes, release, over: previous[release])
        #expect(configuration != nil, "seed \(seed), input \(count), release \(release)")
        previous[release] = configuration
      }
      // Repairs check a file many times, so only some inputs are repaired. For the reports one
      // release is enough.
      #expect(
        try Self.isReported(bytes, count % 2 == 0 ? .debian12 : .newest, repairs: count % 10 == 0),
        "seed \(seed), input \(count)")
      count += 1
    }
    print("\(count) inputs of seed \(seed)")
  }

  /// Reads the bytes with all code; nil if a promise is broken.
  private func check(
    _ bytes: [UInt8], _ release: Release, over old: Configuration?
  ) throws -> Configuration? {
    let document = Document(bytes, release: release)
    guard Self.isWhole(document) else { return nil }
    let uidgid = UidgidFile(name: "x", document: document)
    let projection = Projection(document, uidgidFiles: [uidgid])
    let configuration = Configuration(document, projection: projection)
    _ = RuntimeSettings(configuration)
    _ = ConfigurationTree(projection)
    let findings = RuleSet.standard.check(configuration, replacing: old)
    guard Self.fit(findings, document), Self.fit(projection, document) else { return nil }
    if let old {
      let text = PlanText(Plan(from: old, to: configuration), from: old, to: configuration)
      _ = text.risks + text.changes + text.advice
    }
    for path in Self.paths { _ = configuration.index.values(at: path) }
    guard try canBeChanged(configuration), try canBeLaidOut(document) else { return nil }
    return configuration
  }

  /// True if all formats of a lint report can be made, and its text does not control a terminal.
  private static func isReported(
    _ bytes: [UInt8], _ release: Release, repairs: Bool
  ) throws -> Bool {
    var options = LintOptions()
    options.release = release
    options.rules.profile = Profile.allCases[bytes.count % Profile.allCases.count]
    let linter = Linter(options)
    let source = LintSource(name: "x", bytes: bytes)
    let report = linter.lint(source)
    let encoder = JSONEncoder()
    _ = try encoder.encode(report.findings.map { LintFindingJSON($0) })
    _ = try encoder.encode(report.findings.map { GitLabIssue($0) })
    _ = try encoder.encode(SarifLog([report], version: "1"))
    let renderer = TextRenderer()
    let texts =
      report.findings.flatMap { renderer.lines($0) + [GitHubCommands.line($0)] }
      + JUnitReport([report]).text.split(separator: "\n").map(String.init)
    if repairs { _ = FixRun(source, with: linter, allowingUnsafe: true) }
    let controls: [Unicode.GeneralCategory] = [.control, .format, .lineSeparator]
    return texts.allSatisfy { text in
      text.unicodeScalars.allSatisfy { !controls.contains($0.properties.generalCategory) }
    }
  }

  /// True if every byte is in exactly one line, and all places are within the file.
  private static func isWhole(_ document: Document) -> Bool {
    var end = 0
    for line in document.lines {
      guard line.range.lowerBound == end, line.range.upperBound > end,
        line.range.contains(line.name) && line.range.contains(line.value)
          || line.contentEnd == line.range.upperBound
      else { return false }
      end = line.range.upperBound
    }
    return end == document.bytes.count
      && document.problems.allSatisfy { $0.range.upperBound <= end }
  }

  private static func fit(_ findings: [Diagnostic], _ document: Document) -> Bool {
    findings.allSatisfy { finding in
      _ = document.position(of: finding.range.lowerBound)
      return finding.range.upperBound <= document.bytes.count
        && finding.notes.allSatisfy { $0.range.upperBound <= document.bytes.count }
        && finding.fixIts.allSatisfy { (try? $0.edits.apply(to: document.bytes)) != nil }
    }
  }

  private static func fit(_ projection: Projection, _ document: Document) -> Bool {
    projection.entries.allSatisfy { $0.origin.range.upperBound <= document.bytes.count }
      && zip(projection.entries, projection.entries.dropFirst()).allSatisfy { $0.key < $1.key }
      && (!document.isWellFormed || projection.firstRefusal != nil || projection.problems.isEmpty)
  }

  /// Changes some keys; each change makes valid edits or is refused.
  private func canBeChanged(_ configuration: Configuration) throws -> Bool {
    let index = configuration.index
    for path in Self.paths {
      for operation: any EditOperation in [SetKey(path, to: "1"), UnsetKey(path)] {
        guard let edits = try? operation.edits(in: index) else { continue }
        _ = try edits.apply(to: index.document.bytes)
      }
    }
    return true
  }

  private func canBeLaidOut(_ document: Document) throws -> Bool {
    guard document.isWellFormed, !document.hidesSections else { return true }
    let result = try FormatDocument().apply(to: document)
    return try FormatDocument().edits(in: DocumentIndex(result)).isEmpty
  }

  private static let paths = [
    "totem", "totem.token", "totem.config_version", "totem.interface[linknumber=1].mcastport",
    "totem.interface.member.memberaddr", "nodelist.node[0].ring0_addr",
    "nodelist.node[name=x].name",
    "logging.logger_subsys.QUORUM.debug", "uidgid.uid", "uidgid[uid=1].uid",
    "quorum.device.net.host",
    "x", "x.x",
  ].compactMap { try? ConfigurationPath(parsing: $0) }
}

extension Range<Int> {
  fileprivate func contains(_ other: Range<Int>) -> Bool {
    lowerBound <= other.lowerBound && other.upperBound <= upperBound
  }
}

/// Generates bytes of any kind, some of them similar to a configuration.
struct ByteGenerator {
  private var random: SplitMix64
  private var generator: ConfigurationGenerator
  private var mutator: ConfigurationMutator

  init(seed: UInt64) {
    random = SplitMix64(seed: seed)
    generator = ConfigurationGenerator(seed: seed)
    mutator = ConfigurationMutator(seed: seed)
  }

  mutating func next() -> [UInt8] {
    switch random.number(0...9) {
    case 0: noise(0...255)
    case 1: noise(0x09...0x7F)
    case 2, 3: tokens()
    case 4: splice()
    case 5: repetition()
    default: mutator.mutate(generator.next())
    }
  }

  private mutating func noise(_ range: ClosedRange<Int>) -> [UInt8] {
    (0..<random.number(0...2000)).map { _ in UInt8(random.number(range)) }
  }

  /// Words with a meaning, in random order.
  private mutating func tokens() -> [UInt8] {
    (0..<random.number(0...300)).flatMap { _ in Array(random.pick(Self.words).utf8) }
  }

  /// A file with a part of another one inserted, and some bytes changed.
  private mutating func splice() -> [UInt8] {
    var bytes = generator.next()
    let other = generator.next()
    let start = random.number(0...other.count)
    let end = random.number(start...other.count)
    bytes.insert(contentsOf: other[start..<end], at: random.number(0...bytes.count))
    for _ in 0..<random.number(0...8) {
      guard let index = random.index(in: bytes) else { break }
      bytes[index] = UInt8(random.number(0...255))
    }
    return bytes
  }

  /// One word that is repeated many times.
  private mutating func repetition() -> [UInt8] {
    let word = random.pick(Self.words) + random.pick(Self.words)
    let count = random.number(0...3000)
    return tokens() + Array(repeatElement(Array(word.utf8), count: count).joined()) + tokens()
  }

  private static let words = [
    "totem", "interface", "linknumber", "member", "memberaddr", "nodelist", "node", "nodeid",
    "name",
    "ring0_addr", "ring1_addr", "ring7_addr", "ring8_addr", "quorum", "device", "net", "host",
    "votes", "logging", "logger_subsys", "logging_daemon", "subsys", "debug", "uidgid", "uid",
    "gid",
    "system", "resources", "process", "memory_used", "poll_period", "nozzle", "version", "token",
    "config_version", "token_coefficient", "consensus", "knet_pong_count", "mcastport",
    "quorum_votes", "ip_dscp", "key", "x", ".", "..", "-", "_", "/", ":", ": ", " : ", "{", " {\n",
    "}", "}\n", "\n}\n", "\n", "\n\n", "\r\n", "\r", "\t", " ", "#", "# c\n", "\0", "\u{A0}",
    "\u{E0}", "\u{202E}", "0", "1", "2", "3", "7", "8", "255", "4294967295", "4294967296", "-1",
    "18446744073709551615", "99999999999999999999", "0x10", "10.0.0.1", "fd00::1", "::", "::1%lo",
    "1.2.3.4.5", "udp", "knet", "yes", "no", "on", "corosync", "QUORUM", "[", "]", "=", "\"", "\\",
  ]
}
