import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

struct TeamSettingsTests {
  private func messages(_ requirement: String, _ text: String = goodFile) throws -> [String] {
    let settings = try LintSettings(parsing: Array("require: \(requirement)".utf8))
    return report(text) { $0.apply(settings) }.findings.map {
      "\($0.span.start.line): \($0.message)"
    }
  }

  @Test(arguments: [
    "totem.token >= 3650", "totem.token>3649", "totem.token < 4000", "totem.transport = knet",
    "totem.crypto_cipher in aes192, aes256", "totem.cluster_name != \"test\"", "links == 1",
    "nodes >= 3", "totem.interface.mcastport == 5405", "nodelist.node.name",
    "quorum.expected_votes <= 3", "logging.debug == off", "nodelist.node.quorum_votes == 1",
  ]) func `a requirement is met by the value in effect`(requirement: String) throws {
    #expect(try messages(requirement) == [])
  }

  @Test(arguments: [
    ("logging.to_syslog != on", "logging {\n  to_syslog: yes\n}\n", false),
    ("logging.to_syslog == no", "logging {\n  to_syslog: off\n}\n", true),
    ("logging.to_syslog == on", "logging {\n  to_syslog: no\n}\n", false),
    ("logging.syslog_priority == info", "logging {\n  syslog_priority: INFO\n}\n", true),
    // corosync reads any other word than "on" as "off" here.
    ("totem.secauth == on", "totem {\n  secauth: yes\n}\n", false),
  ]) func `words are compared as corosync reads them`(
    requirement: String, section: String, isMet: Bool
  ) throws {
    let found = try messages(requirement, goodFile + section)
    #expect(found.contains { $0.contains("the settings require") } != isMet)
  }

  @Test(arguments: [
    ("totem.token >= 5000", "1: totem.token is 3650 in effect, but the settings require >= 5000"),
    (
      "links >= 2 # two switches",
      "9: the cluster has 1 link, but the settings require >= 2: two switches"
    ),
    ("nodelist.node.name != dos", "16: nodelist.node.name is dos, but the settings require != dos"),
    ("quorum.device.model", "26: quorum.device.model is not set, but the settings require it"),
    (
      "totem.interface.mcastport > 6000",
      "1: totem.interface.mcastport of link 0 is 5405 in effect, but the settings require > 6000"
    ),
  ]) func `a requirement that is not met is a finding`(requirement: String, message: String) throws
  {
    #expect(try messages(requirement) == [message])
  }

  @Test func `a requirement can be suppressed`() throws {
    let text = goodFile.replacing(
      "nodelist {", with: "# corosync-edit: ignore requirement-not-met lab\nnodelist {")
    #expect(try messages("links >= 2", text) == [])
  }

  @Test func `a template is judged where the value is certain`() throws {
    let text = goodFile.replacing("sha256", with: "{{ a }}").replacing("10.0.0.1", with: "{{ b }}")
    #expect(try messages("totem.crypto_hash == sha512", text) == [])
    #expect(try messages("totem.token >= 5000", text).count == 1)
    #expect(
      try messages("totem.token >= 5000", text.replacing("version: 2", with: "version: 2\n{{ c }}"))
        == [])
  }

  @Test(arguments: [
    ("totem.tokne > 1", "did you mean \"totem.token\"?"),
    ("token > 1", "did you mean \"totem.token\"?"),
    ("totem.token >= soon", "not an integer"), ("totem.token => 5", "not a valid requirement"),
    ("links", "not a valid requirement"), ("two links", "links >= 2"),
    ("totem.key == abc", "is a secret"),
    ("totem.crypto_cipher == aes265", "which accepts"), ("#", "there is no key"),
  ]) func `a wrong requirement is refused`(requirement: String, message: String) {
    let error = #expect(throws: LintSettingsError.self) { try messages(requirement) }
    #expect(error?.description.contains(message) == true)
  }
}
