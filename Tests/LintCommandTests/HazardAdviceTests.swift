import TestSupport
import Testing

@testable import LintTestSupport

/// What `lint --base` prints about a dangerous change.
struct HazardAdviceTests {
  private static let inSteps = "corosync-edit apply corosync.conf --in-steps"
  private static let moved = goodFile.replacing("10.0.0.", with: "10.9.0.")

  @Test func `other line ends need no version, and a baseline hides no change`() throws {
    let bench = try LintBench()
    try bench.write("old", goodFile)
    try bench.write("corosync.conf", goodFile.replacing("\n", with: "\r\n"))
    #expect(try !bench.lint("--base", "old", ".").output.contains("config-version-not-raised"))
    try bench.write("corosync.conf", Self.moved)
    _ = try bench.lint("--base", "old", "--baseline", "known", "--update-baseline", ".")
    let later = try bench.lint("--base", "old", "--baseline", "known", ".")
    #expect(later.output.contains("link-address-changed"), "\(later)")
  }

  @Test(arguments: ["text", "json", "sarif", "github", "gitlab", "junit"])
  func `every format has the finding and its command`(_ format: String) throws {
    let bench = try LintBench()
    try bench.write("old", goodFile)
    try bench.write("corosync.conf", Self.moved)
    let result = try bench.lint(
      "--base", "old", "--select", "link-address-changed", "--format", format, "corosync.conf")
    #expect(result.status == 1 && result.output.contains(Self.inSteps), "\(result)")
    #expect(result.output.contains("link-address-changed") && result.output.contains("13"))
  }

  @Test(arguments: ["  config_version: 1\n", ""])
  func `a forgotten version is raised, but only with --unsafe`(_ line: String) throws {
    let bench = try LintBench()
    let changed =
      goodFile.replacing("  config_version: 1\n", with: line) + "logging {\n  debug: on\n}\n"
    try bench.write("old", goodFile)
    try bench.write("corosync.conf", changed)
    #expect(try bench.lint("--base", "old", "--fix", "corosync.conf").status == 1)
    #expect(try bench.text("corosync.conf") == changed)
    #expect(try bench.lint("--base", "old", "--fix", "--unsafe", "corosync.conf").status == 0)
    #expect(
      try bench.text("corosync.conf")
        == goodFile.replacing("config_version: 1", with: "config_version: 2")
        + "logging {\n  debug: on\n}\n")
  }
}
