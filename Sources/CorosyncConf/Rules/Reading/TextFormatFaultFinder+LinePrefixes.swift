extension TextFormatFaultFinder {
  static func prefix(_ document: Document) -> Diagnostic? {
    let lines = document.lines.filter { $0.kind != .blank }
    guard let (prefix, line) = CopiedLinePrefix.first(in: document) else { return nil }
    let edits = lines.compactMap { line -> SourceEdit? in
      prefix.end(in: document[line.content]).map { .remove(line.range.lowerBound..<$0) }
    }
    guard edits.count > 2, edits.count * 2 > lines.count else { return nil }
    return finding(
      .beforeLines, at: line, "each line starts with \(prefix.name); remove it",
      "remove it from all lines", edits)
  }

  /// Finds line numbers on lines of their own, as browsers copy them.
  static func lineNumbers(_ document: Document) -> Diagnostic? {
    var numbers: [Line] = []
    for line in document.lines where line.kind == .invalid {
      let text = document[line.content].drop(while: \.isBlank)
      if text.elementsEqual(String(numbers.count + 1).utf8) { numbers.append(line) }
    }
    // A few numbers may be values that have slipped to the next line.
    guard numbers.count > 3, numbers.count * 3 > document.lines.count else { return nil }
    return finding(
      .beforeLines, at: numbers[0].content,
      "each line is preceded by a line with a number; remove those lines",
      "remove the lines with numbers", numbers.map { .remove($0.range) })
  }

  /// Finds the difference of two files, as git and diff write it.
  static func patch(_ document: Document) -> Diagnostic? {
    let lines = document.lines.lazy.map { document[$0.content] }
    guard let first = lines.first(where: { $0.starts(with: "@@ -".utf8) }) else { return nil }
    let message =
      if first.starts(with: "@@ -0,0 ".utf8) {
        "this is a patch that creates the file; remove its headers and the \"+\" before each line"
      } else {
        "this is a patch; apply it to the file that it changes: patch corosync.conf THIS-FILE"
      }
    return finding(.format, at: first.indices, message)
  }
}
