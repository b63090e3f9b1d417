import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

struct ExplainTests {
  @Test(arguments: LintRules.ids) func everyRuleIsExplained(rule: RuleID) throws {
    let description = try #require(RuleDescription(rule))
    #expect(!description.finds.isEmpty && !description.lines.isEmpty)
  }

  @Test func eachNameHasAnExampleOfItsOwn() throws {
    let bench = try LintBench()
    let high = try bench.run(["explain", "netmtu-too-high"])
    #expect(high.output.contains("netmtu: 70000") && !high.output.contains("netmtu: 100\n"))
    let open = try bench.run(["explain", "section-not-closed"])
    #expect(open.output.contains("A section that is never closed."))
    #expect(!open.output.contains("to be done"))
  }

  @Test(arguments: Catalogue.keys) func everyKeyIsExplained(key: CatalogueKey) {
    let lines = KeyExplanation(key, in: .newest).lines
    #expect(lines.first?.hasSuffix(key.summary) == true)
    #expect(lines.contains { $0.hasPrefix("  default:") })
  }

  @Test(arguments: [
    ("totem.token", ["totem.token"]), ("token", ["totem.token"]),
    ("nodelist.node[name=uno].ring3_addr", ["nodelist.node.ringX_addr"]),
    ("uidgid", ["uidgid.uid", "uidgid.gid"]),
  ]) func keysAreFoundByPathNameAndSection(text: String, keys: [String]) {
    guard case .keys(let found) = Explanation(text) else {
      Issue.record("\(text) is no key")
      return
    }
    #expect(Set(found.map(\.key)).isSuperset(of: keys))
  }

  @Test(arguments: [
    ("token: 5000", "totem.token"), ("  nodeid: 3", "nodelist.node.nodeid"),
    ("uidgid {", "uidgid.uid"),
  ]) func linesOfTheFileAreExplained(line: String, key: String) {
    guard case .keys(let found) = Explanation(line) else {
      Issue.record("\(line) is no key")
      return
    }
    #expect(found.map(\.key).contains(key))
  }

  @Test(arguments: ["e", " ", "uidgid.gid.100", "nodelist.node.x"])
  func whatStandsForAnyNameIsNotProposed(text: String) {
    #expect(!Explanation.nearest(to: text).contains { $0.hasSuffix("*") })
  }

  @Test(arguments: ["", "nothing at all", "*", "tokne", "tokne: 1", "a: b: c", "{", ": 5"])
  func otherTextIsNothing(text: String) { #expect(Explanation(text) == nil) }

  @Test func theCommandExplainsAndProposes() throws {
    let bench = try LintBench()
    #expect(try bench.run(["explain", "duplicate-node-id"]).status == 0)
    let key = try bench.run(["explain", "totem.token", "--format", "json"])
    #expect(key.status == 0 && key.output.contains("\"key\" : \"totem.token\""))
    let message = try bench.run(["explain", "Line", "too", "long"])
    #expect(message.output.contains("line-too-long"))
    let unknown = try bench.run(["explain", "tokne"])
    #expect(unknown.status == 1 && unknown.errors.contains("did you mean \"token\""))
    let list = try bench.run(["explain"])
    #expect(list.lines.count { !$0.hasPrefix(" ") } == LintRules.ids.count)
  }

  @Test(arguments: [[], ["token"], ["duplicate-node-id"], ["Detected Hardware Unit Hang:"]])
  func theOutputFitsEightyColumns(words: [String]) throws {
    let result = try LintBench().run(["explain"] + words)
    #expect(result.status == 0 && result.lines.allSatisfy { $0.count <= 80 }, "\(result)")
  }
}
