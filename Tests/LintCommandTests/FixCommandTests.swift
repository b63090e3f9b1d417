import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncReport
@testable import LintTestSupport

/// `lint --fix` on files and on standard input.
struct FixCommandTests {
  @Test func safeRepairsAreWrittenAndASecondRunChangesNothing() throws {
    let bench = try LintBench()
    let path = try bench.write("corosync.conf", LintBench.repairable)
    let before = try CommandFile.identity(of: path)
    let result = try bench.lint("--fix", ".")
    #expect(result.status == 0 && result.output.isEmpty)
    #expect(result.errors.contains("1 repair made in 1 file"))
    #expect(try bench.text("corosync.conf") == goodFile)
    let after = try CommandFile.identity(of: path)
    #expect(after.inode != before.inode)
    #expect(try bench.lint("--fix", ".").status == 0)
    #expect(try CommandFile.identity(of: path) == after)
    #expect(try bench.folder.names() == ["corosync.conf"])
  }

  @Test func modeAndOtherFindingsStay() throws {
    let bench = try LintBench()
    try bench.folder.write(
      "corosync.conf", LintBench.repairable.replacing("nodeid: 2", with: "nodeid: 1"), mode: 0o600)
    let result = try bench.lint("--fix", ".")
    #expect(result.status == 1)
    #expect(result.output.contains("corosync.conf:17:13: error: "))
    let mode = try CommandProcess.run(["stat", "-c", "%a", bench.folder["corosync.conf"]])
    #expect(mode.output == "600\n")
  }

  @Test func theDifferenceIsShownAndNothingWritten() throws {
    let bench = try LintBench()
    let path = try bench.write("corosync.conf", LintBench.repairable)
    let before = try CommandFile.identity(of: path)
    for arguments in [["--diff"], ["--fix", "--diff"]] {
      let result = try bench.run(["lint", "--corosync", "3.1.7"] + arguments + ["."])
      #expect(result.status == 1)
      #expect(
        result.lines.prefix(4) == [
          "--- corosync.conf", "+++ corosync.conf (repaired)", "@@ -1,4 +1,3 @@",
          "-# corosync-edit: ignore duplicate-node-id was 2",
        ])
      #expect(try CommandFile.identity(of: path) == before)
    }
  }

  @Test func theDifferenceIsOneThatPatchTakes() throws {
    let bench = try LintBench()
    let text = LintBench.repairable + "\n# corosync-edit: ignore totem-version x\n# end\n"
    try bench.write("corosync.conf", text)
    let difference = try bench.lint("--diff", "-q", ".")
    try bench.folder.write("change.diff", difference.outputBytes)
    let check = try CommandProcess.run(
      ["git", "-C", bench.folder.path, "apply", "-p0", "--recount", "change.diff"])
    #expect(check.status == 0, "\(check)")
    #expect(try bench.text("corosync.conf") == goodFile + "\n# end\n")
  }

  @Test func theStandardInputIsRepairedToTheStandardOutput() throws {
    let bench = try LintBench()
    let result = try bench.lint("--fix", "-", input: LintBench.repairable)
    #expect(result.status == 0 && result.output == goodFile)
    let faulty = try bench.lint("--fix", "-", input: LintBench.faulty)
    #expect(faulty.status == 1 && faulty.output == LintBench.faulty)
    #expect(faulty.errors.contains("-:17:13: error: "))
  }

  @Test func aFileWithOtherNamesIsNotReplaced() throws {
    let bench = try LintBench()
    let path = try bench.write("corosync.conf", LintBench.repairable)
    #expect(Repository.succeeds("ln", path, bench.folder["other"]))
    let result = try bench.lint("--fix", ".")
    #expect(result.status == 2 && result.errors.contains("has 2 hard links"))
    #expect(try bench.text("corosync.conf") == LintBench.repairable)
  }

  @Test func aLinkIsFollowedToTheFile() throws {
    let bench = try LintBench()
    let path = try bench.write("real", LintBench.repairable)
    #expect(Repository.succeeds("ln", "-s", path, bench.folder["corosync.conf"]))
    #expect(try bench.lint("--fix", ".").status == 0)
    #expect(try bench.text("real") == goodFile)
    #expect(Repository.succeeds("test", "-L", bench.folder["corosync.conf"]))
  }

  @Test func whatIsIgnoredIsNotRepaired() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", LintBench.repairable)
    #expect(try bench.lint("--fix", "--ignore", "unused-suppression", ".").status == 0)
    #expect(try bench.text("corosync.conf") == LintBench.repairable)
  }

  @Test func whatWasRepairedIsTold() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile.replacing("10.0.0.2", with: "10.0.0.02"))
    let result = try bench.lint("--fix", ".")
    #expect(try bench.text("corosync.conf") == goodFile)
    #expect(
      result.errors.contains(
        "corosync.conf:18: repaired (change it to \"10.0.0.2\"): \"10.0.0.02\" is read as 10.0.0.2")
    )
  }

  @Test func templatesInFoldersAreFound() throws {
    let bench = try LintBench()
    for name in [
      "corosync.conf.j2", "a/db.corosync.conf.erb", "b/corosync.conf.tftpl", "c/corosync.j2",
      "d/corosync.conf.template", "e/corosync.conf.in",
    ] {
      try bench.write(name, goodFile.replacing("cluster_name: example", with: "name: {{ name }}"))
    }
    for name in ["other.conf.j2", "corosync.conf.orig"] { try bench.write(name, "x") }
    let result = try bench.lint(".")
    #expect(result.status == 1)
    #expect(
      result.errors.contains(
        "0 errors, 6 warnings in 6 of 6 files; only the literal text of 6 templates"))
  }
}
