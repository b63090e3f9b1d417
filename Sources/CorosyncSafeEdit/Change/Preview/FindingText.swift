package import CorosyncConf
import CorosyncReport

/// Findings as lines for editors and users: `corosync.conf:14:9: error: … [rule]`.
package struct FindingText {
  let path: String
  let document: Document

  /// The number of a line that was added to the document, and that the file at ``path`` lacks.
  ///
  /// Later lines are printed with the numbers that they have in that file. Nil if no line was
  /// added.
  let addedLine: Int?

  /// The secrets that excerpts must not show; nil if there are to be no excerpts.
  private var secrets: (own: Secrets, former: Secrets)?

  package init(path: String, document: Document, addedLine: Int? = nil) {
    self.path = path
    self.document = document
    self.addedLine = addedLine
  }

  /// Returns a text that shows the line of each finding, as `lint` does.
  ///
  /// `former` are the secrets of the file that the document replaces.
  package func withExcerpts(hiding own: Secrets, and former: Secrets) -> FindingText {
    var text = self
    text.secrets = (own, former)
    return text
  }

  /// Returns the line in which a range begins, with carets below it; empty without excerpts.
  package func excerpt(of range: Range<Int>) -> [String] {
    guard let secrets else { return [] }
    return TextRenderer().excerpt(
      of: range, in: document, secrets.own, line: line(of: range), formerSecrets: secrets.former)
  }

  package func lines(_ finding: Diagnostic) -> [String] {
    let first =
      "\(place(finding.range)): \(finding.severity.rawValue): \(finding.message) [\(finding.rule)]"
    return [first] + excerpt(of: finding.range)
      + finding.notes.map { "\(place($0.range)): note: \($0.message)" }
  }

  /// The lines for the mistakes in the syntax of the document.
  package var syntaxErrors: [String] { SyntaxRule.findings(in: document).flatMap(lines) }

  package func place(_ range: Range<Int>) -> String {
    "\(escaped(path)):\(line(of: range)):\(document.position(of: range.lowerBound).column)"
  }

  /// Returns the number of the line at which a range begins in the file at ``path``.
  package func line(of range: Range<Int>) -> Int {
    let line = document.position(of: range.lowerBound).line
    let isBehind = addedLine.map { line > $0 } ?? false
    return isBehind ? line - 1 : line
  }
}
