import CorosyncConf

/// Formats findings as text for people: the place, the line, and carets under the faulty part.
public struct TextRenderer: Sendable {
  /// True if the text is for a terminal that shows colors.
  public let usesColors: Bool

  /// Creates a renderer, with colors for a terminal that shows them.
  public init(usesColors: Bool = false) { self.usesColors = usesColors }

  /// Returns the lines about a finding, without line ends.
  public func lines(_ finding: LintFinding) -> [String] {
    let isError = finding.severity == .error
    let severity = paint(finding.severity.rawValue, isError ? .error : .warning)
    let message = printable(finding.message, asOneLine: true)
    let head = "\(place(finding.file, finding.span)): \(severity): \(message) [\(finding.rule)]"
    return [head] + excerpt(finding.excerpt, finding.span, isError ? .error : .warning)
      + finding.notes.flatMap { lines($0) } + finding.fixes.map { line($0) }
  }

  private func lines(_ note: LintFinding.Note) -> [String] {
    let message = printable(note.message, asOneLine: true)
    return ["\(place(note.file, note.span)): \(paint("note", .note)): \(message)"]
      + excerpt(note.excerpt, note.span, .note)
  }

  private func line(_ fix: LintFinding.Fix) -> String {
    "  \(paint("fix", .note)): \(printable(fix.title, asOneLine: true)) (\(fix.option))"
  }

  private func place(_ file: String, _ span: SourceSpan) -> String {
    paint("\(escaped(file)):\(span.start.line):\(span.start.column)", .place)
  }

  private func excerpt(_ excerpt: Excerpt, _ span: SourceSpan, _ color: Color) -> [String] {
    let number = String(span.start.line)
    let margin = String(repeating: " ", count: max(0, 5 - number.count)) + number
    let blank = String(repeating: " ", count: margin.count)
    let carets = String(repeating: "^", count: max(1, displayWidth(excerpt.marked)))
    let indentation = String(repeating: " ", count: displayWidth(excerpt.before))
    return [
      trimmingEnd("\(margin) | \(excerpt.text)"),
      "\(blank) | \(indentation)\(paint(carets, color))",
    ]
  }

  private func trimmingEnd(_ text: String) -> String {
    String(text[..<(text.lastIndex { $0 != " " }.map { text.index(after: $0) } ?? text.startIndex)])
  }
}

extension LintFinding.Fix {
  /// The options with which `lint` makes the repair.
  var option: String {
    if !isSafe { return "--fix --unsafe" }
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

/// A finding for other programs, in the stable format of `lint --format json`.
///
/// Members without a value are null. Lines and columns count from 1, columns in bytes, and the end
/// is the position behind the last byte.
public struct LintFindingJSON: Encodable, Sendable {
  private let finding: LintFinding

  /// Creates the JSON form of a finding.
  public init(_ finding: LintFinding) { self.finding = finding }

  private enum CodingKeys: String, CodingKey {
    case file, severity, rule, message, notes, fixes, daemon, url
  }

  public func encode(to encoder: any Encoder) throws {
    try Place(finding.span).encode(to: encoder)
    var container = encoder.container(keyedBy: CodingKeys.self)
    try container.encode(finding.file, forKey: .file)
    try container.encode(finding.severity.rawValue, forKey: .severity)
    try container.encode(finding.rule.rawValue, forKey: .rule)
    try container.encode(finding.message, forKey: .message)
    let notes = finding.notes.map {
      TextAtPlace($0.span, ["file": $0.file, "message": $0.message])
    }
    try container.encode(notes, forKey: .notes)
    try container.encode(finding.fixes.map { Fix($0) }, forKey: .fixes)
    // A missing value is null here; the member always exists.
    try container.encode(finding.stage?.daemonField, forKey: .daemon)
    try container.encode(RulePage.url(of: finding.rule), forKey: .url)
  }

  private struct Place: Encodable {
    let line: Int
    let column: Int
    let endLine: Int
    let endColumn: Int

    init(_ span: SourceSpan) {
      (line, column) = (span.start.line, span.start.column)
      (endLine, endColumn) = (span.end.line, span.end.column)
    }
  }

  /// Texts that are encoded side by side with the members of a place.
  private struct TextAtPlace: Encodable {
    let place: Place
    let texts: [String: String]

    init(_ span: SourceSpan, _ texts: [String: String]) {
      (place, self.texts) = (Place(span), texts)
    }

    func encode(to encoder: any Encoder) throws {
      try place.encode(to: encoder)
      try texts.encode(to: encoder)
    }
  }

  private struct Fix: Encodable {
    let title: String
    let safe: Bool
    let changesMap: Bool
    let edits: [TextAtPlace]

    init(_ fix: LintFinding.Fix) {
      (title, safe, changesMap) = (fix.title, fix.isSafe, fix.changesMap)
      edits = fix.edits.map { TextAtPlace($0.span, ["text": $0.text]) }
    }
  }
}
