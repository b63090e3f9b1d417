/// Finds lines that were copied with a file and don't belong to it, such as a shell's prompt or the
/// marks of code in Markdown.
enum TextAroundFileFinder {
  /// Returns a fault for each such line outside of all sections.
  static func faults(in document: Document) -> [CorrectedLayout.Fault] {
    // The words such as `EOF` that the shell commands so far have named behind `<<`.
    var hereDocumentEnds: Set<[UInt8]> = []
    return candidateLines(in: document).compactMap { index in
      let line = document.lines[index]
      if line.kind == .comment { return nil }
      let text = document[line.content].drop(while: \.isBlank)
      if let fault = forumMark(in: text, of: line) { return fault }
      let isOutsideSections = line.section == 0
      guard isOutsideSections, line.kind == .pair || line.kind == .invalid else { return nil }
      if let word = endOfHereDocument(text) { hereDocumentEnds.insert(word) }
      let endsHereDocument = hereDocumentEnds.contains(Array(text))
      let name = endsHereDocument ? "the end of a command" : Self.name(ofMark: text)
      guard let name else { return nil }
      return CorrectedLayout.Fault(
        kind: .textAroundFile, range: text.indices,
        message: "this line is \(name) and not part of the file; remove it",
        edits: [.remove(line.range)])
    }
  }

  /// Returns the indices of the lines that may have been copied with the file, in order.
  private static func candidateLines(in document: Document) -> [Int] {
    let lines = document.lines
    guard document.isWellFormed else { return Array(lines.indices) }
    // If corosync can read the file, copied text can only be in its first or last line, or in lines
    // at its start that look like keys, as the headers of a mail do.
    let first = lines.firstIndex { $0.kind != .blank }
    let last = lines.lastIndex { $0.kind != .blank }
    var candidates = [first, last].compactMap(\.self)
    candidates += lines.prefix { $0.kind == .pair }.indices
    return Set(candidates).sorted()
  }

  /// Finds a mark that forums and ticket systems put around code; it may be on one line with text
  /// of the file.
  private static func forumMark(in text: ArraySlice<UInt8>, of line: Line) -> CorrectedLayout.Fault?
  {
    // A quick test: every mark has at least six bytes, and begins with a bracket or a brace.
    guard text.count > 5, text.first?.isAlphanumeric == false else { return nil }
    let mark: ArraySlice<UInt8>
    if let start = forumMarks.first(where: { text.starts(with: $0.utf8) }) {
      mark = text.prefix(start.utf8.count)
    } else if text.first == .closeBrace,
      forumMarks.contains(where: { text.dropFirst().elementsEqual($0.utf8) })
    {
      mark = text.dropFirst()
    } else {
      return nil
    }
    let isAloneOnLine = mark.count == text.count
    return CorrectedLayout.Fault(
      kind: .textAroundFile, range: mark.indices,
      message: "\"\(escaped(mark))\" is forum markup, not part of the file; remove it",
      edits: [.remove(isAloneOnLine ? line.range : mark.indices)])
  }

  private static let forumMarks = [
    "[CODE]", "[/CODE]", "[code]", "[/code]", "{code}", "{noformat}",
  ]

  /// The kinds of lines that can be told by their first characters.
  private static let kinds: KeyValuePairs = [
    "Markdown markup": ["```", "~~~"],
    "an HTML tag": ["<pre>", "</pre>"],
    "a header from \"head\" or \"tail\"": ["==> "],
    "a forum heading": ["Code:"],
    "a PuTTY log header": ["=~=~=~"],
    "a mail header": ["From: ", "To: ", "Cc: ", "Date: ", "Sent: ", "Subject: "],
    screen: ["GNU nano ", "^G ", "^X ", "(END)", "-- INSERT --"],
  ]

  private static let screen = "from the screen of an editor or pager"

  /// Returns true for the lines that vi shows below a file: `~` and `"corosync.conf" 40L, 600B`.
  private static func isOfVi(_ line: ArraySlice<UInt8>) -> Bool {
    let words = line.split(maxSplits: 2, whereSeparator: \.isBlank)
    if words.count == 1 { return words[0].elementsEqual("~".utf8) }
    return words.count == 3 && line.first == UInt8(ascii: "\"")
      && words[1].suffix(2).elementsEqual("L,".utf8)
  }

  /// Returns words for the kind of a line around copied text; nil for any other line.
  private static func name(ofMark line: ArraySlice<UInt8>) -> String? {
    if endOfHereDocument(line) != nil { return "a shell command" }
    for (name, starts) in kinds where starts.contains(where: { line.starts(with: $0.utf8) }) {
      return name
    }
    if isOfVi(line) { return screen }
    return isPrompt(line) ? "a shell's prompt" : nil
  }

  /// Returns true if a line begins with a shell's prompt: `root@ash:~# `, `[root@ash ~]# `, `$ `,
  /// `PS C:\> `.
  private static func isPrompt(_ line: ArraySlice<UInt8>) -> Bool {
    // A prompt ends with one of these signs, as the last character of a word.
    let sign = line.indices.first { index in
      guard "#$%>".utf8.contains(line[index]) else { return false }
      return index + 1 == line.endIndex || line[index + 1].isBlank
    }
    guard let sign else { return false }
    let before = line[..<sign]
    if before.isEmpty { return line[sign] == UInt8(ascii: "$") }
    if before.starts(with: "PS ".utf8) { return true }
    // "From: Ash <ash@example.net>" is a line of a mail.
    if line[sign] == UInt8(ascii: ">"), before.contains(where: \.isBlank) { return false }
    let namesUserAndHost = before.contains(UInt8(ascii: "@"))
    return namesUserAndHost || before.last == UInt8(ascii: "]")
  }

  /// Returns the end marker, `EOF`, of a line such as `cat >corosync.conf <<EOF`; nil for other
  /// lines.
  private static func endOfHereDocument(_ line: ArraySlice<UInt8>) -> [UInt8]? {
    guard let start = line.indices.first(where: { line[$0...].starts(with: "<<".utf8) }) else {
      return nil
    }
    let isCommand =
      ["cat", "tee", "sudo"].contains { line.starts(with: $0.utf8) } || isPrompt(line)
    let word = line[(start + 2)...].drop { !$0.isAlphanumeric }.prefix(while: \.isAlphanumeric)
    return isCommand && !word.isEmpty ? Array(word) : nil
  }
}
