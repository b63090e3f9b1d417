import TestSupport
import Testing

@testable import LintTestSupport

/// Lines that were commented out as in another file format.
struct ForeignCommentTests {
  @Test(arguments: [
    ("// token: 5000", "error"), (";token: 5000", "error"), ("; token: 5000", "error"),
    ("// a remark", "error"),
    // corosync can store this name.
    ("//token: 5000", "warning"),
  ])
  func `the only advice is the number sign`(line: String, severity: String) throws {
    let bench = try LintBench()
    let text = goodFile.replacing("totem {", with: "totem {\n  \(line)")
    let file = try bench.write("corosync.conf", text)
    let result = try bench.lint("corosync.conf")
    let findings = result.lines.filter { $0.hasPrefix("corosync.conf:") }
    #expect(findings.count == 1 && !result.output.contains("fix:"), "\(result)")
    #expect(result.output.contains(":2:3: \(severity): comments start with \"#\""), "\(result)")

    _ = try bench.lint("--fix", "--unsafe", "corosync.conf")
    #expect(try CommandFile.text(file) == text)
    try bench.write("corosync.conf", text.replacing(/\/\/|;/, with: "#"))
    #expect(try bench.lint("corosync.conf").status == 0)
  }
}
