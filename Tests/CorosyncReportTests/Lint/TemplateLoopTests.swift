import CorosyncConf
import CorosyncReport
import Testing

/// Mistakes in loops, whitespace control and fallback values, and changes of templates.
struct TemplateLoopTests {
  /// Texts and their replacements.
  typealias Edits = [String: String]

  private static let jinja = """
    totem {
      version: 2
      crypto_cipher: aes256
      crypto_hash: sha256
      token: 3000
    }
    nodelist {
    {% for h in hosts %}
      node {
        name: {{ h.name }}
        nodeid: {{ loop.index }}
        ring0_addr: {{ h.ip }}
      }
    {% endfor %}
    }
    quorum {
      provider: corosync_votequorum
    }

    """

  private static let loopStart = "{% for h in hosts %}"

  private static func edited(_ edits: Edits) -> String {
    edits.reduce(jinja) { $0.replacing($1.key, with: $1.value) }
  }

  private static func inERB(_ text: String) -> String {
    let translations = [
      ("for h in hosts", "@hosts.each_with_index do |h, i|"), ("endfor", "end"), ("endif", "end"),
      ("loop.index0", "i"), ("loop.index", "i + 1"), ("set ", ""), ("{{", "<%="), ("}}", "%>"),
      ("{%", "<%"), ("%}", "-%>"),
    ]
    return translations.reduce(text) { $0.replacing($1.0, with: $1.1) }
      .replacing(/\| default\((.*?)\)/) { "|| \($0.1)" }
  }

  private func rules(_ text: String, named name: String = "a.j2", base: String? = nil) -> [String] {
    var options = LintOptions()
    options.release = Release(3, 1, 7)
    let source = LintSource(name: name, bytes: Array(text.utf8), base: base.map { Array($0.utf8) })
    let findings = Linter(options).lint(source).findings
    #expect(!findings.contains { $0.message.contains(/["']unknown/) }, "a sample is quoted")
    return findings.map(\.rule.rawValue)
  }

  private static let mistakes: [(Edits, String)] = [
    (["3000": "10"], "timer-too-low"),
    (["3000": "3000\n consensus: 3000"], "consensus-too-low"),
    (["  provider: corosync_votequorum\n": ""], "quorum-provider-missing"),
    (["votequorum": "votequorum\n last_man_standing: 1"], "last-man-standing"),
    (["{{ loop.index }}": "1"], "duplicate-node-id"),
    (["loop.index": "id"], "duplicate-node-id"),
    (["h.name": "other.h"], "duplicate-node-name"),
    (["h.ip": "all['h'].ip"], "duplicate-address"),
    (["ip }}": "ip }}\n{% if two %}\n ring1_addr: {{ ip }}\n{% endif %}"], "duplicate-address"),
    (["ip }}": "ip }}\n ring1_addr: {{ h.ip }}"], "address-on-two-links"),
    (["loop.index": "loop.index0"], "node-id-missing"),
    (["ip }}": "ip }}/24"], "address-invalid"),
    (["3000": "{{ t }}ms"], "value-out-of-range"),
    (["ip }}": "ip }}\n knet_link_priority: 20"], "misplaced-key"),
    (["ip }}": "ip }}\n ring0_addr: {{ h.b }}"], "duplicate-key"),
    (["ip }}": "ip }}\n quorum_votes: 0"], "votes-zero"),
    (["ring0_addr: {{ h.ip }}": ""], "node-list-missing"),
    (["ring0": "ring1"], "link-0-missing"),
    (
      ["\(loopStart)\n  node {": "node {\n\(loopStart)", "  }\n{% endfor %}": "{% endfor %}\n}"],
      "sections-grown-together"
    ),
    (
      [
        "nodelist {\n\(loopStart)": "\(loopStart)\nnodelist {",
        "{% endfor %}\n}": "}\n{% endfor %}",
      ],
      "node-list-repeated"
    ),
    (["  }\n": "{% if two %}\n ring1_addr: {{ h.b }}\n}\n{% endif %}\n"], "section-not-closed"),
    (["3000": "3000\n{% if a %}\ninterface {\n{% endif %}\n}"], "unexpected-closing-brace"),
    (["totem {": "{{ header }}\ntotem {", "3000": "3000\n consensus: 3000"], "consensus-too-low"),
    (["name }}": "name -}}"], "statements-on-one-line"),
    (["aes256": "{% if a %}aes256{% else %}aes128{% endif %}"], "statements-on-one-line"),
    (["}\n{% endfor %}": "}{% endfor %}\n"], "statements-on-one-line"),
    (["aes256": "{{ c | default('aes265') }}"], "unknown-word"),
    (["3000": "{{ t | default('3s') }}"], "value-out-of-range"),
    (["3000": "{{ t | default(10) }}"], "timer-too-low"),
  ]

