import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// Messages and places of findings that are not obvious.
struct MessageTests {
  private func findings(_ text: String, _ release: Release = .debian12) -> [Diagnostic] {
    RuleSet.standard.check(configuration(text, release: release))
  }

  /// The message of the only finding of a rule, and the text that it marks.
  private func only(
    _ rule: RuleID, _ text: String, _ release: Release = .debian12
  ) throws -> (message: String, marked: String) {
    let found = findings(text, release).filter { $0.rule == rule }
    #expect(found.count == 1)
    let finding = try #require(found.first)
    return (finding.message, String(decoding: Array(text.utf8)[finding.range], as: UTF8.self))
  }

  @Test(arguments: [("\r\n", 510, 511), ("\n", 511, 511), ("\r\n", 511, 512)])
  func aLineIsAsLongAsTheDaemonCounts(_ end: String, _ length: Int, _ count: Int) throws {
    let text = goodFile + String(repeating: "#", count: length) + end
    #expect(try only("line-too-long", text).message.contains("has \(count) bytes"))
  }

  @Test(arguments: [
    (["linknumber: 0", "knet_transport: udp", "x {", "}"], "totem.interface.x"),
    (["knet_transport: udp", "deep {", "y: 1", "}", "mcastport: 5405"], "totem.interface.deep"),
  ]) func theSectionThatIsTooManyIsNamed(_ lines: [String], _ path: String) throws {
    let (message, marked) = try only(
      "section-crashes-daemon", ExampleBuilder.with { $0.interfaces = [lines] })
    #expect(message.contains("\"\(path)\" crashes"))
    #expect(marked == path.split(separator: ".").last.map(String.init))
  }

  @Test func theSectionWithinALoggerIsNamed() throws {
    let (message, marked) = try only(
      "section-crashes-daemon",
      ExampleBuilder.tail("logging {", "logger_subsys {", "subsys: QB", "more {", "}", "}", "}"))
    #expect(message.contains("\"logging.logger_subsys.more\" crashes"))
    #expect(marked == "more")
  }

  @Test(arguments: ["x", "more"]) func aSectionIsNotMeantToBeTheOneAroundIt(_ name: String) throws {
    let text = ExampleBuilder.tail("uidgid {", "\(name) {", "}", "}")
    #expect(try only("unknown-section", text).message.hasSuffix("is unknown; remove it"))
    let (message, marked) = try only("section-not-allowed", text, Release(3, 1, 10))
    #expect(message == "a section is not allowed in \"uidgid\"")
    #expect(marked == name)
  }

  @Test func oneNodeIsOne() throws {
    let text = ExampleBuilder.with {
      $0.nodes = [ExampleBuilder.node(1)]
      $0.quorum.append("two_node: 1")
    }
    #expect(try only("two-node-count", text).message.contains("there is 1 node with 1 vote;"))
    let two = ExampleBuilder.with {
      $0.nodes = [ExampleBuilder.node(1) + ["quorum_votes: 2"]]
      $0.quorum.append("two_node: 1")
    }
    #expect(try only("two-node-count", two).message.contains("there is 1 node with 2 votes;"))
  }

  @Test(arguments: [
    ("257", "is treated as \"1\""), ("1000", "is treated as \"232\""),
    ("512", "is refused by libknet"),
  ]) func eightBitsOfThePongCountCount(_ count: String, _ what: String) throws {
    let text = ExampleBuilder.with { $0.interfaces = [["knet_pong_count: \(count)"]] }
    #expect(try only("value-ignored", text).message.contains(what))
  }

  @Test(arguments: ["uid", "gid"]) func anEmptyNameIsMissing(_ key: String) {
    let found = findings(ExampleBuilder.tail("uidgid {", "\(key):", "}"))
    #expect(found.map(\.message).allSatisfy { $0.contains("is missing; add it") })
    #expect(found.count == 1)
  }

  @Test(arguments: [
    (["name: noz0", "ipprefix: 24"], "\"ipaddr\" is missing", "nozzle"),
    (["name: noz0", "ipaddr: fd00::"], "\"ipprefix\" is missing", "nozzle"),
    (["name: noz0", "ipaddr: 10.66.0.0", "ipprefix: 31"], "is too long for IPv4", "31"),
    (["name: noz0", "ipaddr: foo", "ipprefix: 24"], "\"foo\" is neither", "foo"),
  ]) func whatANozzleLacksIsTold(_ lines: [String], _ what: String, _ place: String) throws {
    let text = ExampleBuilder.with { $0.tail = ["nozzle {"] + lines + ["}"] }
    let (message, marked) = try only("nozzle-unusable", text)
    #expect(message.contains(what))
    #expect(marked == place)
    #expect(findings(text).map(\.severity) == [.warning])
  }

