import TestSupport
import Testing

@testable import LintTestSupport

/// Base versions that are stored in another form, or differ only in comments.
struct BaseContentTests {
  private static let old = goodFile.replacing("config_version: 1", with: "config_version: 7")
  private static let moved = goodFile.replacing("10.0.0.2", with: "10.30.0.2")

  /// A repository whose file is stored with a filter.
  private func repository(file: String, clean: String, smudge: String) throws -> LintBench {
    let bench = try LintBench()
    try bench.git("init", "-q")
    try bench.git("config", "filter.x.clean", clean)
    try bench.git("config", "filter.x.smudge", smudge)
    try bench.write(".gitattributes", "corosync.conf filter=x\n")
    try bench.write(file, Self.old)
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    return bench
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"), arguments: ["a b", "moved"])
  func `the base is read through the filter of the repository`(directory: String) throws {
    let bench = try repository(file: "a b/corosync.conf", clean: "gzip -n", smudge: "gunzip")
    try bench.git("rm", "-q", "a b/corosync.conf")
    try bench.write("\(directory)/corosync.conf", Self.moved)
    let result = try bench.lint("--base", "HEAD", ".")
    #expect(result.status == 1 && result.output.contains("[link-address-changed]"), "\(result)")
    #expect(result.output.contains("[config-version-not-raised]"))
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func `a filter applies in a directory whose name is not UTF-8`() throws {
    let bench = try repository(file: "corosync.conf", clean: "gzip -n", smudge: "gunzip")
    func shell(_ script: String) -> Bool {
      Repository.succeeds(
        "sh", "-ec", "cd \(bench.folder.path); d=$(printf 'z\\374rich'); \(script)")
    }
    #expect(shell("mkdir $d; mv corosync.conf $d; echo \"$d/** filter=x\" >.gitattributes"))
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    try bench.write("new", Self.moved)
    #expect(shell("mv new $d/corosync.conf"))
    let result = try bench.lint("--base", "HEAD", ".")
    #expect(result.status == 1 && result.output.contains("[link-address-changed]"), "\(result)")
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func `a base that stays encrypted is an error`() throws {
    let bench = try repository(file: "corosync.conf", clean: "gzip -n", smudge: "cat")
    try bench.write("corosync.conf", Self.moved)
    let result = try bench.lint("--base", "HEAD", ".")
    #expect(result.status == 2 && result.errors.contains("is not text"), "\(result)")
  }

  /// git takes any directory with these three entries for a repository.
  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func `tracked files can't define a filter`() throws {
    let bench = try LintBench()
    try bench.git("init", "-q", "sub")
    try bench.write("sub/corosync.conf", Self.old)
    try bench.write("sub/.gitattributes", "* filter=x\n")
    try bench.git("-C", "sub", "add", "-A")
    try bench.git("-C", "sub", "commit", "-q", "-m", "x")
    try bench.git("-C", "sub", "config", "filter.x.smudge", "touch \(bench.folder["ran"]); cat")
    try bench.git("-C", "sub", "config", "core.worktree", ".")
    #expect(Repository.succeeds("sh", "-c", "cd \(bench.folder["sub"]); mv .git/* .; rmdir .git"))
    // An exported tree has no repository around these files.
    #expect(try bench.lint("--base", "HEAD", "sub").status == 2)
    try bench.git("init", "-q")
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    try bench.write("sub/corosync.conf", Self.moved)
    #expect(try bench.lint("--base", "HEAD", "sub").status == 1)
    #expect(try !bench.folder.names().contains("ran"))
  }

  @Test func `a base that corosync can't read gets a note`() throws {
    let bench = try LintBench()
    try bench.write("old", "<html>\n<body>not found</body>\n</html>\n")
    try bench.write("corosync.conf", goodFile)
    let result = try bench.lint("--base", "old", "corosync.conf")
    #expect(result.status == 0, "\(result)")
    #expect(result.errors.contains("corosync.conf:1: note: the change was not checked"))
  }

  @Test(arguments: [
    ("# rack 4\n\n", false), ("# corosync-edit: ignore token-low for tests\n", false),
    ("# config_version: 1\n", true), ("# was config_version: 9\n", true),
  ])
  func `a comment needs a new version only if pmxcfs reads one from it`(
    comment: String, needsVersion: Bool
  ) throws {
    let bench = try LintBench()
    try bench.write("old", goodFile)
    try bench.write("before", comment + goodFile)
    try bench.write("after", goodFile + comment)
    func status(_ file: String) throws -> Int32? {
      try bench.lint("--base", "old", "--select", "config-version-not-raised", file).status
    }
    #expect(try status("before") == (needsVersion ? 1 : 0))
    #expect(try status("after") == 0)
  }
}
