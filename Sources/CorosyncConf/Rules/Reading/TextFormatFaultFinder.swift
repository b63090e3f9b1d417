/// Finds text in a form that corosync can't read.
///
/// Such a text was saved in another encoding or with other line ends, or copied with something
/// before each line. All other faults of the text are only consequences of this form.
enum TextFormatFaultFinder {
  enum RuleName: String, CaseIterable {
    case format = "file-format"
    case encoding = "text-encoding"
    case lineEnds = "line-ends"
    case beforeLines = "text-before-lines"

    var id: RuleID { RuleID(rawValue: rawValue) }
  }

  /// Returns the finding about the first cause; nil for a text in the right form.
  ///
  /// Takes time in proportion to the text, but hardly any time if corosync can read the text.
  static func finding(in document: Document) -> Diagnostic? {
    guard let found = firstFault(in: document) else { return nil }
    let isTooLarge =
      found.fixIts.contains { $0.edits.count > FileSizeLimit.edits }
      || document.lines.contains { $0.range.count > FileSizeLimit.correctedLine }
    return isTooLarge ? found.withoutFixIts : found
  }

  private static func firstFault(in document: Document) -> Diagnostic? {
    if let fault = otherFormat(document) ?? encoding(document) ?? lineEnds(document) {
      return fault
    }
    if document.isWellFormed { return capitals(document) }
    return mailCoding(document) ?? patch(document) ?? prefix(document) ?? lineNumbers(document)
  }

  /// Returns a text after the repairs of its form, and the fault that has no repair, if any.
  static func decoding(_ document: Document) -> (text: Document, remaining: Diagnostic?) {
    var text = document
    // A text can be damaged several times, such as a mail that was saved as UTF-16.
    for _ in 0..<3 {
      guard let fault = finding(in: text) else { break }
      guard let edits = fault.fixIts.first?.edits, let bytes = try? edits.apply(to: text.bytes),
        !FileSizeLimit.isExceeded(by: bytes)
      else { return (text, fault) }
      text = Document(bytes, release: document.release)
    }
    return (text, nil)
  }

  /// Creates a finding at the first place that shows the fault; without edits it has no repair.
  private static func finding(
    _ kind: RuleName, at range: Range<Int>, _ message: String, _ title: String = "",
    _ edits: [SourceEdit] = []
  ) -> Diagnostic {
    let repair = Diagnostic.FixIt(title, isSafe: true, changesMap: true, edits: edits)
    return Diagnostic(kind.id, .error, at: range, message, fixIts: edits.isEmpty ? [] : [repair])
  }
}

// MARK: Formats and encodings

extension TextFormatFaultFinder {
  private static let asText = "save its content as plain text"

  /// The first bytes of other programs' files.
  private static let formats: [(start: [UInt8], name: String, advice: String)] = [
    ([0x50, 0x4B, 3, 4], "a Word document or another ZIP archive", asText),
    ([0xD0, 0xCF, 0x11, 0xE0], "a legacy Word document", asText),
    ([0x1F, 0x8B], "compressed with gzip", "unpack it with gunzip"),
    ([0xFD, 0x37, 0x7A, 0x58, 0x5A, 0], "compressed with xz", "unpack it with unxz"),
    ([0x28, 0xB5, 0x2F, 0xFD], "compressed with zstd", "unpack it with unzstd"),
    (Array("BZh91AY&SY".utf8), "compressed with bzip2", "unpack it with bunzip2"),
    (Array("%PDF-".utf8), "a PDF document", asText),
    (Array("{\\rtf".utf8), "a document in Rich Text Format", asText),
    (Array("<!DOCTYPE".utf8), "a web page", asText),
    (Array("<!doctype".utf8), "a web page", asText),
    (Array("<html".utf8), "a web page", asText),
  ]

