/// Finds lines with more than one statement, and braces on lines of their own.
///
/// corosync needs `name {`, `key: value` and `}` on a line each; other formats don't.
struct CrowdedLineFinder {
  private let document: Document

  /// The blanks for one level of indentation.
  private let step: [UInt8]
  private lazy var secrets = Secrets(in: document)
  private var faults: [CorrectedLayout.Fault] = []

  /// The offset of a `{` on the next line to be read, if the line just read has its section's name.
  private var braceOfPreviousName: Int?

  static func faults(in document: Document) -> [CorrectedLayout.Fault] {
    var finder = CrowdedLineFinder(document)
    for (index, line) in document.lines.enumerated() where mayHaveSeveral(line, in: document) {
      finder.read(index)
    }
    return finder.faults
  }

  private init(_ document: Document) {
    self.document = document
    let indents = document.lines.lazy.map { document[$0.content].prefix(while: \.isBlank) }
    step = indents.first { !$0.isEmpty }.map { Array($0) } ?? [.space, .space]
  }

  private mutating func read(_ index: Int) {
    let line = document.lines[index]
    let brace = braceOfPreviousName
    braceOfPreviousName = nil
    guard line.range.count <= FileSizeLimit.correctedLine else { return }
    var splitter = LineStatementSplitter(document, line, behind: brace)
    let isUnderstood = splitter.run()
    guard isUnderstood else { return }
    // A bare name at the end of the line is that of a section, if a `{` follows on the next line.
    if let last = splitter.parts.last, last.kind == .name {
      guard let nextBrace = braceBelow(index) else { return }
      braceOfPreviousName = nextBrace
      reportBrace(at: nextBrace, belowName: last.range)
    }
    reportStatements(splitter.parts, in: line, endingAt: splitter.end)
  }

  private mutating func reportBrace(at brace: Int, belowName range: Range<Int>) {
    let name = secrets.redacted(document[range])
    faults.append(
      CorrectedLayout.Fault(
        kind: .braceOnOwnLine, range: range,
        message: "\"{\" must be on the same line as \"\(name)\"",
        edits: [SourceEdit(range: range.upperBound..<brace + 1, replacement: " {".utf8)]))
  }

  /// Reports a line that has several statements, or a semicolon behind its only one.
  private mutating func reportStatements(
    _ parts: [LineStatementSplitter.Token], in line: Line, endingAt end: Int
  ) {
    let edits = edits(parts, end, line)
    guard !edits.isEmpty, let first = parts.first, let last = parts.last else { return }
    let hasSeveral = parts.count > 1
    let message =
      if hasSeveral {
        "\"name {\", \"key: value\", \"}\" and a comment each need a line of their own"
      } else {
        "\";\" does not end a statement in corosync.conf, and is read as part of the line; remove "
          + "it"
      }
    faults.append(
      CorrectedLayout.Fault(
        kind: hasSeveral ? .statementsOnOneLine : .semicolon,
        range: first.range.lowerBound..<last.range.upperBound,
        message: message, edits: edits))
  }

  /// Returns true if a line can have more than one statement.
  ///
  /// In a file that corosync can't read, any line with a statement can.
  private static func mayHaveSeveral(_ line: Line, in document: Document) -> Bool {
    if !document.isWellFormed { return !line.isBlankOrComment }
    guard line.kind == .pair, let lastOffset = line.value.last else { return false }
    if document.bytes[lastOffset] == .semicolon { return true }
    // A second key would put a colon into the value.
    guard document.bytes.firstIndex(of: .colon, in: line.value) != nil else { return false }
    // One word with colons, such as an IPv6 address, is a single value, unless a `}` starts the
    // line.
    let startsWithBrace = document[line.name].first == .closeBrace
    return startsWithBrace || document[line.value].contains { $0.isBlank }
  }

  /// Returns the position of the `{` with which the next non-blank line starts; nil if it starts
  /// otherwise.
  private func braceBelow(_ index: Int) -> Int? {
    let next = document.lines[(index + 1)...].first { $0.kind != .blank }
    guard let next, let first = document[next.content].firstIndex(where: { !$0.isBlank }),
      document.bytes[first] == .openBrace
    else { return nil }
    return first
  }

  /// Returns edits that put each part on a line of its own and remove what follows the last one.
  private func edits(_ parts: [LineStatementSplitter.Token], _ end: Int, _ line: Line)
    -> [SourceEdit]
  {
    let indent = Array(document[line.content].prefix(while: \.isBlank))
    // The depth of the next part relative to the line; negative after it has closed a section.
    var depth = 0
    var edits: [SourceEdit] = []
    for (part, next) in zip(parts, parts.dropFirst()) {
      if part.kind == .open { depth += 1 }
      if next.kind == .close { depth -= 1 }
      // A limit to the indentation: deeply nested sections must not make long lines.
      let blanks =
        if depth < 0 {
          Array(indent.dropLast(step.count * -depth))
        } else {
          indent + [UInt8](repeatElement(step, count: min(depth, 4)).joined())
        }
      edits.append(
        SourceEdit(
          range: part.range.upperBound..<next.range.lowerBound,
          replacement: document.end(of: line) + blanks))
    }
    if let last = parts.last, last.range.upperBound < end {
      edits.append(.remove(last.range.upperBound..<end))
    }
    return edits
  }
}
