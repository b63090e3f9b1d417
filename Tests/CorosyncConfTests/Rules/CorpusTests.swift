import CorosyncConf
import Glibc
import TestSupport
import Testing

@testable import ConfTestSupport

/// Files of real clusters, from the folder that `COROSYNC_CORPUS` names.
@Suite(.enabled(if: Corpus.isAvailable, "\(Corpus.reason)")) struct CorpusTests {
  @Test func noFileThatTheDaemonTakesHasAnError() throws {
    for file in try CorpusFile.all() where file.isAccepted {
      let errors = file.findings.filter { $0.severity == .error }
      #expect(errors.isEmpty, "\(file.name): \(errors.map { "\($0.rule): \($0.message)" })")
    }
  }

  @Test func eachFileThatTheDaemonRefusesForItsContentHasAnError() throws {
    for file in try CorpusFile.all() where !file.isAccepted && !file.dependsOnHost {
      let errors = file.findings.filter { $0.severity == .error }
      #expect(!errors.isEmpty, "\(file.name): \(file.message)")
    }
  }

  @Test func everydayChangesMeetNoPreventiveRefusal() throws {
    var count = 0
    for file in try CorpusFile.all() where file.isAccepted {
      let old = Configuration(file.document)
      let addresses = old.links.map { ($0, "172.31.\($0).99") }
      let changes: [[any EditOperation]] = [
        [
          AddNode(name: "newcomer", id: nil, addresses: Dictionary(uniqueKeysWithValues: addresses))
        ],
        [SetKey("totem.token", to: "\(old.timers.token.rawValue + 1000)")],
        [SetKey("totem.token", to: "30000"), SetKey("totem.consensus", to: "36000")],
        [ConvertToKnet()],
      ]
      for new in changes.compactMap({ try? file.document.applying($0) }) {
        let hazards = Plan(from: old, to: Configuration(new)).hazards.map(\.id)
        #expect(Hazard.ID.preventive.isDisjoint(with: hazards), "\(file.name): \(hazards)")
        count += 1
      }
    }
    #expect(count > 100)
  }

  /// Compare each new finding with its file before you record it.
  ///
  /// With `UPDATE_GOLDEN` the test writes the list anew, and fails.
  @Test func theFindingsAreThoseOnRecord() throws {
    let files = try CorpusFile.all()
    let lines = files.flatMap(\.findingLines)
    let golden = GoldenFile("corpus.txt")
    let known = (golden.text ?? "").split(separator: "\n").count
    try golden.expect(lines.map { $0 + "\n" }.joined())
    let counts = Dictionary(files.flatMap { $0.findings.map { ("\($0.rule)", 1) } }) { $0 + $1 }
    print(
      "\(lines.count) findings in \(files.count) files: \(counts.sorted { $0.value > $1.value })")
    #expect(known > 100)
  }

  @Test(.enabled(if: getenv("COROSYNC_CORPUS_LIST") != nil, "COROSYNC_CORPUS_LIST is not set"))
  func theFindingsArePrinted() throws {
    for file in try CorpusFile.all() {
      for (finding, line) in zip(file.findings, file.findingLines) {
        let text = file.document[finding.range]
        print("\(line): \(finding.message) << \(escaped(text.prefix(60)))")
      }
    }
  }
}

/// A file of the corpus, and the daemon's result for it.
struct CorpusFile {
  private let entry: Corpus.Entry
  let document: Document

  var name: String { entry.name }
  var isAccepted: Bool { entry.isAccepted }
  var message: String { entry.message }

  /// True if the refusal depends on the host that checked the file.
  var dependsOnHost: Bool {
    [
      "Could not open", "No valid name found", "No interfaces", "Can't open logfile",
      "not found in", "failed to parse",
    ].contains(where: message.contains)
  }

  var findings: [Diagnostic] { RuleSet.standard.check(Configuration(document)) }

