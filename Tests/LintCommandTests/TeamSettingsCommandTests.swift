import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

/// `lint` with a team's settings files.
struct TeamSettingsCommandTests {
  @Test func `excluded files are not checked, even if they are named`() throws {
    let bench = try LintBench()
    try bench.write(".corosync-edit", "\u{FEFF}exclude: [\"old\", tests/*/bad.corosync.conf] # a\n")
    try bench.write("a/old/.corosync-edit", "for: pcs\n")
    let names = ["a/old/b/corosync.conf", "tests/c/bad.corosync.conf"]
    for name in names { try bench.write(name, LintBench.faulty) }
    for (paths, status) in [(["."], Int32(2)), (names, 0)] {
      let result = try bench.run(["lint"] + paths)
      #expect(result.status == status && result.errors.contains("the settings exclude 2 paths"))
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
    #expect(result.status == 2 && result.errors.contains("\(name)\" is ignored"))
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
