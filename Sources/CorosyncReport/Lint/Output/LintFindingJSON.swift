import CorosyncConf

/// A finding for other programs, in the stable format of `lint --format json`.
///
/// Members without a value are null. Lines and columns count from 1, columns in bytes, and the end
/// is the position after the last byte.
package struct LintFindingJSON: Encodable, Sendable {
  private let finding: LintFinding

  /// Creates the JSON form of a finding.
  package init(_ finding: LintFinding) { self.finding = finding }

  package func encode(to encoder: any Encoder) throws {
    let notes = finding.notes.map {
      place($0.span).adding(["file": $0.file, "message": $0.message])
    }
    let fixes = finding.fixes.map { fix -> JSONObject in
      let edits = fix.edits.map { place($0.span).adding(["text": $0.text]) }
      return ["title": fix.title, "safe": fix.isSafe, "changesMap": fix.changesMap, "edits": edits]
    }
    let json: JSONObject = [
      "file": finding.file, "severity": finding.severity.rawValue, "rule": finding.rule.rawValue,
      "message": finding.message, "notes": notes, "fixes": fixes,
      "daemon": NullableJSONValue(finding.stage?.daemonField),
      "url": NullableJSONValue(RuleDocumentationLinks.url(of: finding.rule)),
    ]
    try place(finding.span).adding(json).encode(to: encoder)
  }

  private func place(_ span: SourceSpan) -> JSONObject {
    [
      "line": span.start.line, "column": span.start.column, "endLine": span.end.line,
      "endColumn": span.end.column,
    ]
  }
}