  /// The findings without their messages: `file:line: severity: rule`.
  var findingLines: [String] {
    findings.map { finding in
      let line = document.position(of: finding.range.lowerBound).line
      return "\(name):\(line): \(finding.severity): \(finding.rule)"
    }
  }

  /// The files in the order of the index.
  static func all() throws -> [CorpusFile] {
    try Corpus.files.get().map {
      CorpusFile(entry: $0, document: Document($0.bytes, release: .debian12))
    }
  }
}

/// Files far larger than any real one; with quadratic rules these tests would take too long.
struct ScaleTests {
  private let count = TestRun.rounds(20_000)

  @Test func tenThousandNodesAreJudged() {
    let nodes = TestRun.rounds(10_000)
    let text = ExampleBuilder.with {
      $0.nodes = (1...nodes).map {
        [
          "name: n\($0)", "nodeid: \($0 / 2 + 1)", "ring0_addr: 10.0.\($0 / 250).\($0 % 250 + 1)",
          "ring1_addr: 10.1.\($0 / 250).\($0 % 125 + 1)", "rign2_addr: x",
        ]
      }
    }
    let findings = RuleSet.standard.check(configuration(text))
    let counts = Dictionary(grouping: findings, by: \.rule).mapValues(\.count)
    #expect(counts["unknown-key"] == nodes)
    #expect(counts["too-many-nodes"] == 2)
    #expect((counts["duplicate-address"] ?? 0) > nodes * 2 / 5)
    let duplicates = (counts["duplicate-node-id"] ?? 0) + (counts["duplicate-node-id-unseen"] ?? 0)
    #expect(duplicates == nodes / 2 - 1)
  }

  @Test func manyKeysInOneSectionAreJudged() {
    let text = ExampleBuilder.with {
      $0.tail =
        ["logging {"] + (0..<count).map { "to_file: \($0 % 2 == 0 ? "yes" : "no")" } + ["}"]
    }
    let findings = RuleSet.standard.check(configuration(text))
    #expect(findings.count { $0.rule == "retired-key" } == count)
    #expect(findings.count { $0.rule == "duplicate-key" } == count / 2)
  }

  @Test func manyMisspeltSectionsAreJudged() {
    let text = ExampleBuilder.with {
      $0.tail = (0..<count).flatMap { _ in ["Totem {", "token: 5000", "}"] }
    }
    let findings = RuleSet.standard.check(configuration(text))
    #expect(findings.count { $0.rule == "unknown-section" } == count)
  }

  @Test func manySectionsThatCrashTheDaemonAreJudged() {
    let text = ExampleBuilder.with {
      $0.tail =
        ["logging {"]
        + (0..<count).flatMap { _ in ["logger_subsys {", "subsys: QB", "x {", "}", "}"] } + ["}"]
    }
    let findings = RuleSet.standard.check(configuration(text))
    #expect(findings.count { $0.rule == "section-crashes-daemon" } == count)
  }

  @Test func manySectionsInEachOtherAreJudged() {
    let text = ExampleBuilder.with {
      $0.tail = [String](repeating: "s {", count: count) + [String](repeating: "}", count: count)
    }
    #expect(!RuleSet.standard.check(configuration(text)).isEmpty)
  }

  @Test(arguments: 0..<4) func anyBytesAreJudgedWithoutTrap(_ seed: Int) {
    var state = UInt64(seed) &* 0x9E37_79B9_7F4A_7C15 &+ 1
    let bytes = (0..<count).map { _ -> UInt8 in
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      let letters = Array("totemnodlis{}:#. \n\n\t\u{E0}ring0_addr12".utf8)
      return letters[Int(state >> 33) % letters.count]
    }
    let text = String(decoding: bytes, as: UTF8.self)
    for profile in Profile.allCases {
      let options = RuleOptions(profile: profile, localNode: "uno")
      #expect(!RuleSet.standard.check(configuration(text), options: options).isEmpty)
    }
  }
}
