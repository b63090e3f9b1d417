/// A key and its value, as they will be written.
typealias KeyValue = (key: String, value: String)

/// Returns the pairs that have a value.
func given(_ pairs: [(String, String?)]) -> [KeyValue] {
  pairs.compactMap { key, value in value.map { (key, $0) } }
}

/// A section that the file does not have yet.
struct NewSection {
  let name: String
  let pairs: [KeyValue]
  let sections: [NewSection]

  init(_ name: String, _ pairs: [KeyValue], _ sections: [NewSection] = []) {
    self.name = name
    self.pairs = pairs
    self.sections = sections
  }

  /// Returns the bytes of the section's lines, with keys and inner sections indented by `step`
  /// more.
  ///
  /// Throws for names and values that the daemon would not read back.
  func lines(
    _ indentation: [UInt8], step: [UInt8], _ lineEnd: [UInt8]
  ) throws(EditError) -> [UInt8] {
    try ValueRoundTripCheck.check(name: name)
    var lines = indentation + Array("\(name) {".utf8) + lineEnd
    let inner = indentation + step
    for (key, value) in pairs {
      try ValueRoundTripCheck.check(name: key)
      let line = inner + Array("\(key): \(value)".utf8) + lineEnd
      try ValueRoundTripCheck.check(value: value, lineLength: line.count - 1)
      lines += line
    }
    for section in sections { lines += try section.lines(inner, step: step, lineEnd) }
    return lines + indentation + [.closeBrace] + lineEnd
  }
}

/// A place in a file where lines can be inserted.
struct InsertionPoint {
  /// The offset at which a line starts, or the end of the file.
  let offset: Int

  /// The line end to write first if the line before `offset` has none; otherwise empty.
  private let missingLineEnd: [UInt8]

  /// Creates the place for a new key: behind the section's last key that comes before its first
  /// inner section.
  init(inSection section: Int, of index: DocumentIndex) {
    let document = index.document
    let firstChild = index.children[section].first.flatMap { document.sections[$0].openLine }
    let pairs = index.pairs[section]
    let before = pairs.last { $0 < firstChild ?? Int.max } ?? document.sections[section].openLine
    self.init(behind: before, in: document)
  }

  /// Creates the place behind a line, or at the start of the file if `line` is nil.
  init(behind line: Int?, in document: Document) {
    let before = line.map { document.lines[$0] }
    offset = before?.range.upperBound ?? 0
    let lacksLineEnd = before.map { $0.contentEnd == $0.range.upperBound } ?? false
    missingLineEnd = lacksLineEnd ? document.lineEnd : []
  }

  /// Creates the place before the line that closes a section.
  ///
  /// The place is the end of the file for the top level, and for a section without a closing brace.
  init(atEndOfSection section: Int, of document: Document) {
    if let close = document.sections[section].closeLine {
      offset = document.lines[close].range.lowerBound
      missingLineEnd = []
    } else {
      offset = document.bytes.count
      missingLineEnd = document.lines.last?.contentEnd == offset ? document.lineEnd : []
    }
  }

  func insert(_ lines: [UInt8]) -> SourceEdit { .insert(missingLineEnd + lines, at: offset) }
}

extension Section {
  /// The indices of the lines from the opening to the closing brace; nil for the top level, and if
  /// the closing brace is missing.
  var lineIndices: ClosedRange<Int>? {
    guard let openLine, let closeLine else { return nil }
    return openLine...closeLine
  }
}

/// Removes lines and whole sections from a file, each section with its separating blank line.
struct LineAndSectionRemover {
  private let document: Document
  private var ranges: [Range<Int>] = []

  init(from document: Document) { self.document = document }

  mutating func add(_ line: Line) { ranges.append(line.range) }

  /// Removes a section with everything in it.
  ///
  /// Comments around it stay, since they may be about what comes next. With `withComments`, the
  /// comments right above it are removed too if there are several sections of its kind and each has
  /// a comment above it. Above the first of these sections, only the last comment line is removed:
  /// the other lines may be about all the sections.
  mutating func add(section: Int, withComments: Bool = false) {
    guard let lines = document.sections[section].lineIndices else { return }
    var first = lines.lowerBound
    var last = lines.upperBound
    if withComments, let isFirst = isFirst(ofCommented: section) {
      repeat { first -= 1 } while !isFirst && isOwnComment(first - 1)
    }
    let before = first > 0 ? document.lines[first - 1].kind : .open
    let after = last + 1 < document.lines.count ? document.lines[last + 1].kind : .close
    if before == .blank, after == .blank || after == .close {
      first -= 1
    } else if before == .open, after == .blank {
      last += 1
    }
    ranges.append(document.lines[first].range.lowerBound..<document.lines[last].range.upperBound)
  }

  /// Returns true if a section is the first of its kind; nil if it is the only one, or if any
  /// section of that kind has no comment above it.
  private func isFirst(ofCommented section: Int) -> Bool? {
    let own = document.sections[section]
    let alike = document.sections.filter {
      $0.parent == own.parent && document[$0.name] == document[own.name]
    }
    let isCommented = alike.count > 1 && alike.allSatisfy { isOwnComment(($0.openLine ?? 0) - 1) }
    return isCommented ? alike[0].openLine == own.openLine : nil
  }

  /// Returns true if a line is a comment, but not the end of a section that was commented out.
  private func isOwnComment(_ line: Int) -> Bool {
    guard line >= 0, document.lines[line].kind == .comment else { return false }
    return !document[document.lines[line].content].contains(.closeBrace)
  }

  /// The edits; ranges that touch or overlap are joined.
  var edits: [SourceEdit] {
    var merged: [Range<Int>] = []
    for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
      if let last = merged.last, range.lowerBound <= last.upperBound {
        merged[merged.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
      } else {
        merged.append(range)
      }
    }
    return merged.map { .remove($0) }
  }
}

extension DocumentIndex {
  /// Returns edits that split a section into several before some of its keys.
  ///
  /// The section must have a closing brace and no inner section. `keys` are the line indices of the
  /// keys that start a new section, never the first key. Comments right above such a key move into
  /// the new section too.
  package func dividing(_ section: Int, before keys: [Int]) -> [SourceEdit] {
    let own = document.sections[section]
    let siblings = children[own.parent ?? 0].filter {
      document[document.sections[$0].name] == document[own.name]
    }
    let template = SectionLayoutToCopy(like: section, among: siblings, in: self)
    return keys.flatMap { edits(before: $0, template) }
  }

  private func edits(before key: Int, _ template: SectionLayoutToCopy) -> [SourceEdit] {
    var end = key
    while document.lines[end - 1].isBlankOrComment { end -= 1 }
    let start = (end...key).first { document.lines[$0].kind != .blank } ?? key
    let closingPlace = document.lines[end].range.lowerBound
    let openingPlace = document.lines[start].range.lowerBound
    if start > end {
      return [
        .insert(template.closing, at: closingPlace), .insert(template.opening, at: openingPlace),
      ]
    }
    return [.insert(template.closing + template.gap + template.opening, at: closingPlace)]
  }
}
