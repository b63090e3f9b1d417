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
    if withComments {
      switch ownComments(of: section) {
      case .noLines: break
      case .lastLine: first -= 1
      case .allLines:
        while isOwnComment(first - 1) { first -= 1 }
      }
    }
    // A blank line goes too if it would be left beside another one, or beside a brace.
    let before = first > 0 ? document.lines[first - 1].kind : .open
    let after = last + 1 < document.lines.count ? document.lines[last + 1].kind : .close
    if before == .blank, after == .blank || after == .close {
      first -= 1
    } else if before == .open, after == .blank {
      last += 1
    }
    ranges.append(document.lines[first].range.lowerBound..<document.lines[last].range.upperBound)
  }

  /// The comment lines right above a section that are about that section alone.
  private enum OwnComments {
    case noLines
    case lastLine
    case allLines
  }

  private func ownComments(of section: Int) -> OwnComments {
    let own = document.sections[section]
    let alike = document.sections.filter { other in
      other.parent == own.parent && document[other.name] == document[own.name]
    }
    guard alike.count > 1, alike.allSatisfy(hasCommentAbove) else { return .noLines }
    let isFirst = alike[0].openLine == own.openLine
    return isFirst ? .lastLine : .allLines
  }

  private func hasCommentAbove(_ section: Section) -> Bool {
    guard let open = section.openLine else { return false }
    return isOwnComment(open - 1)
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
