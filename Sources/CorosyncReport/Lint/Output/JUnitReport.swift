import CorosyncConf

/// Reports in JUnit's XML format, as Jenkins reads it: each file is a suite, and each finding a
/// test.
///
/// A test fails if its finding fails the check; any other finding is the output of a test that
/// passed. A file without findings has a single test, which passed.
public struct JUnitReport: Sendable {
  private let reports: [FileReport]

  /// Creates the document for some reports.
  public init(_ reports: [FileReport]) { self.reports = reports }

  /// Creates the document that `lint` prints, with the first findings of each file.
  package init(_ result: LintResult) {
    let unwritten = result.repairs.compactMap { repair in
      repair.refusal.map { FileReport(file: repair.file, failure: $0.reason) }
    }
    self.init(result.files.map(Self.shortened) + result.unsearched + unwritten)
  }

  /// Keeps the first findings, and a later one if the file would seem to pass without it.
  private static func shortened(_ report: FileReport) -> FileReport {
    var shown = report.first(LintResult.shownLimit)
    if shown.hasPassed, let failing = report.findings.first(where: report.failsCheck) {
      shown.add([failing])
    }
    return shown
  }

  /// The document, with a newline after every line.
  public var text: String {
    let tests = reports.reduce(0) { $0 + Self.tests($1) }
    let failures = reports.reduce(0) { $0 + Self.failures($1) }
    let errors = reports.count { $0.failure != nil }
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"corosync-edit lint\" "
      + "tests=\"\(tests)\" failures=\"\(failures)\" errors=\"\(errors)\">\n"
      + reports.map { Self.suite($0) }.joined() + "</testsuites>\n"
  }

  private static func tests(_ report: FileReport) -> Int { max(1, report.findings.count) }

  private static func failures(_ report: FileReport) -> Int {
    report.findings.count(where: report.failsCheck)
  }

  private static func suite(_ report: FileReport) -> String {
    let name = XMLText.escape(escaped(report.file))
    let errors = report.failure == nil ? 0 : 1
    let cases =
      if report.findings.isEmpty {
        [testCase("lint", name, report.failure.map { element("error", "unreadable", $0, "") })]
      } else {
        report.findings.map { testCase(title($0), name, result(of: $0, in: report)) }
      }
    return "  <testsuite name=\"\(name)\" tests=\"\(tests(report))\" "
      + "failures=\"\(failures(report))\" errors=\"\(errors)\">\n"
      + cases.joined() + "  </testsuite>\n"
  }

  private static func title(_ finding: LintFinding) -> String {
    "\(finding.rule) at \(finding.span.start.line):\(finding.span.start.column)"
  }

  private static func testCase(_ name: String, _ suite: String, _ result: String?) -> String {
    let start = "    <testcase name=\"\(XMLText.escape(name))\" classname=\"\(suite)\""
    guard let result else { return start + "/>\n" }
    return start + ">\n" + result + "    </testcase>\n"
  }

  private static func result(of finding: LintFinding, in report: FileReport) -> String {
    let text = TextRenderer().lines(finding).map { $0 + "\n" }.joined()
    guard report.failsCheck(finding) else {
      return "      <system-out>\(XMLText.escape(text))</system-out>\n"
    }
    return element("failure", finding.severity.rawValue, finding.message, text)
  }

  private static func element(
    _ name: String, _ type: String, _ message: String, _ text: String
  ) -> String {
    "      <\(name) type=\"\(type)\" message=\"\(XMLText.escape(message))\">"
      + XMLText.escape(text) + "</\(name)>\n"
  }
}
