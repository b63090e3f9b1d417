public import CorosyncConf

/// A finding with everything that a report says about it, so that the file's content is not needed
/// again.
public struct LintFinding: Sendable, Hashable {
  /// The file as it was named; `-` for the standard input.
  public let file: String

  /// The rule that found it.
  public let rule: RuleID
  /// The severity of the finding.
  public let severity: Diagnostic.Severity
  /// The place of the finding.
  public let span: SourceSpan

  /// The error message, in one clause without a full stop; values from the file are escaped.
  public let message: String

  /// Other places that explain the finding, in reading order; may be empty.
  public let notes: [Note]

  /// Repairs, the best one first; may be empty.
  public let fixes: [Fix]

  /// The stage at which the daemon refuses the file because of this fault; nil if it accepts the
  /// file.
  public let stage: RuleStage?

  /// The line in which ``span`` starts.
  public let excerpt: Excerpt

  /// Identifies the finding even after the lines around it change.
  public let fingerprint: Fingerprint

  /// The number of later findings of the same kind that were only counted, because there are too
  /// many.
  let unmadeCount: Int
}

extension LintFinding {
  /// Another place that a finding refers to.
  public struct Note: Sendable, Hashable {
    /// The file of that place, which may differ from that of the finding.
    public let file: String
    /// The place that the note is about.
    public let span: SourceSpan
    /// The explanation, in one clause.
    public let message: String
    /// The line to show with the note.
    public let excerpt: Excerpt

    init(_ note: Diagnostic.Note, in document: Document, _ secrets: Secrets, file: String) {
      self.file = file
      span = SourceSpan(note.range, in: document)
      message = note.message
      excerpt = Excerpt(note.range, in: document, secrets)
    }
  }

  /// A repair for the finding.
  public struct Fix: Sendable, Hashable {
    /// The repair as an imperative.
    public let title: String

    /// True if the repair keeps the file's meaning, or restores what was certainly meant.
    public let isSafe: Bool

    /// True if the daemon loads different keys or values afterwards, or accepts a file that it
    /// refused.
    public let changesMap: Bool

    /// The edits of the repair.
    ///
    /// Empty if their text would show a secret; then only this package can apply the repair.
    public let edits: [Edit]
  }

  /// A part of a repair, which replaces some text.
  public struct Edit: Sendable, Hashable {
    /// The place of the old text.
    public let span: SourceSpan
    /// The new text; may be empty.
    public let text: String
  }
}

extension LintFinding {
  /// Returns findings that did not come from a ``Linter`` in the form of those that do.
  package static func all(_ findings: [Diagnostic], in document: Document, file: String) -> [Self] {
    let secrets = Secrets(in: document)
    var fingerprints = FingerprintMaker(document, identity: file)
    return findings.map {
      LintFinding($0, in: document, secrets, file: file, fingerprint: fingerprints.next(for: $0))
    }
  }

  init(
    _ finding: Diagnostic, in document: Document, _ secrets: Secrets, file: String,
    fingerprint: Fingerprint, otherNotes: [Note] = []
  ) {
    self.file = file
    rule = finding.rule
    severity = finding.severity
    span = SourceSpan(finding.range, in: document)
    message = finding.message
    notes = finding.notes.map { Note($0, in: document, secrets, file: file) } + otherNotes
    fixes = finding.fixIts.map { Fix($0, in: document, secrets) }
    // The daemon accepts a file that only has warnings.
    if finding.severity == .error, let stage = LintRules.stage(of: finding.rule),
      stage.isDaemonRefusal
    {
      self.stage = stage
    } else {
      stage = nil
    }
    excerpt = Excerpt(finding.range, in: document, secrets)
    self.fingerprint = fingerprint
    unmadeCount = finding.unmadeCount
  }
}

extension LintFinding.Fix {
  fileprivate init(_ fixIt: Diagnostic.FixIt, in document: Document, _ secrets: Secrets) {
    title = fixIt.title
    isSafe = fixIt.isSafe
    changesMap = fixIt.changesMap
    let shown = secrets.areTold(by: fixIt.edits) ? [] : fixIt.edits
    edits = shown.map { edit in
      LintFinding.Edit(
        span: SourceSpan(edit.range, in: document),
        text: String(decoding: edit.replacement, as: UTF8.self))
    }
  }
}

extension Secrets {
  /// Returns true if the text of an edit contains a part of a secret.
  func areTold(by edits: [SourceEdit]) -> Bool {
    edits.contains { edit in
      let text = String(decoding: edit.replacement, as: UTF8.self)
      return hidden(in: text) != text
    }
  }
}

