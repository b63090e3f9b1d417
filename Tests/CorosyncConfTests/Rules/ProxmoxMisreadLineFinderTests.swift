import CorosyncConf
import Testing

/// The verdicts are those of Proxmox's own parser on the same texts.
struct ProxmoxMisreadLineFinderTests {
  private func findings(_ text: String) -> [Diagnostic] {
    RuleSet.standard.only(["read-differently"]).check(
      Configuration(Document(text)), options: RuleOptions(profile: .proxmox))
  }

  @Test(arguments: [
    ("quorum {\nauto_tie_breaker_node: 1 2\n}\n", "a value of several words; use a single word"),
    ("heuristics {\nexec_up: /bin/test -e /a\n}\n", "put the command in a script"),
    ("totem {\ncluster_name: a b # c\n}\n", "a value of several words"),
    ("totem {\ncluster_name: a\u{0C}b\n}\n", "a value of several words"),
    ("totem {\ncluster_name:\n}\n", "a key without a value"),
    ("totem {\ncluster_name: #1\n}\n", "a key without a value"),
    ("totem {\ntoken:5000\n}\n", "a colon without a space after it"),
    ("totem {\ntoken : 5000\n}\n", "a space before the colon"),
    ("totem{\n}\n", "a \"{\" without a space before it"),
    ("totem: {\n}\n", "a colon before \"{\""),
    ("my notes {\n}\n", "a name with a space"),
    ("totem {\n}\n\0\n", "an invisible character"),
    ("uidgid {\n}\nuidgid {\n}\n", "a second section of this name"),
    ("totem {\ninterface {\nmember {\n}\nmember {\n}\n}\n}\n", "a second section of this name"),
    ("nodelist.node {\n}\nnodelist.node {\n}\n", "a second section of this name"),
    ("totem {\ninterface: eth0\n}\n", "a key with the name of a section"),
    ("quorum {\ndevice: net\ndevice {\n}\n}\n", "a key with the name of a section"),
  ])
  func textThatItCannotReadIsAnError(text: String, words: String) {
    let errors = findings(text).filter { $0.severity == .error }
    #expect(errors.count == 1 && errors[0].message.contains(words), "\(errors)")
  }

  @Test(arguments: [
    "totem {\ncluster_name: a#b\n}\n", "totem {\ncluster_name: a # b c\n}\n",
    "quorum.device {\n}\n", "uidgid {\nuid: 1\nuid: 2\n}\n",
  ])
  func textThatItMisreadsIsAWarning(text: String) {
    #expect(findings(text).map(\.severity) == [.warning])
  }

  @Test(arguments: [
    "# a { b\r\ntotem\t{\r\ntoken:\t1\r\ntoken: 2\r\n}\r\n", "totem {\ncluster_name: }\n}\n",
    "other {\nnode {\n}\nnode {\n}\n}\n", "a {\nb {\n}\n}\nc {\nb {\n}\n}\n",
  ])
  func otherTextIsRead(text: String) { #expect(findings(text).isEmpty) }

  @Test func aLineThatCorosyncRefusesIsLeftToOtherRules() {
    #expect(findings("totem {\ntoken: 5000 ms\n}\n").isEmpty)
  }
}