  @Test func aLostVersionIsToldAtItsSection() throws {
    let text = ExampleBuilder.with { $0.setTotem("config_version", nil) }
    let found = RuleSet.standard.check(configuration(text), replacing: configuration(goodFile))
      .filter { $0.rule == "config-version-not-raised" }
    let finding = try #require(found.first)
    #expect(finding.message.hasSuffix("set it higher than 1, the version of the file it replaces"))
    #expect(String(decoding: Array(text.utf8)[finding.range], as: UTF8.self) == "totem")
  }
}

struct CrossFileTests {
  private func ids(_ texts: String...) -> [String] {
    CrossFileRules.check(texts.map { ClusterTraits(configuration($0)) }).map(
      \.diagnostic.rule.rawValue)
  }

  private let other = goodFile.replacing("10.0.0.", with: "10.9.0.")

  @Test func copiesOfOneFileHaveNoFinding() {
    #expect(ids(goodFile, goodFile, goodFile) == [])
  }

  @Test func aSecondClusterWithTheNameIsFound() {
    #expect(ids(goodFile, other) == ["cluster-name-shared"])
    #expect(ids(goodFile, other.replacing("example", with: "second")) == [])
  }

  @Test func anAddressOfAnotherClusterIsFoundHoweverItIsWritten() throws {
    let second = other.replacing("example", with: "second").replacing("10.9.0.2", with: "10.0.0.02")
    let findings = CrossFileRules.check(
      [goodFile, second].map { ClusterTraits(configuration($0)) })
    #expect(findings.map(\.diagnostic.rule) == ["address-shared"])
    let finding = try #require(findings.first)
    #expect(finding.file == 1 && finding.otherFile == 0)
    #expect(finding.diagnostic.message.contains("port 5405"))
  }

  @Test func aLoopbackAddressBelongsToNoCluster() {
    func cluster(_ name: String, _ address: String) -> String {
      goodFile.replacing("example", with: name).replacing("10.0.0.1", with: address)
        .replacing("10.0.0.", with: name == "a" ? "10.1.0." : "10.2.0.")
    }
    #expect(ids(cluster("a", "127.0.0.1"), cluster("b", "127.0.0.1")) == [])
    #expect(ids(cluster("a", "10.7.0.1"), cluster("b", "10.7.0.1")) == ["address-shared"])
  }

  /// Clusters that are built from one template have the same private addresses in separate
  /// networks.
  @Test func privateAddressesOfManyClustersAreNoFinding() {
    let clusters = (1...30).map { goodFile.replacing("example", with: "site\($0)") }
    let count = { (texts: [String]) in
      CrossFileRules.check(texts.map { ClusterTraits(configuration($0)) }).count
    }
    #expect(count(clusters) == 0)
    #expect(count(clusters.map { $0.replacing("10.0.0.1", with: "192.168.\($0.count).9") }) == 0)
    let others = clusters.map { $0.replacing("10.0.0.", with: "8.8.4.") }
    #expect(count(others) == 29, "an address of the internet is there once: one for each cluster")
  }

  @Test func aClusterWithoutANameIsCalledSo() throws {
    let first = goodFile.replacing("  cluster_name: example\n", with: "")
    let second = other.replacing("10.9.0.2", with: "10.0.0.2")
    let findings = CrossFileRules.check([first, second].map { ClusterTraits(configuration($0)) })
    let message = try #require(findings.first).diagnostic.message
    #expect(message.contains("by a node of a cluster without a name"), "\(message)")
  }

  @Test func copiesWithOneVersionAndOtherContentsAreFound() {
    let copy = goodFile.replacing("  transport: knet\n", with: "  transport: knet\n  token: 5000\n")
    #expect(ids(goodFile, copy) == ["copies-differ"])
    #expect(ids(goodFile, copy.replacing("config_version: 1", with: "config_version: 2")) == [])
  }

  @Test func multicastClustersOnNeighbouringPortsAreFound() {
    func cluster(_ name: String, _ network: Int, _ port: Int) -> String {
      ExampleBuilder.udp("udp") {
        $0.setTotem("cluster_name", name)
        $0.interfaces = [["mcastaddr: 239.1.1.1", "mcastport: \(port)"]]
        $0.nodes = [["name: n", "nodeid: 1", "ring0_addr: 10.\(network).0.1"]]
      }
    }
    #expect(ids(cluster("a", 1, 5405), cluster("b", 2, 5406)) == ["multicast-shared"])
    #expect(ids(cluster("a", 1, 5405), cluster("b", 2, 5407)) == [])
  }

  @Test func eachNameIsExplained() {
    for id in CrossFileRules.ids { #expect(CrossFileRules.explanation(of: id) != nil) }
  }
}
