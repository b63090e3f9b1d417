package import CorosyncConf

/// Formats findings as human-readable text: the location, the source line, and carets under the
/// affected range.
public struct TextRenderer: Sendable {
  /// True if the text is for a terminal that shows colors.
  public let usesColors: Bool

  /// Creates a renderer, with colors for a terminal that shows them.
  public init(usesColors: Bool = false) { self.usesColors = usesColors }

  /// Returns the lines about a finding, without newlines.
  public func lines(_ finding: LintFinding) -> [String] {
    let color: Color = finding.severity == .error ? .error : .warning
    let severity = paint(finding.severity.rawValue, color)
    let message = printable(finding.message, asOneLine: true)
    let head = "\(place(finding.file, finding.span)): \(severity): \(message) [\(finding.rule)]"
    return [head] + excerpt(finding.excerpt, line: finding.span.start.line, color)
      + finding.notes.flatMap { lines($0, of: finding) }
      + finding.fixes.map { line($0, of: finding.rule) }
  }

  private func lines(_ note: LintFinding.Note, of finding: LintFinding) -> [String] {
    let message = printable(note.message, asOneLine: true)
    let label = paint("note", .note)
    if note.file == finding.file, note.span == finding.span { return ["  \(label): \(message)"] }
    return ["\(place(note.file, note.span)): \(label): \(message)"]
      + excerpt(note.excerpt, line: note.span.start.line, .note)
  }

  private func line(_ fix: LintFinding.Fix, of rule: RuleID) -> String {
    let title = printable(fix.title, asOneLine: true)
    return "  \(paint("fix", .note)): \(title) (\(fix.options(for: rule)))"
  }

  private func place(_ file: String, _ span: SourceSpan) -> String {
    paint("\(escaped(file)):\(span.start.line):\(span.start.column)", .place)
  }

  /// Returns the line of a file in which a range begins, and carets below the range.
  ///
  /// `line` is the number to print. Empty if the line has a part of the `formerSecrets`, those of an
  /// earlier version of the file.
  package func excerpt(
    of range: Range<Int>, in document: Document, _ secrets: Secrets, line: Int,
    formerSecrets: Secrets
  ) -> [String] {
    let shown = Excerpt(range, in: document, secrets)
    guard !formerSecrets.hides(Array(shown.text.utf8), ofKey: "") else { return [] }
    return excerpt(shown, line: line, .error)
  }

  private func excerpt(_ excerpt: Excerpt, line: Int, _ color: Color) -> [String] {
    let number = String(line)
    let margin = String(repeating: " ", count: max(0, 5 - number.count)) + number
    let blank = String(repeating: " ", count: margin.count)
    let carets = String(repeating: "^", count: max(1, displayWidth(excerpt.marked)))
    let indentation = String(repeating: " ", count: displayWidth(excerpt.before))
    return [
      String("\(margin) | \(excerpt.text)".trimmingEnd { $0 == " " }),
      "\(blank) | \(indentation)\(paint(carets, color))",
    ]
  }
}

extension LintFinding.Fix {
  /// The options with which `lint` makes the repair, and no unsafe one of another rule.
  func options(for rule: RuleID) -> String {
    if !isSafe { return "--fix --unsafe --select \(rule)" }
    return "--fix" + (changesMap ? "; changes what the daemon loads" : "")
  }
}

extension TextRenderer {
  /// The colors of a text's parts; the value is the terminal's code.
  private enum Color: String {
    case place = "1"
    case error = "1;31"
    case warning = "1;33"
    case note = "1;36"
  }

  private func paint(_ text: String, _ color: Color) -> String {
    usesColors ? "\u{1B}[\(color.rawValue)m\(text)\u{1B}[0m" : text
  }
}
