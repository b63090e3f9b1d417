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

  /// The index in ``sections`` of the innermost open section.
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
    } else if makesPathTooLong(name) {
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
    } else if makesPathTooLong(name) {
      report(.keyPathTooLong, name)
    }
    append(line, .pair, number, name: name, value: value)
  }

  /// True if the daemon refuses a key or section with this name in the current section.
  private func makesPathTooLong(_ name: Range<Int>) -> Bool {
    sections[current].pathLength + name.count + 1 >= Section.pathLimit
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
