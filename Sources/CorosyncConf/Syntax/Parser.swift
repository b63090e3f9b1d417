/// Splits the bytes of a file into lines, sections and problems, in one pass.
///
/// Follows `parse_section` in the daemon's `exec/coroparse.c`, but goes on after an error.
struct Parser {
  /// The most bytes that the daemon reads at once: its buffer has 512, one of them for the final
  /// NUL.
  private static let readLimit = 511

  private let bytes: [UInt8]
  private let release: Release
  private let blankA0: Bool
  private let hasNUL: Bool
  private(set) var lines: [Line] = []
  private(set) var sections: [Section]
  private(set) var problems: [SyntaxProblem] = []
  private var current = 0

  init(_ bytes: [UInt8], release: Release) {
    self.bytes = bytes
    self.release = release
    blankA0 = release.treatsA0AsBlank
    hasNUL = bytes.containsByte(0)
    // Estimates: the arrays grow if the lines are shorter.
    lines.reserveCapacity(bytes.count / 16 + 1)
    sections = [
      Section(name: 0..<0, parent: nil, depth: 0, pathLength: 0, openLine: nil, closeLine: nil)
    ]
    sections.reserveCapacity(bytes.count / 64 + 1)
  }

  mutating func run() {
    var start = 0
    var number = 1
    while start < bytes.count {
      let end = endOfRead(from: start)
      readLine(start..<end, number: number)
      if bytes[end - 1] == .lineFeed { number += 1 }
      start = end
    }
    reportUnclosedSections()
  }

  /// The offset behind the line that starts at `start`, as the daemon's `fgets` reads the line.
  ///
  /// Only a line that starts with NUL is split. Other lines that are too long stay whole, because
  /// the daemon refuses them and reads no further.
  private func endOfRead(from start: Int) -> Int {
    let limit = bytes[start] == 0 ? min(start + Self.readLimit, bytes.count) : bytes.count
    return bytes.firstIndex(of: .lineFeed, in: start..<limit).map { $0 + 1 } ?? limit
  }

  private mutating func readLine(_ range: Range<Int>, number: Int) {
    let line = LineScanner(range: range, in: bytes, hasNUL: hasNUL, blankA0: blankA0)
    if line.isTooLong(limit: Self.readLimit, in: bytes) {
      report(.lineTooLong, line.trimmed.isEmpty ? range : line.trimmed)
    }
    let (kind, name, rest) = line.classify(in: bytes)
    switch kind {
    case .blank, .comment: append(line, kind, number)
    case .open: open(line, name: name, rest: rest, number)
    case .pair: pair(line, name: name, value: rest, number)
    case .close: close(line, number)
    case .invalid:
      report(.notAStatement, line.trimmed)
      append(line, .invalid, number)
    }
  }

  private mutating func open(
    _ line: LineScanner, name: Range<Int>, rest: Range<Int>, _ number: Int
  ) {
    if name.isEmpty {
      report(.sectionNameMissing, line.trimmed)
    } else if !rest.isEmpty {
      report(.extraAfterOpen, rest)
      if bytes[rest.upperBound - 1] == .closeBrace {
        // A section on one line, `name { … }`, counts as closed, so that the lines below it stay in
        // their section.
        append(line, .invalid, number)
        return
      }
    } else if sections[current].pathLength + name.count + 1 >= Section.pathLimit {
      report(.sectionPathTooLong, name)
    }
    let around = sections[current]
    sections.append(
      Section(
        name: name, parent: current, depth: around.depth + 1,
        pathLength: around.pathLength + name.count + (around.depth > 0 ? 1 : 0),
        openLine: lines.count, closeLine: nil))
    current = sections.count - 1
    append(line, .open, number, name: name)
  }

  private mutating func pair(
    _ line: LineScanner, name: Range<Int>, value: Range<Int>, _ number: Int
  ) {
    if name.isEmpty, release.refusesEmptyKeys {
      report(.keyEmpty, line.trimmed)
    } else if sections[current].pathLength + name.count + 1 >= Section.pathLimit {
      report(.keyPathTooLong, name)
    }
    append(line, .pair, number, name: name, value: value)
  }

  private mutating func close(_ line: LineScanner, _ number: Int) {
    let brace = line.trimmed
    let isAlone = brace.count == 1
    if !isAlone { report(.extraAroundClose, brace) }
    guard isAlone || bytes[brace.lowerBound] == .closeBrace else {
      append(line, .invalid, number)
      return
    }
    guard let parent = sections[current].parent else {
      if isAlone { report(.unexpectedClose, brace) }
      append(line, .invalid, number)
      return
    }
    append(line, .close, number)
    sections[current].closeLine = lines.count - 1
    current = parent
  }

  private mutating func append(
    _ line: LineScanner, _ kind: Line.Kind, _ number: Int, name: Range<Int>? = nil,
    value: Range<Int>? = nil
  ) {
    let nowhere = line.contentEnd..<line.contentEnd
    lines.append(
      Line(
        range: line.range, contentEnd: line.contentEnd, kind: kind, name: name ?? nowhere,
        value: value ?? nowhere, section: current, number: number))
  }

  private mutating func report(_ kind: SyntaxProblem.Kind, _ range: Range<Int>) {
    problems.append(
      SyntaxProblem(kind: kind, range: range, line: lines.count, daemonLine: lines.count + 1))
  }

  private mutating func reportUnclosedSections() {
    while let parent = sections[current].parent {
      if let line = sections[current].openLine {
        let name = sections[current].name
        problems.append(
          SyntaxProblem(
            kind: .missingClose, range: name.isEmpty ? lines[line].content : name, line: line,
            daemonLine: lines.count))
      }
      current = parent
    }
  }
}

/// Finds the kind and the parts of one line, as the daemon does.
///
/// Ignores everything from the first NUL on, because the daemon does.
struct LineScanner {
  let range: Range<Int>

  /// The offset of the line end.
  let contentEnd: Int

  /// The line without its line end and the blanks around it.
  private(set) var trimmed: Range<Int>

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
    var visible = hasNUL ? bytes.firstIndex(of: 0, in: range.lowerBound..<end) ?? end : end
    isCut = visible < end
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
    byte.isBlank || (byte == 0xA0 && blankA0)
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
