/// Splits the bytes of a file into lines, sections and problems, in one pass.
///
/// Follows `parse_section` in the daemon's `exec/coroparse.c`, but goes on after an error.
struct Parser {
  /// The most bytes that the daemon reads at once: its buffer has 512, one of them for the final
  /// NUL.
  private static let readLimit = 511

  private let bytes: [UInt8]
  private let release: Release
  private let treatsA0AsBlank: Bool

  /// True if the file has a NUL anywhere; otherwise no line has to be searched for one.
  private let hasNUL: Bool
  private(set) var lines: [Line] = []
  private(set) var sections: [Section]
  private(set) var problems: [SyntaxProblem] = []

  /// The index in ``sections`` of the innermost open section.
  private var current = 0

  init(_ bytes: [UInt8], release: Release) {
    self.bytes = bytes
    self.release = release
    treatsA0AsBlank = release.treatsA0AsBlank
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
    var lineNumber = 1
    while start < bytes.count {
      let end = endOfRead(from: start)
      readLine(start..<end, lineNumber: lineNumber)
      if bytes[end - 1] == .lineFeed { lineNumber += 1 }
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

  private mutating func readLine(_ range: Range<Int>, lineNumber: Int) {
    let line = LineScanner(
      range: range, in: bytes, hasNUL: hasNUL, treatsA0AsBlank: treatsA0AsBlank)
    if line.isTooLong(limit: Self.readLimit, in: bytes) {
      report(.lineTooLong, line.trimmed.isEmpty ? range : line.trimmed)
    }
    let (kind, name, rest) = line.classify(in: bytes)
    switch kind {
    case .blank, .comment: append(line, kind, lineNumber)
    case .open: open(line, name: name, rest: rest, lineNumber)
    case .pair: pair(line, name: name, value: rest, lineNumber)
    case .close: close(line, lineNumber)
    case .invalid:
      report(.notAStatement, line.trimmed)
      append(line, .invalid, lineNumber)
    }
  }

  private mutating func open(
    _ line: LineScanner, name: Range<Int>, rest: Range<Int>, _ lineNumber: Int
  ) {
    if name.isEmpty {
      report(.sectionNameMissing, line.trimmed)
    } else if !rest.isEmpty {
      report(.extraAfterOpen, rest)
      if bytes[rest.upperBound - 1] == .closeBrace {
        // A section on one line, `name { … }`, counts as closed, so that the lines below it stay in
        // their section.
        append(line, .invalid, lineNumber)
        return
      }
    } else if makesPathTooLong(name) {
      report(.sectionPathTooLong, name)
    }
    let around = sections[current]
    // In a path, a dot comes before each name but the outermost one.
    let dotLength = around.depth > 0 ? 1 : 0
    sections.append(
      Section(
        name: name, parent: current, depth: around.depth + 1,
        pathLength: around.pathLength + name.count + dotLength,
        openLine: lines.count, closeLine: nil))
    current = sections.count - 1
    append(line, .open, lineNumber, name: name)
  }

  private mutating func pair(
    _ line: LineScanner, name: Range<Int>, value: Range<Int>, _ lineNumber: Int
  ) {
    if name.isEmpty, release.refusesEmptyKeys {
      report(.keyEmpty, line.trimmed)
    } else if makesPathTooLong(name) {
      report(.keyPathTooLong, name)
    }
    append(line, .pair, lineNumber, name: name, value: value)
  }

  /// True if the daemon refuses a key or section with this name in the current section.
  private func makesPathTooLong(_ name: Range<Int>) -> Bool {
    // The daemon counts one byte for a dot, even at the top level.
    sections[current].pathLength + name.count + 1 >= Section.pathLimit
  }

  private mutating func close(_ line: LineScanner, _ lineNumber: Int) {
    let text = line.trimmed
    let isAlone = text.count == 1
    if !isAlone { report(.extraAroundClose, text) }
    // A brace with text behind it still closes its section, but one with text before it does not.
    guard isAlone || bytes[text.lowerBound] == .closeBrace else {
      append(line, .invalid, lineNumber)
      return
    }
    guard let parent = sections[current].parent else {
      // No section is open. A brace that is not alone has been reported above.
      if isAlone { report(.unexpectedClose, text) }
      append(line, .invalid, lineNumber)
      return
    }
    append(line, .close, lineNumber)
    sections[current].closeLine = lines.count - 1
    current = parent
  }

  private mutating func append(
    _ line: LineScanner, _ kind: Line.Kind, _ lineNumber: Int, name: Range<Int>? = nil,
    value: Range<Int>? = nil
  ) {
    let nowhere = line.contentEnd..<line.contentEnd
    lines.append(
      Line(
        range: line.range, contentEnd: line.contentEnd, kind: kind, name: name ?? nowhere,
        value: value ?? nowhere, section: current, number: lineNumber))
  }

  /// Records a problem in the line that is being read, which is not in `lines` yet.
  private mutating func report(_ kind: SyntaxProblem.Kind, _ range: Range<Int>) {
    problems.append(
      SyntaxProblem(kind: kind, range: range, line: lines.count, daemonLine: lines.count + 1))
  }

  /// Records a problem for each section that is still open; the daemon names the last line for it.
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
