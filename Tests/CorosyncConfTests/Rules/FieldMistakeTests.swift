import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// Typical mistakes that more than one rule could report.
struct FieldMistakeTests {
  private func findings(_ text: String) -> [Diagnostic] {
    RuleSet.standard.check(configuration(text))
  }

  /// The node id is written, so it must not be reported as missing.
  @Test(arguments: ["0x3", "3 three", "4294967296", ""])
  func aNumberThatIsNoneIsOneFinding(value: String) {
    let text = ExampleBuilder.with { $0.nodes[2][1] = "nodeid: \(value)" }
    #expect(findings(text).map(\.rule) == ["value-out-of-range"])
  }

  @Test(arguments: ["0", "-0", "00"]) func zeroIsPointedAt(value: String) throws {
    let text = ExampleBuilder.with { $0.nodes[2][1] = "nodeid: \(value)" }
    let finding = try #require(findings(text).first)
    #expect(finding.rule == "node-id-missing" && finding.message.hasPrefix("nodeid 0 of node"))
    #expect(configuration(text).document.text(finding.range) == value)
  }

  @Test func everyLineThatDoesNotCountIsFound() throws {
    let text = ExampleBuilder.totem("token: 5000", "token: 5000", "token: 6000", "token: 5000")
    let document = configuration(text).document
    let found = findings(text)
    #expect(found.map { document.text($0.range) } == ["6000"])
    let note = try #require(found.first?.notes.first)
    #expect(document.position(of: note.range.lowerBound).line == 11)

    let other = ExampleBuilder.totem("token: 5000", "token: 5000", "token: 6000")
    let fixIts = findings(other).flatMap(\.fixIts)
    #expect(fixIts.count == 2)
    let mended = try fixIts.flatMap(\.edits).apply(to: Array(other.utf8))
    #expect(String(decoding: mended, as: UTF8.self) == ExampleBuilder.totem("token: 6000"))
  }

  @Test func theFirstLineOfTheLastSectionOfASubsystemCounts() {
    let text = ExampleBuilder.tail(
      "logging {", "logger_subsys {", "subsys: QUORUM", "debug: on", "debug: trace", "}",
      "logger_subsys {", "subsys: QUORUM", "debug: off", "debug: trace", "}", "}")
    let document = configuration(text).document
    let found = findings(text)
    #expect(found.map { document.text($0.range) } == ["on", "trace", "trace"])
    #expect(Set(found.flatMap(\.notes).map { document.text($0.range) }) == ["off"])
  }

  /// The daemon reads a number with a leading zero as octal, which is hardly what was meant.
  ///
  /// In 10.3 two numbers may have been lost.
  @Test(arguments: [("10.0.0.013", false), ("10.0.0.07", true), ("10.3", false)])
  func anAddressThatMayMeanAnotherIsNotRepairedUnasked(address: String, isSafe: Bool) {
    let text = ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: \(address)" }
    let fixIts = findings(text).filter { $0.rule == "address-notation" }.flatMap(\.fixIts)
    #expect(fixIts.map(\.isSafe) == [isSafe])
  }

  @Test func bytesBetweenQuotationMarksStay() throws {
    var bytes = Array(ExampleBuilder.with { $0.setTotem("cluster_name", "\"?\"") }.utf8)
    let place = try #require(bytes.firstIndex(of: UInt8(ascii: "?")))
    bytes[place] = 0xFF
    let document = Document(bytes, release: .debian12)
    let found = RuleSet.standard.check(Configuration(document))
    let fixIt = try #require(found.first { $0.rule == "quoted-value" }?.fixIts.first)
    bytes.remove(at: place + 1)
    bytes.remove(at: place - 1)
    #expect(try fixIt.edits.apply(to: document.bytes) == bytes)
  }

