import CorosyncReport
import Testing

struct LintSettingsTextTests {
  private static let plain = "# ours\ncorosync: 3.1.7\nfail-on: error\nrequire: links >= 2\n"

  private func settings(_ text: String) throws -> LintSettings {
    try LintSettings(parsing: Array(text.utf8))
  }

  @Test(arguments: [
    ("\n", "\r"), ("\n", "\r\n"), ("3.1.7", "\"3.1.7\""), ("3.1.7", "'3.1.7' # Debian"),
    ("3.1.7", "\u{201C}3.1.7\u{201D}"), (" ", "\u{A0}"), ("fail-on", "Fail_On"), ("# ours", "---"),
    ("links >= 2", "\"links >= 2\""),
  ]) func `another spelling means the same`(old: String, new: String) throws {
    #expect(try settings(Self.plain.replacing(old, with: new)) == settings(Self.plain))
  }

  @Test func `a file in UTF-16 is read`() throws {
    let bytes: [UInt8] = [0xFF, 0xFE] + Self.plain.utf8.flatMap { [$0, 0] }
    #expect(try LintSettings(parsing: bytes) == settings(Self.plain))
  }

  @Test(arguments: [
    #""old clusters" bob's"#, #"['old clusters', "bob's"] # a"#, #"old\ clusters,bob's"#,
  ])
  func `a path can have a blank`(list: String) throws {
    #expect(
      try settings("exclude: \(list)").excluded == ["old clusters", "bob's"].map(GlobPattern.init))
  }

  @Test(arguments: ["exclude: \"old clusters", "select: # none", "corosync: 3.1.7 3.1.9"])
  func `an unclear value is refused`(line: String) {
    #expect(throws: LintSettingsError.self) { try settings(line) }
  }

  @Test func `a baseline may have CRLF line ends`() throws {
    let text = "# corosync-edit baseline 1\r\n\(String(repeating: "a", count: 32))  a  b\r\n"
    #expect(try Baseline(parsing: text).count == 1)
  }
}
