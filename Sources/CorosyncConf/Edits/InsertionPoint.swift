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
    let limit = firstChild ?? Int.max
    let lastKey = index.pairs[section].last { $0 < limit }
    self.init(behind: lastKey ?? document.sections[section].openLine, in: document)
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
