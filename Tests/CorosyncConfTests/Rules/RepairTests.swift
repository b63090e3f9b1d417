import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// The effect of repairs on what the daemon loads, and what the rules say about it.
struct RepairTests {
  @Test(arguments: ExampleCase.all) func aRuleSaysWhatItsRepairsDo(_ example: ExampleCase) throws {
    let fixIts = example.ownFindings(in: example.text).flatMap(\.fixIts)
    // A file is only converted if it has a byte order mark of UTF-16, which no string can hold.
    let isByHand = RuleSet.repair(of: example.id) == .byHand || example.id == "text-encoding"
    #expect(fixIts.isEmpty == isByHand, "\(example)")
    for fixIt in fixIts {
      #expect(fixIt.changesMap == (example.rule.repair == .changesMap), "\(example)")
      let trial = try RepairTrial(fixIt, Array(example.text.utf8), example.release)
      #expect(trial.changes == fixIt.changesMap, "\(example): \(fixIt.title)")
    }
  }

  /// A link that no node has can't have settings.
  @Test(arguments: [
    ("ringnumber: 1", "rename the key to \"linknumber\""), ("ringnumber: 5", nil),
    ("ringnumber: 1\nlinknumber: 1", "remove the key"), ("ringnumber: one", nil),
  ]) func theOldNumberOfALinkIsKeptWhereThereIsOne(_ lines: String, _ title: String?) throws {
    let text = ExampleBuilder.with {
      $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      $0.interfaces = [[lines, "knet_link_priority: 5"]]
    }
    let findings = RuleSet.standard.check(configuration(text)).filter { $0.rule == "retired-key" }
    #expect(findings.flatMap(\.fixIts).map(\.title) == [title].compactMap(\.self))
    #expect(findings.flatMap(\.fixIts).allSatisfy { !$0.isSafe })
  }

  @Test func noOtherRepairOfGeneratedFilesChangesTheMap() throws {
    let seed: UInt64 = 6
    var faults = FaultGenerator(seed: seed)
    var valid = ConfigurationGenerator(seed: seed)
    var mutator = ConfigurationMutator(seed: seed)
    let good = (0..<TestRun.rounds(80)).map { _ in valid.next() }
    let files =
      (0..<TestRun.rounds(400)).map { _ in faults.next() } + good + good.map { mutator.mutate($0) }
    let counts = try Self.tryAll(files) { "seed \(seed), file \($0)" }
    print("repairs of \(files.count) generated files, and those that change the map: \(counts)")
    #expect(counts.count > 5)
  }

  @Test(.enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
  func noOtherRepairOfRealFilesChangesTheMap() throws {
    let files = try CorpusFile.all()
    let counts = try Self.tryAll(files.map(\.document.bytes)) { files[$0].name }
    print("repairs of the corpus, and those that change the map: \(counts)")
    #expect(counts.count > 3)
  }

  /// Makes each repair alone.
  ///
  /// Returns the number of repairs for each rule, and how many of them change the map.
  private static func tryAll(
    _ files: [[UInt8]], _ name: (Int) -> String
  ) throws -> [String: [Int]] {
    var counts: [String: [Int]] = [:]
    for (index, bytes) in files.enumerated() {
      for finding in RuleSet.standard.check(Configuration(Document(bytes, release: .debian12))) {
        for fixIt in finding.fixIts {
          let trial = try RepairTrial(fixIt, bytes, .debian12)
          counts["\(finding.rule)", default: [0, 0]][0] += 1
          if trial.changes { counts["\(finding.rule)", default: [0, 0]][1] += 1 }
          #expect(
            fixIt.changesMap || !trial.changes,
            """
            \(name(index)): \(finding.rule): \(fixIt.title)
            \(trial.difference.joined(separator: "\n"))
            \(escapedLines(bytes))
            """)
        }
      }
    }
    return counts
  }
}

