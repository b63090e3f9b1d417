extension TextFormatFaultFinder {
  /// Finds lines that end in something else than a line feed, or have a sign before it.
  static func lineEnds(_ document: Document) -> Diagnostic? {
    if let found = carriageReturns(document) ?? shownLineEnds(document) { return found }
    if document.isWellFormed { return nil }
    // With other line ends, the file has hardly any line feed, and so at most two lines.
    let hasHardlyAnyLineFeed = document.lines.count <= 2
    return hasHardlyAnyLineFeed ? otherSeparator(document) : signBehindLines(document)
  }

  /// The fewest lines that must show a fault; fewer may have it by chance.
  private static let fewestCases = 3

  /// Finds one of the ``separators`` in place of line feeds.
  private static func otherSeparator(_ document: Document) -> Diagnostic? {
    for (separator, name) in separators {
      let places = document.bytes.places(of: separator)
      guard places.count >= fewestCases else { continue }
      var edits = places.map { SourceEdit(range: $0, replacement: [.lineFeed]) }
      let isEscapeSequence = separator.first == UInt8(ascii: "\\")
      if isEscapeSequence { edits += unescaping(document.bytes) }
      return wrongLineEnds(
        "the lines end in \(name), so corosync reads the file as a single line", edits)
    }
    return nil
  }

  private static let separators: [(bytes: [UInt8], name: String)] = [
    (Array("\u{2028}".utf8), "U+2028 instead of a line feed"),
    (Array("\u{2029}".utf8), "U+2029 instead of a line feed"),
    (Array("\u{85}".utf8), "U+85 instead of a line feed"),
    (Array("\u{B}".utf8), "U+B instead of a line feed"),
    (Array("\\r\\n".utf8), "\"\\r\\n\" as text"),
    (Array("\\n".utf8), "\"\\n\" as text"),
  ]

  /// Finds the signs that `cat -A` prints for line ends and tabs.
  private static func shownLineEnds(_ document: Document) -> Diagnostic? {
    let sign = UInt8(ascii: "$")
    guard document.lines.count >= fewestCases,
      document.lines.allSatisfy({ document[$0.content].last == sign })
    else { return nil }
    let ends = document.lines.map { line -> SourceEdit in
      let isWindows = document[line.content].suffix(3).elementsEqual("^M$".utf8)
      let length = isWindows ? 3 : 1
      return .remove(line.contentEnd - length..<line.contentEnd)
    }
    let tabs = document.bytes.places(of: Array("^I".utf8)).map {
      SourceEdit(range: $0, replacement: [.tab])
    }
    return finding(
      .lineEnds, at: document.lines[0].content,
      "each line ends in \"$\", as printed by \"cat -A\"; copy the file without -A",
      "restore the line endings and tabs", ends + tabs)
  }

  /// Finds a sign that a terminal showed behind each line.
  private static func signBehindLines(_ document: Document) -> Diagnostic? {
    let lines = document.lines.lazy.filter { $0.kind != .blank }.map { document[$0.content] }
    let signs = [("^M", "a Windows line ending"), ("\u{2502}", "the edge of a window")]
    for (sign, name) in signs {
      let length = sign.utf8.count
      guard lines.allSatisfy({ $0.suffix(length).elementsEqual(sign.utf8) }),
        let first = lines.first
      else { continue }
      let edits = lines.map { line -> SourceEdit in
        var start = line.endIndex - length
        while start > line.startIndex, line[start - 1].isBlank { start -= 1 }
        return .remove(start..<line.endIndex)
      }
      return finding(
        .lineEnds, at: first.suffix(length).indices,
        "each line ends in \"\(sign)\", which is how a terminal shows \(name); remove it",
        "remove it from all lines", Array(edits))
    }
    return nil
  }

  /// Finds wrong line ends with carriage returns.
  ///
  /// There are three kinds: a carriage return without a line feed, as old Macs write it; one behind
  /// each line feed; and several before a line feed.
  private static func carriageReturns(_ document: Document) -> Diagnostic? {
    let bytes = document.bytes
    // The first carriage return decides: if it is part of a Windows line end, or the last byte of
    // the file, the line ends count as correct.
    guard let first = bytes.firstIndex(of: .carriageReturn, in: 0..<bytes.count),
      first + 1 < bytes.count, bytes[first + 1] != .lineFeed
    else { return nil }

    let lineCount = document.lines.count
    let behindLineFeeds = document.lines.map(\.range.lowerBound).filter { start in
      start > 0 && bytes[start...].first == .carriageReturn
    }
    let startAllLinesButFirst = behindLineFeeds.count == lineCount - 1
    if startAllLinesButFirst, behindLineFeeds.count >= fewestCases {
      return wrongLineEnds(
        "each line feed is followed by a carriage return, which is part of the next name",
        behindLineFeeds.map { .remove($0..<$0 + 1) })
    }

    let (alone, repeated) = repairsOfCarriageReturns(in: bytes)
    let edits = alone + repeated
    let areMostLineEndsAlone = alone.count >= lineCount
    if areMostLineEndsAlone {
      return wrongLineEnds(
        "the lines end in carriage returns alone, so corosync reads the file as a single line",
        edits)
    }
    if alone.count >= fewestCases, document.becomesReadable(with: edits) {
      return wrongLineEnds(
        "some lines end in carriage returns alone, so corosync joins them", edits)
    }
    let areRepeatedOnMostLines = repeated.count * 2 > lineCount
    guard areRepeatedOnMostLines else { return nil }
    return wrongLineEnds(
      "the lines end in two carriage returns, and one of them is part of each value", edits)
  }

  /// Returns an edit for each run of carriage returns that is not a Windows line end.
  ///
  /// Runs that stand `alone` become line feeds; those `repeated` before a line feed are removed.
  private static func repairsOfCarriageReturns(
    in bytes: [UInt8]
  ) -> (alone: [SourceEdit], repeated: [SourceEdit]) {
    var alone: [SourceEdit] = []
    var repeated: [SourceEdit] = []
    var end = 0
    while let start = bytes.firstIndex(of: .carriageReturn, in: end..<bytes.count) {
      end = start
      while end < bytes.count, bytes[end] == .carriageReturn { end += 1 }
      let run = start..<end
      let isBeforeLineFeed = end < bytes.count && bytes[end] == .lineFeed
      if !isBeforeLineFeed {
        let lineFeeds = [UInt8](repeating: .lineFeed, count: run.count)
        alone.append(SourceEdit(range: run, replacement: lineFeeds))
      } else if run.count > 1 {
        repeated.append(.remove(run))
      }
    }
    return (alone, repeated)
  }

  private static func wrongLineEnds(_ message: String, _ edits: [SourceEdit]) -> Diagnostic {
    finding(
      .lineEnds, at: 0..<0, "\(message); save it with line feeds", "convert to line feeds", edits)
  }

  /// Returns edits that remove the notation of JSON and programs: quotation marks around the text,
  /// and `\t` in it.
  private static func unescaping(_ bytes: [UInt8]) -> [SourceEdit] {
    let tabs = bytes.places(of: Array("\\t".utf8)).map {
      SourceEdit(range: $0, replacement: [.tab])
    }
    let quote = UInt8(ascii: "\"")
    guard let start = bytes.firstIndex(where: { !$0.isBlank }),
      let end = bytes.lastIndex(where: { !$0.isBlank && $0 != .lineFeed })
    else { return tabs }
    let isQuoted = start < end && bytes[start] == quote && bytes[end] == quote
    guard isQuoted else { return tabs }
    return tabs + [.remove(start..<start + 1), .remove(end..<end + 1)]
  }
}