  @Test(arguments: mistakes) func `a mistake has one finding`(edits: Edits, rule: String) {
    let text = Self.edited(edits)
    #expect(rules(text) == [rule])
    #expect(rules(Self.inERB(text), named: "a.erb") == [rule])
  }

  private static let correctForms: [Edits] = [
    [:],
    ["{% endfor %}\n}": "{% if h.last %}\n}\n{% endif %}\n{% endfor %}"],
    ["loop.index": "loop.index0 + 1"],
    ["{{ loop.index }}": "1{{ loop.index0 }}"],
    ["loop.index": "ids.pop()"],
    ["loop.index": "h.id | default(1)"],
    ["{{ h.ip }}": "{{ a }}", "  node {": "{% set a = h.ip %}\n node {"],
    ["loop.index": "n", "  node {": "{% set n = n + h.id %}\n node {"],
    ["loop.index": "n", "  node {": "{% set n = ids.pop() %}\n node {"],
    [
      "loop.index": "n",
      "  node {": "{% set n = 1 %}\n{% if h.a %}\n{% set n = 2 %}\n{% endif %}\n node {",
    ],
    ["loop.index": "n.id", "  node {": "{% set n.id = n.id + 1 %}\n node {"],
    ["nodeid: {{ loop.index }}": "{% if h.a %}\nnodeid: 1\n{% else %}\nnodeid: 2\n{% endif %}"],
    ["loop.index": "loop.index0", "  node {": "{% if h.a %}\nnode {", "  }": "}\n{% endif %}"],
    ["votequorum": "votequorum\n auto_tie_breaker: 1\n auto_tie_breaker_node: lowest"],
    ["votequorum": "votequorum\n auto_tie_breaker: 1\n auto_tie_breaker_node: 7"],
    ["votequorum": "votequorum\n two_node: 1"],
    ["votequorum": "votequorum\n expected_votes: 5"],
    ["3000": "{{ t | default(3) }}000"],
    ["3000": "{{ 1000 * (t | default(3)) }}"],
    ["3000": "{% if a %}3000{% else %}5000{% endif %}\n"],
    ["token: 3000": "{% if a %}token: 3000{% endif %}\n{% if b %}token: 5000{% endif %}\n"],
    ["ip }}": "ip }}\n rack: 7"],
  ]

  @Test(arguments: correctForms) func `nothing is said that depends on a value`(edits: Edits) {
    let text = Self.edited(edits)
    #expect(rules(text) == [])
    #expect(rules(Self.inERB(text), named: "a.erb") == [])
  }

  @Test(arguments: ["  node {", "{% endfor %}"])
  func `a counter starts anew in each iteration of Jinja`(before place: String) {
    let step = "{% set n = n + 1 %}\n\(place)"
    let text = "{% set n = 1 %}\n" + Self.edited(["loop.index": "n", place: step])
    let findings = Linter().lint(LintSource(name: "a.j2", bytes: Array(text.utf8))).findings
    #expect(findings.map(\.rule) == ["duplicate-node-id"])
    #expect(findings.first?.message.hasSuffix("count with loop.index") == true)
    #expect(rules(Self.inERB(text), named: "a.erb") == [])
  }

  @Test func `only trim_blocks removes the newline after a tag`() {
    let text = Self.edited(["3000": "3000 {# slow #}"])
    #expect(rules(text) == ["statements-on-one-line"])
    #expect(rules(text, named: "a.jinja") == [])
    #expect(rules("#jinja2: trim_blocks: False\n" + text) == [])
  }

