import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import ConfTestSupport

/// Lines in a layout that corosync can't read have one finding for each place, with a safe repair.
struct LayoutTests {
  /// Expects `count` findings of one rule in a file with another layout, and a repair that restores
  /// it.
  private func expectOneFindingEach(
    _ text: String, _ count: Int, _ rule: RuleID,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    expectOneFindingEach(Array(text.utf8), count, rule, sourceLocation: sourceLocation)
  }

  private func expectOneFindingEach(
    _ bytes: [UInt8], _ count: Int, _ rule: RuleID,
    sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let document = Document(bytes, release: .debian12)
    let found = RuleSet.standard.check(Configuration(document))
    #expect(
      found.map(\.rule) == [RuleID](repeating: rule, count: count),
      "\(found.map(\.message))", sourceLocation: sourceLocation)
    #expect(found.allSatisfy { $0.severity == .error }, sourceLocation: sourceLocation)
    #expect(
      RuleSet.daemonOnly.check(Configuration(document)) == found, sourceLocation: sourceLocation)
    var options = LintOptions()
    options.release = .debian12
    let run = FixRun(
      LintSource(name: "-", bytes: bytes), with: Linter(options), allowingUnsafe: false)
    let keys = Projection(Document(run.bytes, release: .debian12)).entries.map(\.description)
    let good = Projection(Document(Array(goodFile.utf8), release: .debian12))
    #expect(
      keys == good.entries.map(\.description), "\(String(decoding: run.bytes, as: UTF8.self))",
      sourceLocation: sourceLocation)
  }

  @Test func aBraceBelowItsNameIsJoined() throws {
    let text = goodFile.replacing(" {\n", with: "\n{\n")
    expectOneFindingEach(text, 6, "brace-on-own-line")
    expectOneFindingEach(text.replacing("\n", with: "\r\n"), 6, "brace-on-own-line")
    expectOneFindingEach(text.replacing("\n{", with: "\n\n  {"), 6, "brace-on-own-line")
    let message = RuleSet.standard.check(configuration(text)).first?.message
    #expect(message == "\"{\" must be on the same line as \"totem\"")
  }

  /// The good file with the lines of each node joined.
  private func withNodes(_ join: (_ name: String, _ number: Int) -> String) -> String {
    ["uno", "dos", "tres"].enumerated().reduce(goodFile) { text, node in
      let (number, name) = (node.offset + 1, node.element)
      return text.replacing(
        "  node {\n    name: \(name)\n    nodeid: \(number)\n    ring0_addr: 10.0.0.\(number)\n  }",
        with: join(name, number))
    }
  }

  @Test func severalStatementsAreGivenLinesOfTheirOwn() {
    let rule: RuleID = "statements-on-one-line"
    let variants: [(String, Int) -> String] = [
      { "  node { name: \($0) nodeid: \($1) ring0_addr: 10.0.0.\($1) }" },
      { "  node { name: \($0); nodeid: \($1); ring0_addr: 10.0.0.\($1); }" },
      { "  node{name:\($0) nodeid:\($1) ring0_addr:10.0.0.\($1)}" },
      { "  node { # {\n  name: \($0)\n  nodeid: \($1)\n  ring0_addr: 10.0.0.\($1)\n  }" },
      { "  node {\n  name: \($0)\n  nodeid: \($1)\n  ring0_addr: 10.0.0.\($1) }" },
      { "  node {\n  name: \($0)\n  nodeid: \($1)\n  ring0_addr: 10.0.0.\($1)\n  } # \($0)" },
      { "  node {\n  name: \($0) nodeid: \($1)\n  ring0_addr: 10.0.0.\($1)\n  }" },
    ]
    for variant in variants { expectOneFindingEach(withNodes(variant), 3, rule) }
    expectOneFindingEach(
      withNodes { "  node {\n  name: \($0) nodeid: \($1) # a\n  ring0_addr: 10.0.0.\($1)\n  }" }, 3,
      rule)
    expectOneFindingEach(goodFile.replacing("}\nquorum {", with: "} quorum {"), 1, rule)
    expectOneFindingEach(goodFile.replacing("  }\n}\n", with: "}}\n"), 1, rule)
    expectOneFindingEach(goodFile.replacing("quorum {\n ", with: "quorum {"), 1, rule)
  }

  @Test func theLinesAreIndentedLikeTheOthers() throws {
    let text = withNodes { "  node { name: \($0) nodeid: \($1) ring0_addr: 10.0.0.\($1) }" }
    let fixIts = RuleSet.standard.check(configuration(text)).flatMap(\.fixIts)
    let bytes = try fixIts.flatMap(\.edits).apply(to: Array(text.utf8))
    #expect(String(decoding: bytes, as: UTF8.self) == goodFile)
  }

  @Test func semicolonsAtTheEndAreRemoved() {
    let text = goodFile.replacing("version: 2\n", with: "version: 2;\n")
    expectOneFindingEach(text, 1, "semicolon-at-end")
    expectOneFindingEach(
      goodFile.replacing("nodeid: 3\n", with: "nodeid: 3 ;\n"), 1, "semicolon-at-end")
    expectOneFindingEach(goodFile.replacing("  }\n}\n", with: "  }\n};\n"), 1, "semicolon-at-end")
  }

  @Test(arguments: [
    "\u{A0}", "\u{A0}  \u{A0}", "\u{200B}", "\u{FEFF}", "\u{3000}", "\u{202F}", "\u{AD}",
    "\u{2060}", "\u{C}", "\u{200E}",
  ]) func whatCannotBeSeenIsNamed(_ text: String) {
    let rule: RuleID = "invisible-character"
    for place in ["ring0_addr: 10.0.0.2", "quorum {", "}\nquorum", "provider"] {
      expectOneFindingEach(goodFile.replacing(place, with: text + place), 1, rule)
    }
    for place in ["10.0.0.2", "corosync_votequorum", "nodeid: 3"] {
      expectOneFindingEach(goodFile.replacing(place, with: place + text), 1, rule)
    }
    expectOneFindingEach("\n\(text)# comment\n" + goodFile, 1, rule)
    let both = goodFile.replacing("quorum {", with: text + "quorum {")
    expectOneFindingEach(both.replacing("nodeid: 3", with: "nodeid: 3" + text), 1, rule)
    #expect(RuleSet.standard.check(configuration("# a\(text)b\n" + goodFile)).isEmpty)
  }

  @Test func aNoBreakSpaceOfLatin1IsOne() {
    let text = goodFile.replacing("  provider", with: "~ provider")
    let bytes = text.utf8.map { $0 == UInt8(ascii: "~") ? 0xA0 : $0 }
    expectOneFindingEach(bytes, 1, "invisible-character")
  }

  @Test func aByteOrderMarkIsRemoved() {
    expectOneFindingEach("\u{FEFF}" + goodFile, 1, "byte-order-mark")
    expectOneFindingEach("\u{FEFF}# comment\n" + goodFile, 1, "byte-order-mark")
  }

  @Test(arguments: ["nodeid: 2", "10.0.0.3", "corosync_votequorum", "config_version: 1"])
  func aCommentBehindAValueIsOneFinding(_ value: String) {
    expectOneFindingEach(goodFile.replacing(value, with: "\(value)   # new"), 1, "inline-comment")
  }

  @Test func `a fault of every line is one finding`() {
    let text = goodFile.split(separator: "\n").map {
      $0.contains(": ") ? "\($0);\n" : "\($0)\n"
    }.joined()
    expectOneFindingEach(text, 1, "semicolon-at-end")
  }

  @Test(arguments: ["\"", "'"]) func quotationMarksAreOneFinding(_ mark: String) {
    for value in ["10.0.0.3", "corosync_votequorum", "knet"] {
      expectOneFindingEach(goodFile.replacing(value, with: mark + value + mark), 1, "quoted-value")
    }
  }

  @Test(arguments: [
    ("totem", "keyfile: '/etc/corosync/authkey'", Diagnostic.Severity.error),
    ("totem", "keyfile: /etc/corosync/authkey # shared", .error),
    ("totem", "keyfile: /etc/corosync/authkey;", .error),
    ("system", "state_dir: /var/lib/corosync;", .error),
    ("logging", "to_logfile: yes\n  logfile: \"/var/log/corosync.log\"", .error),
    ("logging", "to_logfile: yes\n  logfile: /var/log/corosync.log;", .warning),
    ("logging", "to_logfile: no\n  logfile: \"/var/log/corosync.log\"", .warning),
  ]) func `a misread path is an error if corosync can't open it`(
    section: String, lines: String, severity: Diagnostic.Severity
  ) {
    let found = RuleSet.standard.check(configuration(goodFile + "\(section) {\n  \(lines)\n}\n"))
    #expect(found.map(\.severity).min() == severity, "\(found.map(\.message))")
  }

  /// corosync accepts these values, so they may be intended.
  @Test(arguments: [
    "example # first", "\"example\"", "example;", "example token: 5000", "ex\u{200B}ample",
  ]) func aValueThatCorosyncTakesIsAWarning(_ value: String) {
    let text = ExampleBuilder.with { $0.setTotem("cluster_name", value) }
    let found = RuleSet.standard.check(configuration(text))
    #expect(found.count == 1, "\(found.map(\.message))")
    #expect(found.allSatisfy { $0.severity == .warning && $0.fixIts.count == 1 })
    #expect(found.flatMap(\.fixIts).allSatisfy { !$0.isSafe })
    #expect(RuleSet.daemonOnly.check(configuration(text)).isEmpty)
  }

  /// Secrets and commands may contain any characters.
  @Test(arguments: [
    "key: \(String(repeating: "k", count: 130)) token: 1; }", "cluster_uuid: a:b c:d",
  ]) func valuesThatMayHaveItAllAreLeftAlone(_ line: String) {
    let found = RuleSet.standard.check(configuration(ExampleBuilder.totem(line)))
    #expect(found.allSatisfy { $0.rule == "key-in-file" }, "\(found.map(\.message))")
  }

  /// Behind an equals sign is a value too, in which only what is certain is corrected.
  @Test(arguments: [
    ("cluster_name = \u{43C}\u{43E}\u{441}", "cluster_name: \u{43C}\u{43E}\u{441}"),
    ("cluster_name = \u{43C}:1", "cluster_name: \u{43C}:1"),
    ("logfile = /var/\u{2212}log", "logfile: /var/\u{2212}log"),
    ("key = ab&amp;cd:ef\u{A0}g", "key: ab&amp;cd:ef\u{A0}g"),
    ("key = ab&amp;cd", "key: ab&amp;cd"), ("x = a = b", "x: a = b"),
  ])
  func aValueBehindAnEqualsSignStays(_ line: String, _ repaired: String) {
    let source = LintSource(name: "-", bytes: Array(ExampleBuilder.totem(line).utf8))
    let run = FixRun(source, with: Linter(LintOptions()), allowingUnsafe: false)
    let text = String(decoding: run.bytes, as: UTF8.self)
    #expect(text.contains("  \(repaired)\n"), "\(text)")
  }

  /// Other faults are reported too, at their places in the original file.
  @Test func whatElseIsWrongIsToldToo() throws {
    let text = goodFile.replacing(" {\n", with: "\n{\n").replacing("nodeid: 3", with: "nodeid: 2")
    let document = configuration(text).document
    let found = RuleSet.standard.check(configuration(text)).filter {
      $0.rule != "brace-on-own-line"
    }
    #expect(found.map(\.rule) == ["duplicate-node-id"])
    let finding = try #require(found.first)
    #expect(document.position(of: finding.range.lowerBound).line == 27)
    #expect(document.text(finding.range) == "2" && finding.fixIts.isEmpty)
    #expect(finding.notes.map { document.position(of: $0.range.lowerBound).line } == [21])
  }

  @Test func lineEndsThatAreOnlyAnExampleStay() {
    let text = goodFile + "to be done { later\n"
    let rules = RuleSet.standard.check(configuration(text)).map(\.rule)
    #expect(rules.contains("text-after-opening-brace"))
  }
}

