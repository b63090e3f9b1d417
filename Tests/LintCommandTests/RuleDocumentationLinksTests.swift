import TestSupport
import Testing

@testable import LintTestSupport

struct RuleDocumentationLinksTests {
  private func output(_ format: String, page: String) throws -> String {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    return try CommandProcess.run(
      ["env", "COROSYNC_EDIT_RULES_URL=\(page)", program, "lint", "--format", format, "-"],
      input: Array(LintBench.faulty.utf8)
    ).output
  }

  @Test(arguments: [("json", "url"), ("sarif", "helpUri")])
  func `a finding links to its rule`(_ format: String, _ member: String) throws {
    let page = "https://example.org/rules.md"
    let link = "\"\(member)\" : \"\(page)#duplicate-node-id\""
    #expect(try output(format, page: page).contains(link))
    #expect(try !output(format, page: "").contains("#duplicate-node-id"))
  }
}