  private static func otherFormat(_ document: Document) -> Diagnostic? {
    guard let format = formats.first(where: { document.bytes.starts(with: $0.start) }) else {
      return nil
    }
    return finding(
      .format, at: 0..<format.start.count, "the file is \(format.name); \(format.advice)")
  }

  /// Finds the capital letter with which a word processor or a phone begins each line.
  private static func capitals(_ document: Document) -> Diagnostic? {
    let names = document.lines.lazy.map(\.name).filter { !$0.isEmpty }
    let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
    guard names.allSatisfy({ capitals.contains(document.bytes[$0.lowerBound]) }),
      names.count > 2, let totem = names.first(where: { document.text($0) == "Totem" })
    else { return nil }
    return finding(
      .format, at: totem,
      "each line starts with a capital letter, as if edited in a word processor; use lower case",
      "start each line in lower case",
      names.map {
        SourceEdit(range: $0.prefix(1), replacement: [document.bytes[$0.lowerBound] | 0x20])
      })
  }

  private static func encoding(_ document: Document) -> Diagnostic? {
    guard let encoding = WideTextEncoding(of: document.bytes) else { return nil }
    let text = encoding.decoded(document.bytes)
    let isWhole = !text.unicodeScalars.contains("\u{FFFD}")
    return finding(
      .encoding, at: 0..<encoding.markLength,
      "the file is saved as \(encoding.name), which corosync can't read; save it as UTF-8",
      "save it as UTF-8",
      isWhole ? encoding.edits(to: text) : [])
  }
}

// MARK: Mails

extension TextFormatFaultFinder {
  /// Finds the codes of a mail's source: Base64, and quoted-printable with its soft line breaks.
  private static func mailCoding(_ document: Document) -> Diagnostic? {
    let lines = document.lines.map { document[$0.content] }
    if let first = lines.first, first.count >= 60,
      lines.allSatisfy({ $0.allSatisfy { $0.isAlphanumeric || "+/=".utf8.contains($0) } })
    {
      return finding(
        .format, at: first.indices,
        "the file is Base64-encoded, like a mail attachment; decode it: base64 -d")
    }
    let equalsSign = UInt8(ascii: "=")
    // Soft line breaks (`=` at the end) are not enough: a mail also has codes such as `=20`.
    guard let edits = decodingQuotedPrintable(document.bytes),
      edits.contains(where: { !$0.replacement.isEmpty })
    else { return nil }
    let wrappedLines = lines.filter { $0.last == equalsSign }
    let codedLines = lines.filter { $0.contains(equalsSign) }
    let secrets = Secrets(in: document)
    // An encryption key can end with an equals sign too, and must never be joined with the next
    // line.
    let mayJoinKey = wrappedLines.contains { secrets.start(inLine: $0.indices) != nil }
    if mayJoinKey, codedLines.count * 2 <= lines.count { return nil }
    if mayJoinKey || wrappedLines.isEmpty, !document.becomesReadable(with: edits) { return nil }
    guard let line = wrappedLines.first ?? codedLines.first else { return nil }
    return finding(
      .format, at: line.indices,
      "the file is encoded as quoted-printable, like a raw mail; save the text that the mail "
        + "client shows",
      "decode it", edits)
  }

  /// Returns the edits that decode quoted-printable; nil if an equals sign starts no code.
  private static func decodingQuotedPrintable(_ bytes: [UInt8]) -> [SourceEdit]? {
    var edits: [SourceEdit] = []
    for place in bytes.places(of: [UInt8(ascii: "=")]) {
      let start = place.lowerBound
      let code = bytes[place.upperBound...].prefix(2)
      if code.first == .lineFeed || code.isEmpty {
        edits.append(.remove(start..<min(start + 2, bytes.count)))
      } else if code.elementsEqual([.carriageReturn, .lineFeed]) {
        edits.append(.remove(start..<start + 3))
      } else if code.count == 2, code.allSatisfy(\.isAlphanumeric),
        let byte = UInt8(String(decoding: code, as: UTF8.self), radix: 16)
      {
        edits.append(SourceEdit(range: start..<start + 3, replacement: [byte]))
      } else {
        return nil
      }
    }
    return edits
  }
}