/// Files that are not finished configurations have one finding, and no repairs.
struct DraftTests {
  private func findings(_ text: String) -> [Diagnostic] {
    RuleSet.standard.check(configuration(text))
  }

  /// The good file with these lines of templates or merges, and with a repeated key.
  private func text(_ lines: [String]) -> String {
    ExampleBuilder.totem("token: 3000", "token: 5000").replacing(
      "nodelist {", with: lines.joined(separator: "\n") + "\nnodelist {")
  }

  @Test(arguments: [
    ["<% if @encrypt -%>", "<% end -%>"], ["{% if x %}", "{% endif %}"], ["{# jinja #}"],
    ["% for node in nodes:", "x: ${node.ip}", "% endfor"], ["x: {{ .Name }}"],
    ["{{- range $i, $n := .Nodes }}", "{{- end }}"], ["%{ for ip in addresses ~}", "%{ endfor ~}"],
    ["x: ${serial}\r"], ["x: #{node['ip']}"], ["<%= @section %> {", "x: 1", "}"],
  ]) func aTemplateIsToldOnce(_ lines: [String]) {
    let found = findings(text(lines))
    #expect(found.map(\.rule) == ["template"])
    #expect(found.map(\.message) == ["this is a template; lint the rendered file"])
    #expect(found.flatMap(\.fixIts).isEmpty)
  }

