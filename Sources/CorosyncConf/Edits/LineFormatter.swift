/// Makes the edits that format a document line by line.
///
/// Only the bytes around names, values and texts of comments are replaced.
struct LineFormatter {
  private let document: Document

  /// The blanks for one level of indentation.
  private let step: [UInt8]
  private let lineEnd: [UInt8]

  /// True for a file in the layout of Proxmox VE, which writes a blank line at the end.
  private let keepsFinalBlankLine: Bool

  init(_ document: Document, _ layout: Layout) {
    self.document = document
    step = layout.indentation.bytes
    lineEnd = document.usualLineEnd
    keepsFinalBlankLine = layout.indentation == .blanks(2) && document.isInOrderOfProxmox
  }

  func edits() -> [SourceEdit] {
    var edits: [SourceEdit] = []
    // The blank lines since the last line with text; at most one of them stays.
    var blanks: [Line] = []
    var hasSeenText = false
    for line in document.lines {
      // A line that starts with a NUL is blank to the daemon, but may have text behind the NUL.
      if line.kind == .blank, document[line.content].allSatisfy({ $0 != 0 }) {
        blanks.append(line)
        continue
      }
      edits += collapse(blanks, keepsOne: hasSeenText)
      blanks = []
      hasSeenText = true
      edits += format(line)
    }
    return edits + collapse(blanks, keepsOne: keepsFinalBlankLine)
  }

  private func collapse(_ blanks: [Line], keepsOne: Bool) -> [SourceEdit] {
    guard let first = blanks.first, let last = blanks.last else { return [] }
    return edit(first.range.lowerBound..<last.range.upperBound, to: keepsOne ? lineEnd : [])
  }

  private func format(_ line: Line) -> [SourceEdit] {
    guard let parts = parts(of: line), !isUnsafeToFormat(line, parts) else { return [] }
    let lengthWithoutLineFeed = parts.reduce(0) { $0 + $1.length } - 1
    guard lengthWithoutLineFeed <= ValueRoundTripCheck.lineLimit else { return [] }
    return parts.flatMap { part -> [SourceEdit] in
      guard case .replaced(let range, let bytes) = part else { return [] }
      return edit(range, to: bytes)
    }
  }

  /// Returns the edit that replaces a range; empty if it has these bytes already.
  private func edit(_ range: Range<Int>, to bytes: [UInt8]) -> [SourceEdit] {
    document[range].elementsEqual(bytes) ? [] : [SourceEdit(range: range, replacement: bytes)]
  }

  // MARK: The parts of a line

  /// A stretch of a line; the parts of a line follow each other without gaps.
  private enum KeptOrReplacedRange {
    case kept(Range<Int>)
    case replaced(Range<Int>, [UInt8])

    var length: Int {
      switch self {
      case .kept(let range): range.count
      case .replaced(_, let bytes): bytes.count
      }
    }
  }

  /// Returns the parts of a line in its new layout; nil for a line that stays as it is.
  private func parts(of line: Line) -> [KeptOrReplacedRange]? {
    // The lines with a section's braces belong to it, but are indented like the section around it.
    let depth = document.sections[line.section].depth
    switch line.kind {
    case .comment: return partsOfComment(line, depth)
    case .open: return parts(of: line, keeping: line.name, depth - 1, end: Array(" {".utf8))
    case .close: return brace(in: line).map { parts(of: line, keeping: $0, depth - 1, end: []) }
    case .pair: return partsOfPair(line, depth)
    case .blank, .invalid: return nil
    }
  }

  /// Returns the parts of a line that keeps only `kept`, with new bytes around it.
  private func parts(of line: Line, keeping kept: Range<Int>, _ depth: Int, end: [UInt8])
    -> [KeptOrReplacedRange]
  {
    [
      .replaced(line.range.lowerBound..<kept.lowerBound, indentation(depth)),
      .kept(kept),
      .replaced(kept.upperBound..<line.range.upperBound, end + lineEnd),
    ]
  }

  private func partsOfComment(_ line: Line, _ depth: Int) -> [KeptOrReplacedRange]? {
    let content = document[line.content]
    guard let start = content.firstIndex(of: .numberSign),
      let last = content.lastIndex(where: { $0 != .space && $0 != .tab })
    else { return nil }
    return parts(of: line, keeping: start..<last + 1, depth, end: [])
  }

  private func brace(in line: Line) -> Range<Int>? {
    document[line.content].firstIndex(of: .closeBrace).map { $0..<$0 + 1 }
  }

  private func partsOfPair(_ line: Line, _ depth: Int) -> [KeptOrReplacedRange]? {
    // If the name is empty or has a colon, the daemon splits the line in another way.
    guard !line.name.isEmpty, !document[line.name].contains(.colon) else { return nil }
    if line.value.isEmpty { return parts(of: line, keeping: line.name, depth, end: [.colon]) }
    return [
      .replaced(line.range.lowerBound..<line.name.lowerBound, indentation(depth)),
      .kept(line.name),
      .replaced(line.name.upperBound..<line.value.lowerBound, [.colon, .space]),
      .kept(line.value),
      .replaced(line.value.upperBound..<line.range.upperBound, lineEnd),
    ]
  }

  /// Returns the indentation for a depth; empty if it would be longer than a line may be.
  ///
  /// That only happens in sections that are nested deeper than any path can be.
  private func indentation(_ depth: Int) -> [UInt8] {
    guard depth * step.count <= ValueRoundTripCheck.lineLimit else { return [] }
    return [UInt8](repeatElement(step, count: depth).joined())
  }

  /// Returns true if a line has bytes that make it unsafe to format.
  ///
  /// A NUL or a carriage return would mean something else in another place, and replacing a byte
  /// outside ASCII would damage a character.
  private func isUnsafeToFormat(_ line: Line, _ parts: [KeptOrReplacedRange]) -> Bool {
    let hasControl = document[line.content].contains { $0 == 0 || $0 == .carriageReturn }
    if hasControl { return true }
    return parts.contains { part in
      guard case .replaced(let range, _) = part else { return false }
      return document[range].contains { $0 >= 0x80 }
    }
  }
}

extension Document {
  /// The line end that most lines have; a line feed if both kinds are equally frequent.
  fileprivate var usualLineEnd: [UInt8] {
    let ends = lines.filter { $0.range.upperBound > $0.contentEnd }
    let returns = ends.count { bytes[$0.contentEnd] == .carriageReturn }
    return returns > ends.count - returns ? [.carriageReturn, .lineFeed] : [.lineFeed]
  }
}
