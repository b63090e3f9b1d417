/// A copy of a file in which the lines that corosync would misread are corrected.
///
/// Other findings about the original file often only follow from these lines.
struct CorrectedLayout {
  /// The steps of the correction, each of which starts from the result of the one before.
  enum PassKind: CaseIterable {
    /// Lines that were copied with the file.
    case surroundings
    /// Characters that are invisible or look like others, as web pages and some editors write them.
    case characters
    /// Braces and keys that belong on lines of their own.
    case statements
    /// Comments behind values, and values in quotation marks.
    case values
  }

  /// A place that has to be corrected.
  struct Fault {
    enum RuleName: String, CaseIterable {
      case textAroundFile = "text-around-file"
      case byteOrderMark = "byte-order-mark"
      case invisibleCharacter = "invisible-character"
      case characterLookAlike = "character-look-alike"
      case htmlCode = "html-code"
      case braceOnOwnLine = "brace-on-own-line"
      case statementsOnOneLine = "statements-on-one-line"
      case semicolon = "semicolon-at-end"
      case inlineComment = "inline-comment"
      case quotedValue = "quoted-value"

      /// True if the fault comes from copying text, and then affects many lines.
      var isOfCopying: Bool {
        switch self {
        case .textAroundFile, .invisibleCharacter, .characterLookAlike, .htmlCode: true
        default: false
        }
      }
    }

    let kind: RuleName
    let range: Range<Int>
    let message: String

    /// The correction; empty if it would show a secret.
    let edits: [SourceEdit]
  }

  /// The corrected places in the order of the file; at least one.
  let faults: [Fault]

  /// The file as it was meant.
  let document: Document

  /// The edits, each with the position of its replacement in ``document``.
  private let appliedEdits: [(correctedStart: Int, edit: SourceEdit)]

  /// Finds the places that one step corrects; nil if there are none.
  ///
  /// Takes time in proportion to the file.
  init?(_ document: Document, _ step: PassKind) {
    faults =
      switch step {
      case .surroundings: TextAroundFileFinder.faults(in: document)
      case .characters: LookalikeCharacterFinder.faults(in: document)
      case .statements: CrowdedLineFinder.faults(in: document)
      case .values: document.lines.compactMap { Fault(valueOf: $0, document) }
      }
    if faults.isEmpty { return nil }
    let edits = faults.flatMap(\.edits).sorted { $0.range.lowerBound < $1.range.lowerBound }
    guard let bytes = try? edits.apply(to: document.bytes) else { return nil }
    // Splitting lines can make many more of them than the file has.
    if step == .statements, FileSizeLimit.isExceeded(by: bytes) { return nil }
    self.document = Document(bytes, release: document.release)
    // The bytes that the earlier edits have added; negative if they have removed more.
    var growth = 0
    appliedEdits = edits.map { edit in
      let correctedStart = edit.range.lowerBound + growth
      growth += edit.replacement.count - edit.range.count
      return (correctedStart, edit)
    }
  }
}

extension CorrectedLayout.PassKind {
  /// Returns false if the step certainly finds nothing, so that it can be skipped.
  func mayBeNeeded(_ subject: RuleSubject) -> Bool {
    guard self == .values else { return true }
    return subject.marks.contains(.numberSign) || subject.marks.contains(.quoted)
  }
}

extension CorrectedLayout {
  /// Returns findings about ``document`` at their places in the original file.
  ///
  /// Their repairs are removed, since the edits would only fit the corrected file.
  func inPlace(_ findings: [Diagnostic]) -> [Diagnostic] {
    findings.map { original in
      var finding = original.withoutFixIts
      finding.range = originalRange(of: finding.range)
      finding.notes = finding.notes.map {
        Diagnostic.Note(at: originalRange(of: $0.range), $0.message)
      }
      return finding
    }
  }

  private func originalRange(of range: Range<Int>) -> Range<Int> {
    let start = originalOffset(of: range.lowerBound)
    if range.isEmpty { return start..<start }
    let lastByte = originalOffset(of: range.upperBound - 1)
    return start..<max(start, lastByte + 1)
  }

