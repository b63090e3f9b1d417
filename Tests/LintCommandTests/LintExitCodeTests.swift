import TestSupport
import Testing

@testable import LintTestSupport

/// `lint` fails only for mistakes, and succeeds only if it has checked something.
struct LintExitCodeTests {
  private static let evenVotes = "even-votes-without-tie-breaker"

  private static let fourNodes = goodFile.replacing("config_version: 1", with: "config_version: 2")
    .replacing(
      "}\nquorum",
      with: "  node {\n    name: cuatro\n    nodeid: 4\n    ring0_addr: 10.0.0.4\n  }\n}\nquorum")

  @Test func `a fourth node is a warning that fails only if its rule is selected`() throws {
    let bench = try LintBench()
    try bench.write("old.conf", goodFile)
    try bench.write("corosync.conf", Self.fourNodes)
    let result = try bench.lint("--base", "old.conf", "corosync.conf")
    #expect(result.status == 0 && result.output.contains("[\(Self.evenVotes)]"), "\(result)")
    #expect(result.errors.contains("\(Self.evenVotes) fails only if it is selected"))
    #expect(try bench.lint("--select", Self.evenVotes, ".").status == 1)
    try bench.write(".corosync-edit", "select: \(Self.evenVotes)\n")
    #expect(try bench.lint(".").status == 1)
    #expect(try bench.lint("--fail-on", "error", ".").status == 0)
  }

  @Test func `another warning beside that of a fourth node fails`() throws {
    let bench = try LintBench()
    try bench.write("corosync.conf", Self.fourNodes.replacing("sha256", with: "sha1"))
    #expect(try bench.lint(".").status == 1)
  }

  @Test func `an exclusion does not hide that no file was found`() throws {
    let bench = try LintBench()
    try bench.write("clusters/edge.conf", goodFile)
    try bench.write("retired/corosync.conf", goodFile)
    try bench.write(".corosync-edit", "files: cluster/*.conf\nexclude: retired\n")
    let result = try bench.lint(".")
    #expect(result.status == 2 && result.errors.contains("that is not excluded"), "\(result)")
    #expect(try bench.lint("--discover", "retired/corosync.conf").status == 0)
    try bench.write(".corosync-edit", "files: clusters/*.conf\nexclude: retired\n")
    #expect(try bench.lint(".").status == 0)
  }

  @Test func `a directory with only excluded files passes beside one that is checked`() throws {
    let bench = try LintBench()
    for name in ["a", "b"] { try bench.write("\(name)/corosync.conf", goodFile) }
    try bench.write(".corosync-edit", "exclude: b/*.conf\n")
    #expect(try bench.lint("a", "b").status == 0)
  }
}