  /// corosync can read every line of this file, but refuses a value.
  @Test func aTemplateOfValuesIsToldToo() {
    let text = ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: <%= @address %>" }
    #expect(findings(text).map(\.rule) == ["template"])
    #expect(RuleSet.daemonOnly.check(configuration(text)).map(\.rule) == ["template"])
  }

  /// Placeholders that guides and scripts write instead of a value.
  @Test(arguments: ["{ip_node3}", "<IP of node 3>", "<<ip-node3>>", "@NODE3@", "%NODE3%", "$NODE3"])
  func aPlaceholderMakesATemplate(_ address: String) {
    let found = findings(ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: \(address)" })
    #expect(found.map(\.rule) == ["template"], "\(found.map(\.message))")
  }

  @Test(arguments: [
    ["<<<<<<< HEAD", "=======", ">>>>>>> main"], ["<<<<<<< HEAD\r", "=======\r", ">>>>>>> x\r"],
    ["<<<<<<< ours", "||||||| base", "=======", ">>>>>>> theirs"], ["======="],
    [">>>>>>> 1a2b3c4 (totem: slower {token})"], ["<<<<<<<", "x: {{ y }}", ">>>>>>>"],
  ]) func anUnfinishedMergeIsToldOnce(_ lines: [String]) {
    let found = findings(text(lines))
    #expect(found.map(\.rule) == ["unfinished-merge"])
    #expect(found.flatMap(\.fixIts).isEmpty)
  }

  @Test(arguments: [
    ["# {{ ansible_managed }}", "foo"], ["# <<<<<<< HEAD", "foo"], ["======== totem ========"],
    ["<<<<<<<<< x"], ["exec_check: /bin/sh -c \"test ${HOME}\""], ["{{ x"],
  ]) func otherLinesAreOnesThatCannotBeRead(_ lines: [String]) {
    let rules = Set(findings(text(lines)).map(\.rule))
    #expect(rules.isDisjoint(with: ["template", "unfinished-merge"]))
    #expect(rules.count > 1)
  }

  /// If a line can't be read, nobody knows which lines belong together.
  @Test(arguments: ["foo", "}", "logging {", "x {y"])
  func nothingIsRepairedInAFileWithSuchLines(line: String) {
    let text = ExampleBuilder.with {
      $0.totem += ["token: 3000", "token: 5000", "tokne: 5"]
      $0.nodes[2][2] = "ring0_addr: 10.0.0.03"
    }
    #expect(findings(text).flatMap(\.fixIts).count > 1)
    #expect(findings(text + line + "\n").flatMap(\.fixIts).isEmpty)
  }
}
