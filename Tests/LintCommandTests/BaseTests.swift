import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

struct BaseTests {
  private static let rule = "config-version-not-raised"
  private static let raised = goodFile.replacing("config_version: 1", with: "config_version: 2")

  private func changed(_ text: String) -> String { text + "logging {\n  debug: on\n}\n" }

  @Test func aChangeNeedsAHigherVersionThanTheFile() throws {
    let bench = try LintBench()
    try bench.write("old", goodFile)
    try bench.write("corosync.conf", changed(goodFile))
    #expect(try bench.lint("corosync.conf").status == 0)
    let result = try bench.lint("--base", "old", "corosync.conf")
    #expect(result.status == 1 && result.output.contains("[\(Self.rule)]"))
    try bench.write("corosync.conf", changed(Self.raised))
    #expect(try bench.lint("--base", "old", "corosync.conf").status == 0)
    try bench.write("corosync.conf", goodFile)
    #expect(try bench.lint("--base", "old", "corosync.conf").status == 0)
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func aChangeNeedsAHigherVersionThanTheRevision() throws {
    let bench = try LintBench()
    try bench.git("init", "-q")
    try bench.write("a/corosync.conf", goodFile)
    try bench.write("b/corosync.conf", goodFile)
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    try bench.write("a/corosync.conf", changed(goodFile))
    try bench.write("b/corosync.conf", changed(Self.raised))
    try bench.write("new/corosync.conf", goodFile)
    let result = try bench.lint("--base", "HEAD", "--format", "json", "--select", Self.rule, ".")
    #expect(result.status == 1)
    #expect(try decode([FindingDocument].self, result).map(\.file) == ["a/corosync.conf"])
    let outside = try bench.run(
      ["lint", "--base", "HEAD", "--select", Self.rule, "\(bench.folder.path)/a"])
    #expect(outside.status == 1)
  }

  /// For a symbolic link git stores only the path to which it leads.
  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func aLinkIsComparedWithTheFileThatItLeadsTo() throws {
    let bench = try LintBench()
    try bench.git("init", "-q")
    try bench.write("real", goodFile)
    #expect(Repository.succeeds("ln", "-s", "real", bench.folder["corosync.conf"]))
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    try bench.write("real", changed(goodFile))
    let result = try bench.lint("--base", "HEAD", ".")
    #expect(result.status == 1 && result.output.contains("[\(Self.rule)]"))
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func anUnknownRevisionIsAnErrorAndNoNewFile() throws {
    let bench = try LintBench()
    try bench.git("init", "-q")
    try bench.write("corosync.conf", goodFile)
    try bench.write("other/corosync.conf", goodFile)
    let result = try bench.lint("--base", "nowhere", ".")
    #expect(result.errors.ranges(of: "error:").count == 1 && result.errors.contains("fetch"))
    #expect(result.status == 2 && result.errors.contains("cannot read \"nowhere\""))
  }

  /// For example in a hook that checks the first commit.
  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func beforeTheFirstCommitEveryFileIsNew() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", goodFile)
    #expect(try bench.lint("--base", "HEAD", ".").status == 2)
    try bench.git("init", "-q")
    let result = try bench.lint("--base", "HEAD", ".")
    #expect(result.status == 0, "\(result)")
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func `git does not run for each file, and files that it lacks are counted`() throws {
    let bench = try LintBench()
    try bench.git("init", "-q")
    for number in 1...20 { try bench.write("\(number).corosync.conf", goodFile + "# \(number)\n") }
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    try bench.write("out/corosync.conf", goodFile)
    let result = try CommandProcess.run([
      "env", "GIT_TRACE=\(bench.folder["trace"])",
      try CommandProcess.path(ofProduct: "corosync-edit"),
      "lint", "--base", "main", bench.folder.path,
    ])
    #expect(result.errors.contains("; 1 file has no version in the base"), "\(result)")
    #expect(try bench.text("trace").ranges(of: "cat-file").count == 1)
  }

  @Test func aFileAsBaseIsForOneFile() throws {
    let bench = try LintBench()
    for name in ["old", "a.corosync.conf", "b.corosync.conf"] {
      try bench.write(name, goodFile)
    }
    #expect(try bench.lint("--base", "old", ".").status == 64)
    #expect(try bench.lint("--base", "--output=x", ".").status == 64)
  }
}

struct CrossFileTests {
  /// Another cluster, with its own name and addresses.
  private static let other = goodFile.replacing("example", with: "other")
    .replacing("10.0.0.", with: "10.3.0.")

  private func found(_ bench: LintBench, _ arguments: String...) throws -> [String] {
    let result = try bench.run(
      ["lint", "--corosync", "3.1.7", "--format", "json"] + arguments + ["."])
    return try decode([FindingDocument].self, result).map { "\($0.file): \($0.rule)" }
  }

  @Test func copiesOfOneClusterAndOtherClustersAreFine() throws {
    let bench = try LintBench()
    try bench.write("a/uno/corosync.conf", goodFile)
    try bench.write("a/dos/corosync.conf", goodFile)
    try bench.write("b/corosync.conf", Self.other)
    #expect(try found(bench).isEmpty)
  }

  @Test func twoClustersWithOneNameAreFound() throws {
    let bench = try LintBench()
    try bench.write("a/corosync.conf", goodFile)
    try bench.write("b/corosync.conf", Self.other.replacing("other", with: "example"))
    let result = try bench.lint("--format", "json", ".")
    let finding = try #require(try decode([FindingDocument].self, result).first)
    #expect(finding.rule == "cluster-name-shared" && finding.file == "b/corosync.conf")
    #expect(finding.line == 4 && finding.daemon == nil)
    #expect(finding.notes.map(\.file) == ["a/corosync.conf"])
    #expect(finding.notes.map(\.line) == [4])
  }

  @Test func anAddressOfTwoClustersIsFound() throws {
    let bench = try LintBench()
    try bench.write("a/corosync.conf", goodFile)
    try bench.write("b/corosync.conf", Self.other.replacing("10.3.0.2", with: "10.0.0.2"))
    #expect(try found(bench) == ["b/corosync.conf: address-shared"])
    #expect(try found(bench, "--ignore", "address-shared").isEmpty)
    #expect(try found(bench, "--daemon-only").isEmpty)
  }

  @Test func aCommentSuppressesAFindingBetweenFiles() throws {
    let bench = try LintBench()
    try bench.write("a/corosync.conf", goodFile)
    let text = Self.other.replacing(
      "    ring0_addr: 10.3.0.2",
      with: "    # corosync-edit: ignore address-shared same machine\n    ring0_addr: 10.0.0.2")
    try bench.write("b/corosync.conf", text)
    #expect(try found(bench).isEmpty)
  }

  @Test func theBaselineKnowsFindingsBetweenFiles() throws {
    let bench = try LintBench()
    try bench.write("a/corosync.conf", goodFile)
    try bench.write("b/corosync.conf", Self.other.replacing("10.3.0.2", with: "10.0.0.2"))
    #expect(try bench.lint("--baseline", "known.txt", ".").status == 0)
    #expect(try found(bench, "--baseline", "known.txt").isEmpty)
  }

  @Test func onlyFilesWithSomethingInCommonAreReadAgain() {
    let shared = Self.other.replacing("10.3.0.2", with: "10.0.0.2").replacing(
      "other", with: "third")
    let texts = [goodFile, Self.other, goodFile, shared]
    let reports = texts.map { report($0) }
    #expect(CrossFileCheck(reports).candidates == [0, 1, 3])
  }
}
