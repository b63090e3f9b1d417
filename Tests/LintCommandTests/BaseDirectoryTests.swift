import TestSupport
import Testing

@testable import LintTestSupport

/// `lint --base` on rendered files.
struct BaseDirectoryTests {
  private static let old = goodFile.replacing("  config_version: 1\n", with: "")
  private static let moved = old.replacing("10.0.0.2", with: "10.0.0.9")

  @Test(arguments: ["new", "new/a", "new/a/corosync.conf", "."])
  func `a file is compared with the one at its path`(path: String) throws {
    let bench = try LintBench()
    try bench.write("old/a/corosync.conf", Self.old)
    try bench.write("new/a/corosync.conf", Self.moved)
    let result = try bench.lint("--base", "old", path)
    #expect(result.output.contains("[link-address-changed]"), "\(result)")
    #expect(result.errors.hasSuffix("in 1 of 1 file\n"), "\(result)")
  }

  @Test func `a renamed file is followed, and a new one is counted`() throws {
    let bench = try LintBench()
    try bench.write("old/corosync.conf", Self.old)
    try bench.write("new/a/corosync.conf", Self.moved)
    try bench.write(
      "new/b/corosync.conf",
      Self.old.replacing("example", with: "b").replacing("10.0.", with: "10.5."))
    let result = try bench.lint("--base", "old", "new")
    #expect(
      result.errors.contains("in 1 of 2 files; 1 file has no version in the base"), "\(result)")
    #expect(try bench.lint("--base", "new", "new/a").status == 64)
  }
}
