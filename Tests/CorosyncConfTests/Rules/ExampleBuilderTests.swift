import CorosyncConf
import TestSupport
import Testing

@testable import ConfTestSupport

/// The examples and repairs of all rules.
struct ExampleBuilderTests {
  @Test(arguments: ExampleCase.all)
  func theExampleTriggersTheRuleAndNoOther(_ example: ExampleCase) {
    let findings = example.findings(in: example.text)
    #expect(findings.contains { $0.rule == example.id }, "\(example)")
    let others = findings.filter { $0.rule != example.id && $0.rule != example.companion }
    #expect(others.isEmpty, "\(example): \(others.map { "\($0.rule): \($0.message)" })")
  }

  @Test(arguments: ExampleCase.all)
  func eachRepairMendsWhatItIsAbout(_ example: ExampleCase) throws {
    let before = example.ownFindings(in: example.text)
    for fixIt in before.flatMap(\.fixIts) {
      let mended = try fixIt.edits.apply(to: Array(example.text.utf8))
      let text = String(decoding: mended, as: UTF8.self)
      let after = example.ownFindings(in: text)
      #expect(after.count < before.count, "\(example): \(fixIt.title)\n\(text)")
      let new = example.findings(in: text).filter { $0.severity == .error }
      #expect(new.count <= before.count, "\(example): \(fixIt.title): \(new.map(\.message))")
    }
  }

  @Test(arguments: ExampleCase.all)
  func aSafeRepairKeepsWhatTheDaemonReadsOrMendsARefusal(_ example: ExampleCase) throws {
    guard example.rule.stage == .advice else { return }
    let before = Projection(Document(Array(example.text.utf8), release: example.release))
    for fixIt in example.ownFindings(in: example.text).flatMap(\.fixIts) where fixIt.isSafe {
      let bytes = try fixIt.edits.apply(to: Array(example.text.utf8))
      let after = Projection(Document(bytes, release: example.release))
      let changed = Set(before.entries.map(\.key)).symmetricDifference(after.entries.map(\.key))
      let read = changed.filter { Catalogue.key(for: $0)?.isLegacy == false }
      // When a section is divided, the daemon gets a node that it did not see before.
      let lost = read.filter { after[$0] == nil }
      #expect(lost.isEmpty, "\(example): \(fixIt.title): \(lost)")
    }
  }

  @Test func theGoodExampleHasNoFinding() {
    let findings = RuleSet.standard.check(configuration(goodFile))
    #expect(findings.isEmpty, "\(findings.map(\.message))")
  }

  @Test func keysThatToolsKeepAreNotUnknown() {
    let rules = { (line: String) in
      RuleSet.standard.check(configuration(ExampleBuilder.totem(line))).map(\.rule)
    }
    #expect(rules("cluster_uuid: 5f3c").isEmpty)
    #expect(rules("cluster_uid: 5f3c") == ["unknown-key"])
  }

  @Test func eachRuleIsExplained() {
    for rule in RuleSet.standard.rules {
      #expect(!rule.ids.isEmpty)
      for explanation in [rule.explanation] + rule.ids.map({ rule.explanation(of: $0) }) {
        for text in [explanation.finds, explanation.why, explanation.fix] {
          #expect(text.hasSuffix("."), "\(rule): \(text)")
        }
        #expect(!explanation.source.isEmpty)
      }
    }
  }

  @Test func noNameIsExplainedAsAnotherIs() {
    for rule in RuleSet.standard.rules {
      let explanations = rule.ids.map { rule.explanation(of: $0) }
      #expect(Set(explanations.map(\.finds)).count == rule.ids.count, "\(rule)")
      #expect(Set(explanations.map(\.example)).count == rule.ids.count, "\(rule)")
    }
  }

  @Test func noNameIsUsedTwice() {
    let ids = RuleSet.standard.ids
    #expect(Set(ids).count == ids.count)
    for id in ids { #expect(RuleSet.rule(id)?.ids.contains(id) == true) }
  }
}

/// The example for one name of a rule, and the facts beyond the file that it needs.
struct ExampleCase: CustomTestStringConvertible, CustomStringConvertible {
  let rule: any Rule.Type
  let id: RuleID

  static let all = RuleSet.standard.rules.flatMap { rule in
    rule.ids.map { ExampleCase(rule: rule, id: $0) }
  }

  var text: String { rule.explanation(of: id).example }

  /// The other finding for a refused name that is also unknown.
  var companion: RuleID? {
    switch id {
    case "key-not-allowed", "key-name-missing", "key-path-too-long": "unknown-key"
    case "section-not-allowed", "section-crashes-daemon": "unknown-section"
    default: nil
    }
  }

  var description: String { "\(id)" }

  var testDescription: String { description }

  var release: Release {
    switch id {
    case "pong-count-refused", "transport-deprecated", "key-name-missing", "section-not-allowed":
      .newest
    case "encryption-off", "encryption-implicit": .next
    default: .debian12
    }
  }

  private var options: RuleOptions {
    switch id {
    case "local-node-missing": RuleOptions(localNode: "elsewhere")
    case "local-node-without-link": RuleOptions(localNode: "uno")
    case "key-file-missing": Self.machine(.unreadable("No such file or directory"))
    case "key-file-exposed": Self.machine(.bytes(256))
    case "read-differently", "link-without-interface", "config-version-missing",
      "fenced-while-forming", "two-node-on-proxmox", "interface-without-link", "dotted-node-name":
      RuleOptions(profile: .proxmox)
    case "differs-from-guide": RuleOptions(profile: .azure)
    default: RuleOptions()
    }
  }

  /// The node uno, whose key file all users can read if it exists.
  private static func machine(_ key: HostFacts.KeyFile.Content) -> RuleOptions {
    RuleOptions(
      machine: RuleOptions.Machine(hostName: "uno", addresses: []) {
        HostFacts.KeyFile(path: $0, content: key, permissions: 0o644)
      })
  }

  private var base: Configuration? {
    id == "config-version-not-raised"
      ? configuration(text.replacing("example", with: "other"), release: release) : nil
  }

  func findings(in text: String) -> [Diagnostic] {
    RuleSet.standard.check(configuration(text, release: release), replacing: base, options: options)
  }

  func ownFindings(in text: String) -> [Diagnostic] {
    rule.check(RuleSubject(configuration(text, release: release), base: base, options: options))
  }
}

/// The name of a finding leads to its code: `two-node-missing` is `TwoNodeMissingRule`, in the file
/// with that name.
struct RuleNameTests {
  @Test(arguments: RuleSet.standard.rules.filter { $0.ids.count == 1 }.map { Named($0) })
  private func aRuleIsCalledAsItsFindings(_ rule: Named) {
    #expect(rule.type == rule.id.replacing("-", with: "") + "rule")
  }

  private struct Named: CustomTestStringConvertible {
    let id: String
    let type: String

    init(_ rule: any Rule.Type) {
      id = rule.ids[0].rawValue
      type = "\(rule)".lowercased()
    }

    var testDescription: String { id }
  }
}
