import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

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
    ("totem.token >= 5000", "1: totem.token is 3650 in effect, and the settings require >= 5000"),
    (
      "links >= 2 # two switches",
      "9: the cluster has 1 link, and the settings require >= 2: two switches"
    ),
    ("nodelist.node.name != dos", "16: nodelist.node.name is dos, and the settings require != dos"),
    ("quorum.device.model", "26: quorum.device.model is not set, and the settings require it"),
    (
      "totem.interface.mcastport > 6000",
      "1: totem.interface.mcastport of link 0 is 5405 in effect, and the settings require > 6000"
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
    ("totem.token >= 5s", "no whole number"), ("totem.token => 5", "no requirement"),
    ("links", "no requirement"), ("two links", "links >= 2"), ("totem.key == abc", "is a secret"),
    ("totem.crypto_cipher == aes265", "which takes"), ("#", "there is no key"),
  ]) func `a wrong requirement is refused`(requirement: String, message: String) {
    let error = #expect(throws: LintSettingsError.self) { try messages(requirement) }
    #expect(error?.description.contains(message) == true)
  }

  @Test func `excluded files are not checked, even if they are named`() throws {
    let bench = try LintBench()
    try bench.write(".corosync-edit", "\u{FEFF}exclude: [\"old\", tests/*/bad.corosync.conf] # a\n")
    try bench.write("a/old/.corosync-edit", "for: pcs\n")
    let names = ["a/old/b/corosync.conf", "tests/c/bad.corosync.conf"]
    for name in names { try bench.write(name, LintBench.faulty) }
    for paths in [["."], names] {
      let result = try bench.run(["lint"] + paths)
      #expect(result.status == 0 && result.errors.contains("the settings exclude 2 paths"))
    }
    try bench.write("a/corosync.conf", LintBench.faulty)
    #expect(try bench.lint(".").errors.contains("1 error, 0 warnings in 1 of 1 file"))
  }

  @Test func `warnings can be shown without failing`() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile.replacing("sha256", with: "sha1"))
    try bench.write(".corosync-edit", "fail-on: error # for now\n")
    let result = try bench.lint(".")
    #expect(result.status == 0 && result.output.contains("[hash-weak]"))
    #expect(try bench.lint("--fail-on", "warning", ".").status == 1)
    try bench.write("corosync.conf", LintBench.faulty)
    #expect(try bench.lint(".").status == 1)
  }

  @Test(arguments: [".corosync-edit.yml", ".corosync_edit", ".corosync-editrc"])
  func `a settings file with a near name is an error`(name: String) throws {
    let bench = try LintBench()
    try bench.write("a/corosync.conf", goodFile)
    try bench.write(name, "require: links >= 2\n")
    let result = try bench.lint("a")
    #expect(result.status == 2 && result.errors.contains("\(name)\" is not read"))
  }

  @Test func `a missing baseline is not written in CI`() throws {
    let bench = try LintBench()
    let file = try bench.write("corosync.conf", LintBench.faulty)
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let lint = [
      "env", "CI=true", program, "lint", "--baseline", bench.folder[".corosync-edit.txt"], file,
    ]
    let result = try CommandProcess.run(lint)
    #expect(result.status == 2 && result.errors.contains("--update-baseline"))
    #expect(try bench.folder.names() == ["corosync.conf"])
    #expect(try CommandProcess.run(lint + ["--update-baseline"]).status == 0)
    #expect(try CommandProcess.run(lint).status == 0)
  }
}