extension Document {
  /// Returns true if corosync can read this text only after the edits.
  fileprivate func becomesReadable(with edits: [SourceEdit]) -> Bool {
    guard !isWellFormed, let edited = try? edits.apply(to: bytes) else { return false }
    return Document(edited, release: release).isWellFormed
  }
}

// MARK: Line ends

extension TextFormatFaultFinder {
  private static func lineEnds(_ document: Document) -> Diagnostic? {
    if let found = carriageReturns(document) ?? shownLineEnds(document) { return found }
    if document.isWellFormed { return nil }
    // With other line ends, the whole file is a single line.
    guard document.lines.count <= 2 else { return signBehindLines(document) }
    return separators.lazy.compactMap { separator, name in
      let places = document.bytes.places(of: separator)
      guard places.count > 2 else { return nil }
      var edits = places.map { SourceEdit(range: $0, replacement: [.lineFeed]) }
      if separator.first == UInt8(ascii: "\\") { edits += unescaping(document.bytes) }
      return wrongLineEnds(
        "the lines end in \(name), so corosync reads the file as a single line", edits)
    }.first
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
    guard document.lines.count > 2,
      document.lines.allSatisfy({ document[$0.content].last == sign })
    else { return nil }
    let ends = document.lines.map { line -> SourceEdit in
      let isWindows = document[line.content].suffix(3).elementsEqual("^M$".utf8)
      return .remove(line.contentEnd - (isWindows ? 3 : 1)..<line.contentEnd)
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
        let last = line.dropLast(length).lastIndex { !$0.isBlank }
        return .remove((last.map { $0 + 1 } ?? line.startIndex)..<line.endIndex)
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
    guard var index = bytes.firstIndex(of: .carriageReturn, in: 0..<bytes.count),
      index + 1 < bytes.count, bytes[index + 1] != .lineFeed
    else { return nil }
    var alone: [SourceEdit] = []
    var several: [SourceEdit] = []
    while true {
      let end = (index..<bytes.count).first { bytes[$0] != .carriageReturn } ?? bytes.count
      if end < bytes.count, bytes[end] == .lineFeed {
        if end - index > 1 { several.append(.remove(index..<end)) }
      } else {
        let ends = [UInt8](repeating: .lineFeed, count: end - index)
        alone.append(SourceEdit(range: index..<end, replacement: ends))
      }
      guard let next = bytes.firstIndex(of: .carriageReturn, in: end..<bytes.count) else { break }
      index = next
    }
    let lines = document.lines.count
    let leading = document.lines.map(\.range.lowerBound).filter {
      $0 > 0 && bytes[$0...].first == .carriageReturn
    }
    if leading.count > 2, leading.count == lines - 1 {
      return wrongLineEnds(
        "each line feed is followed by a carriage return, which is part of the next name",
        leading.map { .remove($0..<$0 + 1) })
    }
    if alone.count >= lines {
      return wrongLineEnds(
        "the lines end in carriage returns alone, so corosync reads the file as a single line",
        alone + several)
    }
    if alone.count > 2, document.becomesReadable(with: alone + several) {
      return wrongLineEnds(
        "some lines end in carriage returns alone, so corosync joins them", alone + several)
    }
    guard several.count * 2 > lines else { return nil }
    return wrongLineEnds(
      "the lines end in two carriage returns, and one of them is part of each value",
      alone + several)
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
    guard let start = bytes.firstIndex(where: { !$0.isBlank }), bytes[start] == quote,
      let end = bytes.lastIndex(where: { !$0.isBlank && $0 != .lineFeed }), end > start,
      bytes[end] == quote
    else { return tabs }
    return tabs + [.remove(start..<start + 1), .remove(end..<end + 1)]
  }
}

extension [UInt8] {
  /// Returns the ranges in which a text occurs, in time proportional to the bytes.
  fileprivate func places(of text: [UInt8]) -> [Range<Int>] {
    var places: [Range<Int>] = []
    var place = 0
    while let next = firstIndex(of: text[0], in: place..<count) {
      place = next + 1
      guard self[next...].starts(with: text) else { continue }
      places.append(next..<next + text.count)
      place = next + text.count
    }
    return places
  }
}

// MARK: Text before each line

extension TextFormatFaultFinder {
  private static func prefix(_ document: Document) -> Diagnostic? {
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
  private static func lineNumbers(_ document: Document) -> Diagnostic? {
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
  private static func patch(_ document: Document) -> Diagnostic? {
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

/// The text before each line of a copied file: the signs of a mail, numbers, or the name of a file.
private struct CopiedLinePrefix {
  private enum Part: Equatable {
    /// This number of blanks, or fewer.
    case blanks(Int)
    case digits
    case byte(UInt8)
  }

  private let parts: [Part]

  /// The name of the prefix in messages.
  let name: String

  /// Returns the prefix of the first line that opens one of corosync's sections, with its place;
  /// nil if there is none.
  static func first(in document: Document) -> (prefix: CopiedLinePrefix, place: Range<Int>)? {
    for line in document.lines where line.kind == .open {
      let name = document[line.name]
      let section = sections.first { section in
        guard name.suffix(section.count).elementsEqual(section) else { return false }
        let before = name.dropLast(section.count)
        guard let last = before.last else { return false }
        return !last.isAlphanumeric || before.allSatisfy(\.isDigit)
      }
      guard let section else { continue }
      let place = line.range.lowerBound..<line.name.upperBound - section.count
      let text = String(decoding: document[place], as: UTF8.self)
      let isVisible = text.unicodeScalars.contains {
        !$0.properties.isWhitespace && TerminalEscaper.isPrintable($0)
      }
      if isVisible { return (CopiedLinePrefix(document[place]), place) }
    }
    return nil
  }

  private static let sections = Catalogue.sections.filter { $0.parent == "" }.map {
    Array($0.name.utf8)
  }

  private init(_ text: ArraySlice<UInt8>) {
    var parts: [Part] = []
    for byte in text {
      if byte.isDigit {
        if parts.last != .digits { parts.append(.digits) }
      } else if byte.isBlank {
        if case .blanks(let count) = parts.last {
          parts[parts.count - 1] = .blanks(count + 1)
        } else {
          parts.append(.blanks(1))
        }
      } else {
        parts.append(.byte(byte))
      }
    }
    let sign = text.drop(while: \.isBlank)
    let isNumber = sign.first?.isDigit == true && String(decoding: sign, as: UTF8.self).count < 8
    let isQuote = sign.elementsEqual([UInt8(ascii: "\"")])
    name =
      if isNumber {
        "a number"
      } else if isQuote {
        "a quotation mark"
      } else {
        "\"\(redacted(sign.prefix(40)))\""
      }
    // Numbers are aligned at their ends, so the blanks before them differ.
    if case .blanks = parts.first { parts.removeFirst() }
    self.parts = parts
  }

  /// Returns the offset of the text behind the prefix; nil if the line does not begin with the
  /// prefix.
  func end(in line: ArraySlice<UInt8>) -> Int? {
    var rest = line.drop(while: \.isBlank)
    if rest.isEmpty { return nil }
    for part in parts {
      switch part {
      case .blanks(let count):
        rest = rest.dropFirst(rest.prefix(count).prefix(while: \.isBlank).count)
      // On an empty line, the rest of the prefix is often cut off.
      case _ where rest.isEmpty: return rest.startIndex
      case .digits:
        guard rest.first?.isDigit == true else { return nil }
        rest = rest.drop(while: \.isDigit)
      case .byte(let byte):
        guard rest.first == byte else { return nil }
        rest = rest.dropFirst()
      }
    }
    return rest.startIndex
  }
}