  @Test(arguments: [
    ("interface { priority: 2", ["knet_link_priority"]), ("cipher: aes256", ["crypto_cipher"]),
    ("two_node: 1", []), ("transport: knet", []),
  ]) func theLongNameIsProposedForAPartOfIt(line: String, names: [String]) {
    let inside = line.split(separator: "{ ").last.map(String.init) ?? line
    let text =
      line.hasPrefix("interface")
      ? ExampleBuilder.with { $0.interfaces = [[inside]] } : ExampleBuilder.totem(inside)
    let messages = findings(text).filter { $0.rule == "unknown-key" }.map(\.message)
    #expect(messages.count == names.count)
    for name in names { #expect(messages.first?.contains("did you mean \"\(name)\"?") == true) }
  }

  @Test(arguments: ["knet_link_priority: 20", "two_node: 1", "debug: on"])
  func `a key of corosync is misplaced in a node`(line: String) {
    let text = ExampleBuilder.with { $0.nodes[0] += [line, "rack: 7"] }
    #expect(findings(text).map(\.rule) == ["misplaced-key"])
  }

  @Test func aRetiredHomeIsNotProposed() {
    let text = ExampleBuilder.with { $0.tail = ["nodelist {", "nodeid: 1", "}"] }
    let message = findings(text).first { $0.rule == "misplaced-key" }?.message
    #expect(message?.hasSuffix("it belongs in section \"nodelist.node\"") == true)
  }

  /// The times are those of 40 nodes with the file of Proxmox VE before 9.2.
  @Test func theTimeWithoutQuorumIsHeldAgainstTheWatchdog() throws {
    func found(_ text: String) -> [Diagnostic] {
      RuleSet.standard.check(configuration(text), options: RuleOptions(profile: .proxmox))
        .filter { $0.rule != "even-votes-without-tie-breaker" }
    }
    let text = CoverageTable.nodes(40)
    let finding = try #require(found(text).first)
    #expect(found(text).map(\.rule) == ["fenced-while-forming"])
    #expect(
      finding.message.hasPrefix(
        "when a node fails, the others need 60.9 s to form a new membership, and Proxmox VE"))
    let mended = try finding.fixIts.flatMap(\.edits).apply(to: Array(text.utf8))
    #expect(found(String(decoding: mended, as: UTF8.self)).map(\.rule) == ["many-nodes"])
    #expect(findings(text).allSatisfy { $0.rule != "fenced-while-forming" })
    // A smaller coefficient does not help if the token alone is too long.
    let slow = found(ExampleBuilder.totem("token: 30000"))
    #expect(slow.map(\.rule) == ["fenced-while-forming"] && slow.flatMap(\.fixIts).isEmpty)
  }

  /// pcs and crmsh write no version.
  @Test func aMissingVersionIsToldWhereItMatters() {
    let text = ExampleBuilder.with { $0.setTotem("config_version", nil) }
    func rules(_ profile: Profile?, over base: String? = nil) -> [RuleID] {
      RuleSet.standard.check(
        configuration(text), replacing: base.map { configuration($0) },
        options: RuleOptions(profile: profile)
      ).map(\.rule)
    }
    #expect(rules(nil).isEmpty && rules(.pcs).isEmpty && rules(.crmsh).isEmpty)
    #expect(rules(.proxmox) == ["config-version-missing"])
    #expect(rules(nil, over: text).isEmpty)
    #expect(rules(nil, over: goodFile) == ["config-version-not-raised"])
  }

  /// The finding in a file without encryption before an upgrade, and those of the next release.
  @Test func theNextReleaseLeavesANodeAlone() {
    let text = ExampleBuilder.with { $0.removeCrypto() }
    #expect(findings(text).map(\.rule) == ["traffic-unprotected"])
    #expect(findings(text).first?.message.contains("corosync 3.2 can't join it") == true)
    let next = { (text: String) in
      RuleSet.standard.check(configuration(text, release: .next)).map(\.rule)
    }
    #expect(next(text) == ["encryption-implicit"])
    #expect(next(ExampleBuilder.with { $0.setTotem("crypto_hash", nil) }).isEmpty)
    #expect(
      next(ExampleBuilder.with { $0.setTotem("crypto_cipher", "none") }) == ["encryption-off"])
    #expect(next(ExampleBuilder.udp("udpu") { _ in }) == ["transport-unknown"])
    #expect(next(goodFile).isEmpty)
  }
}
