import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

struct TemplateTests {
  /// The findings about a template, each as its line and rule.
  private func found(_ text: String, named name: String = "corosync.conf.j2") -> [String] {
    var options = LintOptions()
    options.release = .debian12
    return Linter(options).lint(LintSource(name: name, bytes: Array(text.utf8))).findings
      .map { "\($0.span.start.line) \($0.rule)" }
  }

  /// A good file with a placeholder, and with more lines of `totem` from line 2 on.
  private func totem(_ lines: String) -> String {
    goodFile.replacing("example", with: "{{ a }}").replacing("totem {", with: "totem {\n\(lines)")
  }

  @Test(arguments: TemplateSample.all, ["corosync.conf.tpl", "-"])
  func `a correct template has no finding`(language: TemplateSample, name: String) {
    #expect(found(language.text, named: name) == [])
    #expect(found(language.text.replacing("\n", with: "\r\n"), named: name) == [])
  }

  @Test(arguments: TemplateSample.all) func `mistakes are found in each branch`(
    language: TemplateSample
  ) {
    let text = [
      ("sha256", "sha265"), ("token: 4000", "token: 4s"),
      ("  token: \(language.value)", "tokne: 1"),
      ("_addr", "_adr"), ("two_node: 1", "two_node: 1 # both"), ("nodeid:", "nodeid"),
    ].reduce(language.text) { $0.replacing($1.0, with: $1.1) }
    #expect(
      found(text) == [
        "6 unknown-word", "8 unknown-key", "10 value-out-of-range", "16 not-a-statement",
        "18 unknown-key", "25 inline-comment",
      ])
  }

  @Test(arguments: TemplateSample.all) func `a missing brace is found`(language: TemplateSample) {
    #expect(found(language.text.replacing("  }\n", with: "")).contains("15 section-not-closed"))
  }

  @Test(arguments: [
    "$NAME", "@NAME@", "@@NAME@@", "%NAME%", "%(name)s", "{name}", "<name>", "#{a}", "__NAME__",
    "$(id -u)",
  ])
  func `placeholders of scripts are values that are not known`(placeholder: String) {
    let text = goodFile.replacing("10.0.0.2", with: placeholder).replacing(
      "aes256", with: placeholder)
    #expect(found(text, named: "corosync.conf.in") == [])
    #expect(
      found(text.replacing("knet", with: "knte"), named: "corosync.conf.in") == [
        "5 transport-unknown"
      ])
  }

  @Test(arguments: [
    "<% if $t { -%>\n token: <%= $backend %>\n<% } -%>",
    "{% set x | indent(width=4) %}q{% endset %}\n token: {{ x }}",
  ]) func `words inside of a tag are not taken for its kind`(lines: String) {
    #expect(found(goodFile.replacing("totem {", with: "totem {\n\(lines)"), named: "a.tpl") == [])
  }

  @Test func `a tag that is not closed does not end with a later one`() {
    let lines = "totem {\n token: <%= @t >\n tokne: 1\n join: <%= @j %>"
    #expect(found(goodFile.replacing("totem {", with: lines), named: "a.erb").first?.first == "2")
  }

  @Test func `the sample for a placeholder is never quoted`() {
    #expect(found(totem(" token = {{ t }}")).count == 1)
  }

  @Test func `a format string of Python has double braces`() {
    let text = goodFile.replacing("{", with: "{{").replacing("}", with: "}}").replacing(
      "example", with: "{name}")
    #expect(found(text) == [])
  }

  @Test func `a placeholder for a person is a mistake in a file`() {
    #expect(
      found(goodFile.replacing("10.0.0.2", with: "<address>"), named: "corosync.conf") == [
        "18 template"
      ])
  }

  @Test func `the file of this machine must not be a template`() {
    let machine = RuleOptions.Machine(hostName: "uno", addresses: []) { _ in nil }
    #expect(rules(totem("")) { $0.rules.machine = machine } == ["template"])
  }

  @Test(arguments: [
    "{% if a %}\ntoken: 4000\n{% endif %}\n{% if not a %}\ntoken: 5000\n{% endif %}",
    "secauth: {% if a %}on{% endif %}{% if not a %}off{% endif %}\n",
    "token: {% if a -%}\n 4000\n{%- else -%}\n 5000\n{%- endif %}",
    "token: {% if a %}\n4000\n{% else %}\n5000\n{% endif %}",
    "{% for k, v in more %}\n{{ k }}: {{ v }}\n{% endfor %}\n{{ more }}\n{% include 'a' %}",
    "{{ section }} {\nanything: 1\n}",
    "{% if a %}\ninterface {\n{% endif %}\n{% if not a %}\ninterface {\n{% endif %}\nmcastport: 5405\n}",
    "{% macro node(a) %}\nnodeid: 1\n{% endmacro %}\n{% set b %}\nc\n{% endset %}",
    "{% if old %}\nrrp_mode: passive\n{% endif %}",
    "token: {{ a }}\nconsensus: 100",
    "# corosync-edit: ignore unknown-key for our tool\ntokne: {{ a }}",
    "# {{ \(String(repeating: "a", count: 600)) }}",
  ]) func `nothing is said that depends on a variable`(lines: String) {
    #expect(found(totem(lines)) == [])
  }

  @Test(arguments: [
    ("token: 4000\ntoken: 5000", "2 duplicate-key"),
    (
      "{% if a %}\nlink_mode: pasive\n{% endif %}\n{% if b %}\nlink_mode: active\n{% endif %}",
      "3 link-mode-unknown"
    ),
    ("link_mode: {% if a %}active{% else %}pasive{% endif %}\n", "2 link-mode-unknown"),
    ("token: \"{{ a }}\"", "2 quoted-value"), ("token: {{ a }} # slow", "2 inline-comment"),
    ("two_node: {{ a }}", "2 misplaced-key"), ("rrp_mode: passive", "2 retired-key"),
    ("consensus: 100", "2 consensus-too-low"),
    ("token: {{ a }", "2 template"), ("token: { a }}", "2 template"), ("{% if a %}", "2 template"),
    ("{% endif %}", "2 template"), ("{% for a in b %}\n{% endif %}", "3 template"),
  ]) func `what is certain is said`(lines: String, finding: String) {
    #expect(found(totem(lines)) == [finding])
  }

  @Test func `a rule about several keys applies only if all are fixed`() {
    #expect(found(totem("").replacing("knet", with: "udpu")) == ["7 crypto-without-knet"])
    #expect(found(totem("").replacing("knet", with: "{{ a }}")) == [])
  }

  @Test func `a value is judged for any transport`() {
    #expect(
      found(totem("clear_node_high_bit: yse").replacing("knet", with: "{{ a }}")) == [
        "2 value-ignored"
      ])
  }

  @Test func `many conditions need two variants, and deep ones are refused`() {
    let condition = "{% if a %}\n# a\n{% else %}\n# b\n{% endif %}\n"
    #expect(
      found(totem(String(repeating: condition, count: 500) + "tokne: 1")) == ["2502 unknown-key"])
    let nested = { (depth: Int) in
      totem(
        String(repeating: "{% if a %}", count: depth) + "tokne: 1"
          + String(repeating: "{% endif %}", count: depth) + "\n")
    }
    #expect(found(nested(32)) == ["2 unknown-key"])
    #expect(found(nested(33)) == ["2 template"])
    #expect(
      found(totem("{% if a %}" + String(repeating: "{% elif b %}", count: 32) + "{% endif %}")) == [
        "2 template"
      ])
  }

  @Test func `no message has a secret`() {
    let template = totem("key: {{ a }}\n  c2VjcmV0c2VjcmV0\nkey: c2VjcmV0c2VjcmV0{{ a }} {")
    let findings = report(template).findings
    #expect(!findings.isEmpty)
    let text = findings.map { $0.message + $0.excerpt.text }.joined()
    #expect(!text.contains("c2VjcmV0"))
  }

  @Test func `an editor gets the same findings, and no repairs`() throws {
    var editor = try EditorSession()
    try editor.open(TemplateSample.jinja.text.replacing("token: 4000", with: "tokne: 4000"))
    let findings = try editor.notices().flatMap(\.diagnostics)
    #expect(findings.map(\.code) == ["unknown-key"])
    #expect(findings.map(\.range) == [EditorSession.Range(9, 2..<7)])
    #expect(try editor.fixes(line: 9).isEmpty)
  }

  // MARK: Properties

  @Test func `a correct file stays correct with placeholders and conditions`() {
    let seed = SplitMix64.seed(default: 35)
    var random = SplitMix64(seed: seed)
    for _ in 0..<TestRun.rounds(100) {
      let language = random.pick(TemplateSample.all)
      let text = goodFile.split(separator: "\n").enumerated().map { number, line in
        guard let colon = line.firstIndex(of: ":") else { return String(line) }
        let value = language.value.replacing("a", with: "a\(number)", maxReplacements: 1)
        let pair = random.chance(40) ? "\(line[...colon]) \(value)" : String(line)
        return random.chance(20)
          ? "\(language.condition.open)\n\(pair)\n\(language.condition.close)" : pair
      }.joined(separator: "\n")
      #expect(found(text) == [], "seed \(seed):\n\(text)")
    }
  }

  @Test func `any bytes give findings within the file, and no repair`() {
    let seed = SplitMix64.seed(default: 35)
    var random = SplitMix64(seed: seed)
    let marks =
      "{{ }} {% %} {# #} <% %> <%= ${ %{ - ~ \\ ' \" : { } # $ @ % < \0 \r \n raw end else".split(
        separator: " ")
    for _ in 0..<TestRun.rounds(300) {
      let base = Array(random.pick(TemplateSample.all).text.utf8)
      var bytes = base
      for _ in 0..<random.number(1...4) {
        let start = random.number(0...bytes.count)
        let end = min(bytes.count, start + random.pick([0, 0, 1, 5, 1000]))
        bytes.replaceSubrange(
          start..<end,
          with: random.chance(80) ? Array(random.pick(marks).utf8) : [UInt8(random.number(0...255))]
        )
      }
      let report = Linter().lint(LintSource(name: "corosync.conf.j2", bytes: bytes, base: base))
      let lines = bytes.count { $0 == 10 } + 1
      #expect(report.findings.allSatisfy { $0.span.end.line <= lines }, "seed \(seed)")
      #expect(!report.isTemplate || report.findings.allSatisfy(\.fixes.isEmpty), "seed \(seed)")
    }
  }

  @Test(arguments: [
    ("", true), ("{{ nodelist }}", false), ("{% include 'nodes.j2' %}", false),
    ("{% if a %}\nnodelist {\nnode {\nring0_addr: {{ b }}\n}\n}\n{% endif %}", false),
    ("nodelist {\n{{ nodes }}\n}", false),
  ])
  func `a nodelist is missing if no rendering can have one`(rest: String, isMissing: Bool) {
    let text = "totem {\nversion: 2\ninterface {\nbindnetaddr: {{ network }}\n}\n}\n\(rest)\n"
    #expect(found(text).contains { $0.hasSuffix("node-list-missing") } == isMissing)
  }
}