/// A repair, and what the daemon loads before and after it.
private struct RepairTrial {
  private let before: Set<String>?
  private let after: Set<String>?

  init(_ fixIt: Diagnostic.FixIt, _ bytes: [UInt8], _ release: Release) throws {
    before = Self.loaded(bytes, release)
    after = Self.loaded(try fixIt.edits.apply(to: bytes), release)
  }

  var changes: Bool { before != after }

  /// The keys and values that only one of the two has.
  var difference: [String] { (before ?? []).symmetricDifference(after ?? []).sorted() }

  /// The keys with their values; nil if the daemon's parser refuses the file.
  private static func loaded(_ bytes: [UInt8], _ release: Release) -> Set<String>? {
    let projection = Projection(Document(bytes, release: release))
    guard projection.firstRefusal == nil else { return nil }
    return Set(projection.entries.map(\.description))
  }
}

/// Repairs that rename a key or section, and repairs that remove one of two lines.
struct RenameTests {
  private func titles(_ rule: RuleID, _ text: String) -> [String] {
    RuleSet.standard.check(configuration(text)).filter { $0.rule == rule }.flatMap(\.fixIts)
      .map(\.title)
  }

  /// Misspelt keys with the lines around them, and the name that the repair gives them.
  @Test(arguments: [
    (["tokne: 5000"], "token"), (["Token: 5000"], "token"), (["tokne: 0"], "token"),
    (["tokne: 5000", "hold: 200"], "token"),
    // Under the right name the daemon refuses the value.
    (["tokne: abc"], nil), (["Token: 20"], nil), (["ip_versoin: ipv5"], nil),
    // Only one of the two lines would count.
    (["tokne: 5000", "Token: 4000"], nil), (["tokne: 5000", "}", "totem {", "Token: 4000"], nil),
  ]) func aKeyGetsANameThatIsFreeAndTakesItsValue(_ lines: [String], _ name: String?) {
    let text = ExampleBuilder.with { $0.totem += lines }
    #expect(titles("unknown-key", text) == (name.map { ["rename the key to \"\($0)\""] } ?? []))
  }

  /// The value moves to the line that already has the right name, or to the right section.
  @Test(arguments: [
    (["tokne: 5000", "token: 3000"], "totem.token: 5000"),
    (["token: 3000", "Token: 5000"], "totem.token: 5000"),
    (["token: 3000", "}", "totem {", "tokne: 5000"], "totem.token: 5000"),
    (["two_node: 0"], "quorum.two_node: 0"),
  ]) func aValueMovesToTheKeyThatWasMeant(_ lines: [String], _ value: String) throws {
    let text = ExampleBuilder.with { $0.totem += lines }
    let findings = RuleSet.standard.check(configuration(text))
    let fix = try #require(findings.flatMap(\.fixIts).first)
    #expect(!fix.isSafe)
    let repaired = configuration(
      String(decoding: try fix.edits.apply(to: Array(text.utf8)), as: UTF8.self))
    let rules = RuleSet.standard.check(repaired).map(\.rule)
    #expect(!rules.contains("unknown-key") && !rules.contains("misplaced-key"))
    let path = try ConfigurationPath(parsing: String(value.prefix { $0 != ":" }))
    let values = repaired.index.values(at: path).map { String(decoding: $0.value, as: UTF8.self) }
    #expect(values == [String(value.split(separator: " ")[1])])
  }

  @Test func aMissingKeyIsNotAddedBesideAMisspeltOne() {
    let text = ExampleBuilder.with { $0.quorum = ["Provider: corosync_votequorum"] }
    let titles = RuleSet.standard.check(configuration(text)).flatMap(\.fixIts).map(\.title)
    #expect(titles == ["rename the key to \"provider\""])
  }

