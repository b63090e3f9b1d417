import TestSupport
import Testing

@testable import LintTestSupport

/// Settings, baselines and directories as people leave them in a repository.
struct SavedRepositoryTests {
  @Test(arguments: ["indent: 2\n", "require: totem.token >= 5s # repeated\n"])
  func `an inner settings file inherits requirements`(inner: String) throws {
    let bench = try LintBench()
    try bench.write(".corosync-edit", "require: totem.token >= 5000\n")
    try bench.write("virt/.corosync-edit", inner)
    try bench.write("virt/corosync.conf", goodFile)
    let result = try bench.lint(".")
    #expect(result.status == 1 && result.output.ranges(of: "[requirement-not-met]").count == 1)
    try bench.write(".corosync-edit", "require: nothing\n")
    #expect(try bench.lint("virt").status == 2)
    try bench.write("virt/.git/HEAD", "")
    #expect(try bench.lint("--ignore", "requirement-not-met", "virt").status == 0)
  }

  /// `FINGERPRINT` was written by an earlier version.
  @Test(arguments: [
    "# corosync-edit baseline 1\nFINGERPRINT  duplicate-node-id  corosync.conf\n",
    "# corosync-edit baseline 1 \n \nFINGERPRINT\n",
    "\n  # corosync-edit  baseline 1\r\n\t# old\r\n FINGERPRINT\tduplicate-node-id \r\n",
  ])
  func `blanks in a baseline don't matter`(text: String) throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", LintBench.faulty)
    let text = text.replacing("FINGERPRINT", with: "837495e01c926d93c6e004ecc6440b44")
    let utf16: [UInt8] = text.utf8.flatMap { [$0, 0] }
    for bytes in [Array(text.utf8), [0xFF, 0xFE] + utf16] {
      try bench.write("known.txt", bytes)
      let result = try bench.lint("--baseline", "known.txt", ".")
      #expect(
        result.status == 0 && result.errors.contains("1 known from the baseline"), "\(result)")
    }
  }

  @Test(.enabled(if: Repository.hasGit, "git is not installed"))
  func `a directory whose name is not UTF-8 is read like any other`() throws {
    let bench = try LintBench()
    func move() -> Bool {
      let script =
        #"d=$(printf 'm\374nchen'); cd "$0" && mkdir -p "$d" && cp -a new/. "$d" && rm -r new"#
      return Repository.succeeds("sh", "-c", script, bench.folder.path)
    }
    try bench.git("init", "-q")
    try bench.write("new/corosync.conf", goodFile)
    try bench.write("new/.corosync-edit", "require: links >= 2\n")
    try #require(move())
    try bench.git("add", "-A")
    try bench.git("commit", "-q", "-m", "x")
    try bench.write("new/corosync.conf", goodFile.replacing("10.0.0.2", with: "10.30.0.2"))
    try #require(move())
    let result = try bench.lint("--base", "HEAD", ".")
    #expect(result.status == 1 && result.output.contains("[link-address-changed]"), "\(result)")
    #expect(result.output.contains("[requirement-not-met]"))
    #expect(try bench.run(["fmt", "."]).status == 0)
    #expect(try bench.run(["fmt", "--check", "."]).status == 0)
  }

  private static let lowToken = goodFile.replacing("knet\n", with: "knet\n  token: 100\n")
  private static let fourNodes = goodFile.replacing(
    "nodelist {\n",
    with: "nodelist {\n  node {\n    name: cuatro\n    nodeid: 4\n    ring0_addr: 10.0.0.4\n  }\n")
  private static let lateError =
    "logging {\n" + (0..<1100).map { "  key\($0): 1\n" }.joined() + "}\n"
    + LintBench.faulty

  @Test(arguments: [
    (fourNodes, "warning", 0), (lowToken, "error", 0), (lowToken, "warning", 1),
    (lateError, "error", 1),
  ])
  func `JUnit has a failure exactly if lint fails`(text: String, level: String, status: Int32)
    throws
  {
    let bench = try LintBench()
    try bench.write("corosync.conf", text)
    let result = try bench.lint("--fail-on", level, "--format", "junit", ".")
    #expect(result.status == status)
    #expect(result.output.contains("<failure ") == (status == 1))
    #expect(result.output.contains("failures=\"0\"") == (status == 0))
    #expect(result.output.contains(": warning: "))
  }
}
