import CorosyncConf

/// Findings as workflow commands of GitHub Actions, which become annotations of the files.
///
/// Source: GitHub's documentation, "Workflow commands for GitHub Actions".
public enum GitHubCommands {
  /// Returns the command for a finding: a line without its newline.
  public static func line(_ finding: LintFinding) -> String {
    let span = finding.span
    var properties = [
      ("file", LintReportPathFormatter.relative(finding.file)), ("line", String(span.start.line)),
      ("endLine", String(span.end.line)),
    ]
    // GitHub only accepts columns if the finding is within one line.
    if span.start.line == span.end.line {
      properties.append(("col", String(span.start.character)))
      properties.append(("endColumn", String(max(span.end.character, span.start.character))))
    }
    properties.append(("title", finding.rule.rawValue))
    let notes = finding.notes.map {
      "\n\(escaped($0.file)):\($0.span.start.line):\($0.span.start.column): \($0.message)"
    }
    return command(finding.severity.rawValue, properties, finding.message + notes.joined())
  }

  /// Returns the command for a file that could not be read.
  public static func line(file: String, failure: String) -> String {
    command("error", [("file", LintReportPathFormatter.relative(file))], failure)
  }

  private static func command(
    _ name: String, _ properties: [(name: String, value: String)], _ message: String
  ) -> String {
    let list = properties.map { "\($0.name)=\(escape($0.value, isProperty: true))" }
    return "::\(name) \(list.joined(separator: ","))::\(escape(message, isProperty: false))"
  }

  private static func escape(_ text: String, isProperty: Bool) -> String {
    var result = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "%": result += "%25"
      case "\r": result += "%0D"
      case "\n": result += "%0A"
      case ":" where isProperty: result += "%3A"
      case "," where isProperty: result += "%2C"
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result
  }
}

/// A finding in the format of GitLab's code quality report.
///
/// Source: GitLab's documentation, "Code Quality report format".
public struct GitLabIssue: Encodable, Sendable {
  private let finding: LintFinding

  /// Creates the entry for a finding.
  public init(_ finding: LintFinding) { self.finding = finding }

  public func encode(to encoder: any Encoder) throws {
    let severity =
      switch finding.severity {
      case .error: finding.stage == nil ? "major" : "critical"
      case .warning: "minor"
      }
    let lines = ["begin": finding.span.start.line, "end": finding.span.end.line]
    let location: JSONObject = [
      "path": LintReportPathFormatter.relative(finding.file), "lines": lines,
    ]
    let issue: JSONObject = [
      "description": finding.message, "check_name": finding.rule.rawValue,
      "fingerprint": finding.fingerprint.description, "severity": severity, "location": location,
    ]
    try issue.encode(to: encoder)
  }
}

/// Reports in JUnit's XML format, as Jenkins reads it: each file is a suite, and each finding a
/// failed test.
///
/// A file without findings has a single test, which passed.
public struct JUnitReport: Sendable {
  private let reports: [FileReport]

  /// Creates the document for some reports.
  public init(_ reports: [FileReport]) { self.reports = reports }

  /// The document, with a newline after every line.
  public var text: String {
    let tests = reports.reduce(0) { $0 + Self.tests($1) }
    let failures = reports.reduce(0) { $0 + $1.findings.count }
    let errors = reports.count { $0.failure != nil }
    return "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"corosync-edit lint\" "
      + "tests=\"\(tests)\" failures=\"\(failures)\" errors=\"\(errors)\">\n"
      + reports.map { Self.suite($0) }.joined() + "</testsuites>\n"
  }

  private static func tests(_ report: FileReport) -> Int { max(1, report.findings.count) }

  private static func suite(_ report: FileReport) -> String {
    let name = XMLText.escape(escaped(report.file))
    let errors = report.failure == nil ? 0 : 1
    let cases =
      if report.findings.isEmpty {
        [testCase("lint", name, report.failure.map { element("error", "unreadable", $0, "") })]
      } else {
        report.findings.map { testCase(title($0), name, failure($0)) }
      }
    return "  <testsuite name=\"\(name)\" tests=\"\(tests(report))\" "
      + "failures=\"\(report.findings.count)\" errors=\"\(errors)\">\n"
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

  private static func failure(_ finding: LintFinding) -> String {
    element(
      "failure", finding.severity.rawValue, finding.message,
      TextRenderer().lines(finding).map { $0 + "\n" }.joined())
  }

  private static func element(
    _ name: String, _ type: String, _ message: String, _ text: String
  ) -> String {
    "      <\(name) type=\"\(type)\" message=\"\(XMLText.escape(message))\">"
      + XMLText.escape(text) + "</\(name)>\n"
  }
}
