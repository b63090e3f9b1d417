import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

struct ExplainTests {
  @Test(arguments: LintRules.ids) func everyRuleIsExplained(rule: RuleID) throws {
    let description = try #require(RuleDescription(rule))
    #expect(!description.finds.isEmpty && !description.lines.isEmpty)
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
}