/// A range in a file, in lines and columns.
public struct SourceSpan: Sendable, Hashable {
  /// One end of a span.
  public struct Point: Sendable, Hashable, Comparable {
    /// The number of the physical line, from 1.
    public let line: Int

    /// The column in bytes, from 1.
    public let column: Int

    /// The column in Unicode scalars, from 1; a byte that is not valid UTF-8 counts as one.
    public let character: Int

    public static func < (left: Point, right: Point) -> Bool {
      (left.line, left.column) < (right.line, right.column)
    }
  }

  /// The position of the first byte.
  public let start: Point

  /// The position after the last byte; equal to ``start`` if the span marks the place of something
  /// that is missing.
  public let end: Point
}

extension SourceSpan {
  init(_ range: Range<Int>, in document: Document) {
    start = Point(range.lowerBound, in: document)
    end = range.isEmpty ? start : Point(range.upperBound, in: document)
  }
}

extension SourceSpan.Point {
  fileprivate init(_ offset: Int, in document: Document) {
    let position = document.position(of: offset)
    line = position.line
    column = position.column
    let before = document[offset - (position.column - 1)..<offset]
    character = String(decoding: before, as: UTF8.self).unicodeScalars.count + 1
  }
}

/// The line of a finding in printable form, with the part that the finding is about.
///
/// Long lines are cut around that part, so that an excerpt is small whatever the file contains.
public struct Excerpt: Sendable, Hashable {
  /// The highest number of bytes before, in and behind the marked part.
  private static let limits = (before: 64, marked: 64, after: 32)

  /// The text before the part, escaped.
  public let before: String

  /// The marked part, escaped; empty if it marks the place of something that is missing.
  public let marked: String

  /// The text after the part, escaped.
  public let after: String

  init(_ range: Range<Int>, in document: Document, _ secrets: Secrets) {
    let bytes = document.bytes
    let start = range.lowerBound - (document.position(of: range.lowerBound).column - 1)
    let line = start..<Self.lineEnd(bytes, from: start)
    guard let secret = secrets.start(inLine: line) else {
      self = Excerpt(range, bytes, line: line)
      return
    }
    // A secret is shown as a single word at the end of its line.
    let shown = Excerpt(range.clamped(to: start..<secret), bytes, line: line.lowerBound..<secret)
    let isMarked = range.upperBound > secret
    before = shown.before
    marked = shown.marked + (isMarked ? Secrets.replacement : "")
    after = shown.after + (isMarked ? "" : Secrets.replacement)
  }

  private init(_ range: Range<Int>, _ bytes: [UInt8], line: Range<Int>) {
    let first = range.lowerBound
    let start = Self.boundary(
      bytes, max(line.lowerBound, first - Self.limits.before), notBefore: line.lowerBound)
    // A position in the line end has no text to mark.
    let lineEnd = max(line.upperBound, first)
    let markedEnd = Self.boundary(
      bytes, min(max(range.upperBound, first), lineEnd, first + Self.limits.marked),
      notBefore: first)
    let end = Self.boundary(
      bytes, min(lineEnd, markedEnd + Self.limits.after), notBefore: markedEnd)
    before = (start > line.lowerBound ? "…" : "") + Self.printable(bytes[start..<first])
    marked = Self.printable(bytes[first..<markedEnd])
    after = Self.printable(bytes[markedEnd..<end]) + (end < lineEnd ? "…" : "")
  }

  /// The whole text.
  public var text: String { before + marked + after }

  /// Returns the end of the line that starts at `start`; a `\r` within the line does not end it.
  private static func lineEnd(_ bytes: [UInt8], from start: Int) -> Int {
    let end = bytes.firstIndex(of: .lineFeed, in: start..<bytes.count) ?? bytes.count
    return end > start && bytes[end - 1] == .carriageReturn ? end - 1 : end
  }

  /// Returns a position that does not split a character: `offset`, or a few bytes before it but not
  /// before `lowest`.
  private static func boundary(_ bytes: [UInt8], _ offset: Int, notBefore lowest: Int) -> Int {
    guard offset < bytes.count else { return offset }
    var place = offset
    while place > lowest, offset - place < 4, bytes[place] & 0xC0 == 0x80 { place -= 1 }
    return bytes[place] & 0xC0 == 0x80 ? offset : place
  }

  /// Returns bytes as text, with blanks in place of tabs: `\t` would hide the structure of a file.
  private static func printable(_ bytes: ArraySlice<UInt8>) -> String {
    escaped(bytes.flatMap { $0 == .tab ? [UInt8](repeating: .space, count: 4) : [$0] })
  }
}