  @Test func aLinkHasTheKeyOfAnyOfItsSections() {
    let text = { (number: String) in
      ExampleBuilder.with {
        $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
        $0.interfaces = [
          ["linknumber: 0", "mcastprot: 5410"], ["linknumber: \(number)", "mcastport: 5420"],
        ]
      }
    }
    #expect(titles("unknown-key", text("0")) == ["set \"totem.interface.mcastport\" to this value"])
    #expect(titles("unknown-key", text("1")) == ["rename the key to \"mcastport\""])
  }

  /// With udpu there is only link 0, and without the number the section would apply to it.
  @Test func theOldNumberOfALinkThatIsRefusedStays() {
    let text = """
      totem {
        version: 2
        transport: udpu
        interface {
          ringnumber: 1
          mcastport: 5407
        }
      }
      nodelist {
        node {
          nodeid: 1
          ring0_addr: 10.0.0.1
          ring1_addr: 10.1.0.1
        }
      }

      """
    #expect(titles("retired-key", text) == [])
  }

  @Test func votesUpToTheLimitAreCounted() {
    let text = """
      totem {
        version: 2
      }
      quorum {
        provider: corosync_votequorum
        expected_votes: 4294967294
      }
      nodelist {
        node {
          nodeid: 1
          quorum_votes: 4294967294
          ring0_addr: 10.0.0.1
        }
        node {
          nodeid: 2
          ring0_addr: 10.0.0.2
        }
      }

      """
    #expect(titles("expected-votes-differ", text) == ["remove the key"])
  }

  @Test func aSuccessorTakesTheValue() {
    let title = "rename the key to \"token_retransmits_before_loss_const\""
    #expect(titles("retired-key", ExampleBuilder.totem("retransmits_before_loss: 4")) == [title])
    // `to_file` has no effect, but with the name of its successor the daemon would begin to write a
    // file.
    let toFile = ExampleBuilder.tail("logging {", "to_file: yes", "}")
    #expect(titles("retired-key", toFile) == ["remove the key"])
    #expect(
      titles("retired-key", ExampleBuilder.totem("retransmits_before_loss: x")) == [
        "remove the key"
      ])
  }

  @Test func aSectionGetsANameUnderWhichItsKeysAreFree() {
    let sections = { (key: String) in ExampleBuilder.tail("Quorum {", key, "}") }
    #expect(
      titles("unknown-section", sections("wait_for_all: 1"))
        == ["rename the section to \"quorum\""])
    #expect(titles("unknown-section", sections("provider: corosync_votequorum")) == [])
  }

  /// The line that stays must be valid.
  @Test(arguments: [
    (["token: 3000", "token: 5000"], 1), (["token: abc", "token: 5000"], 1),
    (["token: 3000", "token: abc"], 0), (["token_coefficient: 0", "token: 3000", "token: 20"], 0),
    (["window_size: 60", "window_size: 20000"], 0),
  ]) func aLineGoesWhereTheOtherIsRight(_ lines: [String], _ count: Int) {
    let text = ExampleBuilder.with { $0.totem += lines }
    #expect(titles("duplicate-key", text).count == count)
  }

  /// The key is removed from all sections of the link.
  @Test(arguments: ["bindnetaddr: 10.0.0.0", "ttl: 2"])
  func aKeyOfALinkGoesFromAllOfItsSections(_ line: String) throws {
    let text = { (line: [String]) in
      ExampleBuilder.with {
        $0.interfaces = [["linknumber: 0"] + line, ["linknumber: 0"] + line + ["mcastport: 5410"]]
      }
    }
    let findings = RuleSet.standard.check(configuration(text([line]))).filter {
      ["bindnetaddr-with-node-list", "ttl-without-multicast"].contains($0.rule)
    }
    #expect(findings.count == 1)
    let fixIt = try #require(findings.first?.fixIts.first)
    #expect(!fixIt.isSafe)
    let mended = try fixIt.edits.apply(to: Array(text([line]).utf8))
    #expect(String(decoding: mended, as: UTF8.self) == text([]))
  }
}
