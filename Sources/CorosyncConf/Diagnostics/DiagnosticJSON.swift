extension JSONObject {
  /// Describes a finding; `isOld` is true if the live file has it too.
  package init(_ finding: Diagnostic, in document: Document, file: String, isOld: Bool = false) {
    let position = document.position(of: finding.range.lowerBound)
    self = [
      "file": file, "line": position.line, "column": position.column,
      "severity": finding.severity.rawValue, "rule": finding.rule.rawValue,
      "message": finding.message, "isOld": isOld,
    ]
  }
}
