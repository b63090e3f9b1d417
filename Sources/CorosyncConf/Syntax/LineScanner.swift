/// Finds the kind and the parts of one line, as the daemon does.
///
/// Ignores everything from the first NUL on, because the daemon does.
struct LineScanner {
  let range: Range<Int>

  /// The offset of the line end.
  let contentEnd: Int

  /// The line without its line end and the blanks around it.
  private(set) var trimmed: Range<Int>

  /// True if the byte 0xA0 counts as a blank.
  private let blankA0: Bool

  /// True if there is a NUL before the line end.
  private let isCut: Bool

  /// Scans a line of a file; `hasNUL` is true if the file has a NUL anywhere.
  init(range: Range<Int>, in bytes: [UInt8], hasNUL: Bool, blankA0: Bool) {
    self.range = range
    self.blankA0 = blankA0
    var end = range.upperBound
    if end > range.lowerBound, bytes[end - 1] == .lineFeed { end -= 1 }
    let endsLine = end < range.upperBound
    if endsLine || end == bytes.count {
      if end > range.lowerBound, bytes[end - 1] == .carriageReturn { end -= 1 }
    }
    // A CR at the end of the file is not a line end, but the daemon removes it.
    contentEnd = endsLine ? end : range.upperBound
    var visible = end
    if hasNUL, let nul = bytes.firstIndex(of: 0, in: range.lowerBound..<end) { visible = nul }
    isCut = visible < end
    // To the daemon the line ends at the NUL, so it removes a CR there too.
    if isCut, visible > range.lowerBound, bytes[visible - 1] == .carriageReturn { visible -= 1 }
    trimmed = range.lowerBound..<visible
    trimmed = trim(trimmed, bytes)
  }

  /// True if the daemon reports "Line too long": the line does not fit into its buffer, or a NUL
  /// hides the line end.
  func isTooLong(limit: Int, in bytes: [UInt8]) -> Bool {
    if range.isEmpty || bytes[range.lowerBound] == 0 { return false }
    let endsFile = range.upperBound == bytes.count && bytes[range.upperBound - 1] != .lineFeed
    if endsFile { return range.count >= limit }
    return range.count > limit || isCut
  }

  /// The kind of the line, its name, and the text behind the separator.
  ///
  /// Both ranges are empty if the line has no separator.
  func classify(in bytes: [UInt8]) -> (kind: Line.Kind, name: Range<Int>, rest: Range<Int>) {
    let nowhere = contentEnd..<contentEnd
    guard let first = trimmed.first else { return (.blank, nowhere, nowhere) }
    if bytes[first] == .numberSign { return (.comment, nowhere, nowhere) }
    if let brace = bytes.firstIndex(of: .openBrace, in: trimmed) {
      let (name, rest) = split(at: brace, bytes)
      return (.open, name, rest)
    }
    guard let colon = bytes.firstIndex(of: .colon, in: trimmed) else {
      let isClose = bytes.firstIndex(of: .closeBrace, in: trimmed) != nil
      return (isClose ? .close : .invalid, nowhere, nowhere)
    }
    let (name, value) = split(at: colon, bytes)
    return (.pair, name, value)
  }

  /// Splits the line at its separator into the name and the rest.
  ///
  /// For the daemon the name ends one byte before the rest, not at the separator. If a blank
  /// follows the separator, the name includes the separator until it is trimmed. Trimming never
  /// removes the first byte: `: v` has the key `:`.
  private func split(at separator: Int, _ bytes: [UInt8]) -> (name: Range<Int>, rest: Range<Int>) {
    let rest = trim(separator + 1..<trimmed.upperBound, bytes)
    let nameEnd = rest.isEmpty ? separator : rest.lowerBound - 1
    return (trimName(trimmed.lowerBound..<nameEnd, bytes), rest)
  }

  private func isBlank(_ byte: UInt8) -> Bool {
    byte == 0xA0 ? blankA0 : byte.isBlank
  }

  private func trim(_ range: Range<Int>, _ bytes: [UInt8]) -> Range<Int> {
    var start = range.lowerBound
    var end = range.upperBound
    while start < end, isBlank(bytes[start]) { start += 1 }
    while end > start, isBlank(bytes[end - 1]) { end -= 1 }
    return start..<end
  }

  /// Trims a name as the daemon's `remove_whitespace` does.
  ///
  /// Removes blanks, colons and opening braces behind the name, but never its first byte.
  private func trimName(_ range: Range<Int>, _ bytes: [UInt8]) -> Range<Int> {
    var end = range.upperBound
    while end > range.lowerBound + 1 {
      let byte = bytes[end - 1]
      guard isBlank(byte) || byte == .colon || byte == .openBrace else { break }
      end -= 1
    }
    return range.lowerBound..<end
  }
}
