import CorosyncConf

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
    let earliest = max(line.lowerBound, first - Self.limits.before)
    let start = Self.boundary(bytes, earliest, notBefore: line.lowerBound)
    // A position in the line end has no text to mark.
    let lineEnd = max(line.upperBound, first)
    let latestMarked = min(range.upperBound, lineEnd, first + Self.limits.marked)
    let markedEnd = Self.boundary(bytes, latestMarked, notBefore: first)
    let latest = min(lineEnd, markedEnd + Self.limits.after)
    let end = Self.boundary(bytes, latest, notBefore: markedEnd)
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
    func isInsideCharacter(_ place: Int) -> Bool { UTF8.isContinuation(bytes[place]) }
    var place = offset
    while place > lowest, offset - place < 4, isInsideCharacter(place) { place -= 1 }
    // A longer run of continuation bytes is not valid UTF-8, and can be split anywhere.
    return isInsideCharacter(place) ? offset : place
  }

  /// Returns bytes as text, with blanks in place of tabs: `\t` would hide the structure of a file.
  private static func printable(_ bytes: ArraySlice<UInt8>) -> String {
    escaped(bytes.flatMap { $0 == .tab ? [UInt8](repeating: .space, count: 4) : [$0] })
  }
}
