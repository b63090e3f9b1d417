import CorosyncConf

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