  /// Returns the offset in the original file; inside a replacement, that of the replaced text.
  private func originalOffset(of offset: Int) -> Int {
    let earlierEdits = appliedEdits.prefixCount { $0.correctedStart <= offset }
    guard earlierEdits > 0 else { return offset }
    let (correctedStart, edit) = appliedEdits[earlierEdits - 1]
    let replacementEnd = correctedStart + edit.replacement.count
    if offset < replacementEnd { return edit.range.lowerBound }
    return edit.range.upperBound + (offset - replacementEnd)
  }
}

// MARK: - Comments and quotation marks

extension CorrectedLayout.Fault {
  /// Finds a comment behind a value, or quotation marks around it; nil if there is neither.
  fileprivate init?(valueOf line: Line, _ document: Document) {
    // Commands of the heuristics may have both.
    guard line.kind == .pair, !document[line.name].starts(with: "exec_".utf8) else { return nil }
    if let start = Self.comment(in: line.value, of: document) {
      let comment = start..<line.value.upperBound
      // The text behind a secret may be part of it and must not be shown.
      let isSecret = Secrets.hides(document.text(line.name))
      self.init(
        kind: .inlineComment, range: comment,
        message: "\"#\" does not start a comment here, so the text is part of the value; move it "
          + "to its own line",
        edits: isSecret ? [] : Self.moving(comment, above: line, document))
      return
    }
    guard let quoteLengths = Self.quoteLengths(around: document[line.value]) else { return nil }
    self.init(
      kind: .quotedValue, range: line.value,
      message: "the quotation marks are part of the value; remove them",
      edits: [
        .remove(line.value.lowerBound..<line.value.lowerBound + quoteLengths.opening),
        .remove(line.value.upperBound - quoteLengths.closing..<line.value.upperBound),
      ])
  }

  /// Returns the number of bytes in the quotation marks before and behind a value; nil if it has
  /// none.
  private static func quoteLengths(around value: ArraySlice<UInt8>) -> (opening: Int, closing: Int)?
  {
    guard let first = value.first, let last = value.last else { return nil }
    let startsWithASCII = first < 0x80
    if startsWithASCII {
      let startsWithQuote = first == UInt8(ascii: "\"") || first == UInt8(ascii: "'")
      let isQuoted = startsWithQuote && value.count >= 2 && first == last
      return isQuoted ? (1, 1) : nil
    }
    // Typographic marks take several bytes, and the opening one can differ from the closing one.
    let endsWithASCII = last < 0x80
    if endsWithASCII { return nil }
    let marks = quotationMarks.lazy.map { Array(String($0).utf8) }
    let opening = marks.first { value.starts(with: $0) }?.count
    let closing = marks.first { value.suffix($0.count).elementsEqual($0) }?.count
    guard let opening, let closing, opening + closing <= value.count else { return nil }
    return (opening, closing)
  }

  /// The quotation marks that word processors and mail programs write for `"` and `'`.
  private static let quotationMarks: [Character] = [
    "\u{201C}", "\u{201D}", "\u{201E}", "\u{2018}", "\u{2019}", "\u{201A}", "\u{AB}", "\u{BB}",
    "\u{2039}", "\u{203A}", "\u{FF02}", "\u{FF07}",
  ]

  /// Returns the position of a `#` behind a blank.
  ///
  /// The byte before a value always exists: at least the colon is there.
  private static func comment(in range: Range<Int>, of document: Document) -> Int? {
    // A fast search first, because most values have no `#` at all.
    guard let sign = document.bytes.firstIndex(of: .numberSign, in: range) else { return nil }
    return (sign..<range.upperBound).first {
      document.bytes[$0] == .numberSign && document.bytes[$0 - 1].isBlank
    }
  }

  /// Returns the edits that move a comment, without the blanks before it, to a new line above.
  private static func moving(
    _ comment: Range<Int>, above line: Line, _ document: Document
  ) -> [SourceEdit] {
    let indent = document[line.range.lowerBound..<line.name.lowerBound]
    var start = comment.lowerBound
    while start > line.value.lowerBound, document.bytes[start - 1].isBlank { start -= 1 }
    return [
      .insert(indent + document[comment] + document.end(of: line), at: line.range.lowerBound),
      .remove(start..<comment.upperBound),
    ]
  }
}

extension Document {
  /// Returns the line end of a line; a line feed if it has none.
  func end(of line: Line) -> [UInt8] {
    let end = bytes[line.contentEnd..<line.range.upperBound]
    return end.isEmpty ? [.lineFeed] : Array(end)
  }
}