  @Test func `nested loops don't multiply the text`() {
    let loops =
      String(repeating: "{% for a in b %}\n", count: 32) + "tokne: 1\n"
      + String(repeating: "{% endfor %}\n", count: 32)
    #expect(rules(Self.edited(["token: 3000": loops])) == ["unknown-key"])
  }

  private static let changes: [(String, String, [String])] = [
    ("10.0.0.9", "10.0.0.8", ["link-address-changed"]),
    ("nodeid: 9", "nodeid: 8", ["node-id-changed"]),
    ("loop.index", "loop.index + 10", ["node-id-changed"]),
    ("10.0.0.{{", "10.1.0.{{", ["link-address-changed"]),
    ("10.0.0.9", "{{ witness }}", ["change-not-judged"]),
    ("loop.index", "h.id", ["change-not-judged"]),
    ("h.name", "h.fqdn", ["change-not-judged"]),
    ("h.ip", "h.other", ["change-not-judged"]),
    ("in hosts", "in hosts | sort", Array(repeating: "change-not-judged", count: 3)),
    ("aes256", "{{ cipher }}", ["change-not-judged"]),
    ("votequorum", "votequorum\n expected_votes: 9", ["change-not-judged"]),
    ("name: w", "name: v", ["node-renamed"]),
    ("aes256", "aes128", ["crypto-changed"]),
    ("3000", "3000\n interface {\n linknumber: 0\n mcastport: 6000\n}", ["link-port-changed"]),
    ("{{ h.name }}", "{{h.name}}", []),
    ("3000", "{{ token }}", []),
    ("token: 3000", "{% if slow %}\ntoken: 9000\n{% else %}\ntoken: 3000\n{% endif %}", []),
    ("3000", "5000", []),
    (
      "ring0_addr: 10.0.0.9",
      "# corosync-edit: ignore link-address-changed rack\nring0_addr: 10.0.0.8", []
    ),
  ]

  @Test(arguments: [
    "{% else %}": "link-port-changed", "{% endif %}\n{% if b %}": "change-not-judged",
  ])
  func `a changed literal in a branch does not pass`(between: String, rule: String) {
    let ports = "{% if a %}\nmcastport: 6000\n\(between)\nmcastport: 7000\n{% endif %}"
    let base = Self.edited(["3000": "3000\ninterface {\nlinknumber: 0\n\(ports)\n}"])
    #expect(rules(base.replacing("6000", with: "6100"), base: base) == [rule])
  }

  private static let changesOfVariables: [(Edits, Edits)] = [
    (["3000": "3000\nkeyfile: {{ a }}"], ["{{ a }}": "{{ b }}"]),
    (["ring0": "ring{{ n }}"], ["{{ n }}": "{{ n + 1 }}"]),
    (["sha256": "{{ hash }}"], ["aes256": "none"]),
    ([:], ["ip }}": "ip }}\n{% if a %}\nring0_addr: {{ h.b }}\n{% endif %}"]),
    (
      ["3000": "3000\nip_version: ipv4\n{% if a %}\njoin: 60\n{% endif %}"],
      ["ip_version: ipv4\n{% if a %}": "{% if a %}\nip_version: ipv4"]
    ),
    (["3000\n}": "3000"], ["3000": "4000\n}"]),
  ]

  @Test(arguments: changesOfVariables)
  func `a change that needs rendering is named`(setup: Edits, change: Edits) {
    let base = Self.edited(setup)
    let text = change.reduce(base) { $0.replacing($1.key, with: $1.value) }
    #expect(Set(rules(text, base: base)) == ["change-not-judged"])
  }

  @Test func `a literal config_version has to be raised`() {
    let base = Self.edited(["version: 2": "version: 2\n config_version: 7"])
    #expect(
      rules(base.replacing("3000", with: "5000"), base: base) == ["config-version-not-raised"])
  }

  @Test(arguments: changes)
  func `a changed literal is judged`(old: String, new: String, expected: [String]) {
    let base = Self.edited([
      "{% endfor %}": "{% endfor %}\nnode {\nname: w\nnodeid: 9\nring0_addr: 10.0.0.9\n}",
      "{{ h.ip }}": "10.0.0.{{ h.ip }}",
    ])
    #expect(rules(base.replacing(old, with: new), base: base) == expected)
  }
}
