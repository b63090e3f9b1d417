import CorosyncConf
import Testing

@testable import ConfTestSupport

/// Sections that have become one because the lines between them were lost.
struct SectionsSharingBracesTests {
  private struct Part: Sendable, CustomTestStringConvertible {
    let what: String
    let list: String

    /// The list after the repair.
    let mended: String
    var isSafe = true

    var testDescription: String { what }
  }

  private static let parts = [
    Part(
      what: "three nodes, tabs",
      list: "\tnode {\n\t\tname: a\n\t\tnodeid: 1\n\t\tring0_addr: 10.0.0.1\n\t\tname: b\n"
        + "\t\tnodeid: 2\n\t\tring0_addr: 10.0.0.2\n\t\tname: c\n\t\tnodeid: 3\n"
        + "\t\tring0_addr: 10.0.0.3\n\t}\n",
      mended: "\tnode {\n\t\tname: a\n\t\tnodeid: 1\n\t\tring0_addr: 10.0.0.1\n\t}\n\tnode {\n"
        + "\t\tname: b\n\t\tnodeid: 2\n\t\tring0_addr: 10.0.0.2\n\t}\n\tnode {\n\t\tname: c\n"
        + "\t\tnodeid: 3\n\t\tring0_addr: 10.0.0.3\n\t}\n"),
    Part(
      what: "a blank line left",
      list: "node{\nnodeid: 1\nring0_addr: 10.0.0.1\n\nnodeid: 2\nring0_addr: 10.0.0.2\n" + "}\n",
      mended: "node{\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n\nnode{\nnodeid: 2\n"
        + "ring0_addr: 10.0.0.2\n}\n"),
    Part(
      what: "a comment of the second node, blank lines between nodes",
      list: "node {\nnodeid: 1\nring0_addr: 10.0.0.1\n# two\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n\n"
        + "node {\nnodeid: 3\nring0_addr: 10.0.0.3\n}\n",
      mended: "node {\nnodeid: 1\nring0_addr: 10.0.0.1\n}\n\nnode {\n# two\nnodeid: 2\n"
        + "ring0_addr: 10.0.0.2\n}\n\nnode {\nnodeid: 3\nring0_addr: 10.0.0.3\n}\n"),
    Part(
      what: "votes of one node",
      list: "node {\nnodeid: 1\nring0_addr: 10.0.0.1\nquorum_votes: 2\nnodeid: 2\n"
        + "ring0_addr: 10.0.0.2\n}\n",
      mended: "node {\nnodeid: 1\nring0_addr: 10.0.0.1\nquorum_votes: 2\n}\nnode {\nnodeid: 2\n"
        + "ring0_addr: 10.0.0.2\n}\n"),
    Part(
      what: "a name that may belong to either",
      list:
        "node {\nnodeid: 1\nring0_addr: 10.0.0.1\nname: a\nnodeid: 2\nring0_addr: 10.0.0.2\n}\n",
      mended: "node {\nnodeid: 1\nring0_addr: 10.0.0.1\nname: a\n}\nnode {\nnodeid: 2\n"
        + "ring0_addr: 10.0.0.2\n}\n", isSafe: false),
    Part(
      what: "one node with a new name and address",
      list: "node {\nnodeid: 1\nname: a\nring0_addr: 10.0.0.1\nname: b\nring0_addr: 10.0.0.2\n}\n",
      mended: "node {\nnodeid: 1\nname: a\nring0_addr: 10.0.0.1\n}\nnode {\nname: b\n"
        + "ring0_addr: 10.0.0.2\n}\n", isSafe: false),
    Part(
      what: "nodes of one address each",
      list: "node {\nring0_addr: 10.0.0.1\nring0_addr: 10.0.0.2\n}\n",
      mended: "node {\nring0_addr: 10.0.0.1\n}\nnode {\nring0_addr: 10.0.0.2\n}\n", isSafe: false),
  ]

  private func findings(_ text: String) -> [Diagnostic] {
    RuleSet.standard.check(configuration(text)).filter { $0.severity == .warning }
  }

  @Test(arguments: parts, ["\n", "\r\n"])
  private func nodesAreToldOnceAndDivided(_ part: Part, lineEnd: String) throws {
    let text = { (list: String) in
      ExampleBuilder.with { $0.nodes = [] }.replacing("nodelist {\n", with: "nodelist {\n\(list)")
        .replacing("\n", with: lineEnd)
    }
    let found = findings(text(part.list))
    #expect(found.map(\.rule) == ["sections-grown-together"])
    let fixIt = try #require(found.first?.fixIts.first)
    #expect(fixIt.isSafe == part.isSafe)
    let mended = try fixIt.edits.apply(to: Array(text(part.list).utf8))
    #expect(String(decoding: mended, as: UTF8.self) == text(part.mended))
  }

  @Test func linksAndSubsystemsAreToldToo() throws {
    let links = ExampleBuilder.with {
      $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      $0.interfaces = [
        ["linknumber: 0", "knet_link_priority: 1", "linknumber: 1", "knet_link_priority: 2"]
      ]
    }
    let subsystems = ExampleBuilder.tail(
      "logging {", "logger_subsys {", "subsys: QUORUM", "debug: on", "subsys: TOTEM", "debug: off",
      "}", "}")
    for text in [links, subsystems] {
      let found = findings(text)
      #expect(found.map(\.rule) == ["sections-grown-together"])
      let fixIt = try #require(found.first?.fixIts.first)
      #expect(fixIt.isSafe)
      let mended = String(decoding: try fixIt.edits.apply(to: Array(text.utf8)), as: UTF8.self)
      #expect(findings(mended).isEmpty)
    }
  }

  /// A single repeated key is more likely a replaced value than a part of another node.
  @Test(arguments: ["nodeid: 4", "ring0_addr: 10.0.9.1", "name: tres"])
  func aSingleRepeatedKeyIsNoOtherNode(line: String) {
    let found = findings(ExampleBuilder.with { $0.nodes[2] += [line] })
    #expect(found.allSatisfy { $0.rule != "sections-grown-together" })
    #expect(found.flatMap(\.fixIts).allSatisfy { !$0.isSafe })
  }

  /// Other repairs depend on the number of nodes, which is wrong until the section is divided.
  @Test func otherRepairsWait() {
    let text = ExampleBuilder.with {
      $0.nodes = [ExampleBuilder.node(1) + ExampleBuilder.node(2)]
      $0.quorum += ["two_node: 1", "expected_votes: 2"]
      $0.totem += ["token: 3000", "token: 5000"]
    }
    let fixIts = findings(text).flatMap(\.fixIts)
    #expect(fixIts.map(\.title) == ["split the section"])
  }
}
