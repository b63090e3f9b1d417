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
  private let treatsA0AsBlank: Bool

  /// True if there is a NUL before the line end.
  private let isCutByNUL: Bool

  /// Scans a line of a file; `hasNUL` is true if the file has a NUL anywhere.
  init(range: Range<Int>, in bytes: [UInt8], hasNUL: Bool, treatsA0AsBlank: Bool) {
    self.range = range
    self.treatsA0AsBlank = treatsA0AsBlank

    // The text of the line ends before its LF, and before a CR at the end of the line or the file.
    var textEnd = range.upperBound
    if textEnd > range.lowerBound, bytes[textEnd - 1] == .lineFeed { textEnd -= 1 }
    let hasLineFeed = textEnd < range.upperBound
    if hasLineFeed || textEnd == bytes.count {
      if textEnd > range.lowerBound, bytes[textEnd - 1] == .carriageReturn { textEnd -= 1 }
    }
    // The daemon removes a CR at the end of the file, but without LF it is no line end.
    contentEnd = hasLineFeed ? textEnd : range.upperBound

    // To the daemon the line ends at the first NUL, so it removes a CR there too.
    var visibleEnd = textEnd
    if hasNUL, let nul = bytes.firstIndex(of: 0, in: range.lowerBound..<textEnd) {
      visibleEnd = nul
    }
    isCutByNUL = visibleEnd < textEnd
    if isCutByNUL, visibleEnd > range.lowerBound, bytes[visibleEnd - 1] == .carriageReturn {
      visibleEnd -= 1
    }
    // `trim` can only be called once all properties have a value.
    trimmed = range.lowerBound..<visibleEnd
    trimmed = trim(trimmed, bytes)
  }

  /// True if the daemon reports "Line too long": the line does not fit into its buffer, or a NUL
  /// hides the line end.
  func isTooLong(limit: Int, in bytes: [UInt8]) -> Bool {
    // A line that starts with NUL is empty to the daemon.
    if range.isEmpty || bytes[range.lowerBound] == 0 { return false }
    let endsFileWithoutLineFeed =
      range.upperBound == bytes.count && bytes[range.upperBound - 1] != .lineFeed
    // The limit includes a line feed, so a line without one may only have one byte less.
    if endsFileWithoutLineFeed { return range.count >= limit }
    return range.count > limit || isCutByNUL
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
  /// The daemon ends the name one byte before the rest, and then trims it. So `key: v` first has
  /// the name `key:`, and then `key`. This only matters in a line that starts with the separator,
  /// because trimming keeps the first byte: `: v` has the name `:`, but `:v` has an empty one.
  private func split(at separator: Int, _ bytes: [UInt8]) -> (name: Range<Int>, rest: Range<Int>) {
    let rest = trim(separator + 1..<trimmed.upperBound, bytes)
    let nameEnd = rest.isEmpty ? separator : rest.lowerBound - 1
    return (trimName(trimmed.lowerBound..<nameEnd, bytes), rest)
  }

  private func isBlank(_ byte: UInt8) -> Bool {
    byte == 0xA0 ? treatsA0AsBlank : byte.isBlank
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
