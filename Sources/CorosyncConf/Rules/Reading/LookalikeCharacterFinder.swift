/// Finds characters that are invisible or look like blanks or ASCII, but are letters to corosync.
///
/// They come from web pages, mails, word processors, and keyboards for other scripts.
struct LookalikeCharacterFinder {
  private struct Match {
    let range: Range<Int>
    let kind: CorrectedLayout.Fault.RuleName

    /// The text that was meant, which replaces the range; empty if the range is to be removed.
    let text: String
    let message: String

    /// True if the text was meant as the colon between a key and its value.
    var isColon: Bool { text.hasPrefix(":") }
  }

  private let document: Document
  private let line: Line
  private var found: [Match] = []

  /// The start of the value: behind the colon, or behind a character that was meant as one.
  ///
  /// It is the end of the line as long as neither was found.
  private var valueStart: Int

  /// True if the value is a command or has a path, so that most characters are allowed in it.
  private var hasFreeValue = false

  /// True once the line's first equals sign was read; only the first can be meant as the colon.
  private var isBehindEqualsSign = false

  /// The offset behind the last terminal code or garbled character that was found.
  ///
  /// These consist of several characters, and only the first of them is examined.
  private var codeEnd = 0

  /// Returns the faults in all lines but comments; none if they need too many replacements.
  static func faults(in document: Document) -> [CorrectedLayout.Fault] {
    let hasEqualsSign = document.bytes.containsByte(equalsSign)
    // A quick test, at which nearly all files end.
    if !hasEqualsSign, harmless.containsAll(document.bytes.span) { return [] }
    var faults: [CorrectedLayout.Fault] = []
    var replacementCount = 0
    for line in document.lines where !line.isBlankOrComment {
      guard line.range.count <= FileSizeLimit.correctedLine else { continue }
      let mayHaveEqualsForColon = hasEqualsSign && document[beforeValue(line)].contains(equalsSign)
      guard mayHaveEqualsForColon || document[line.content].contains(where: isSuspicious) else {
        continue
      }
      let finder = LookalikeCharacterFinder(in: line, of: document)
      replacementCount += finder.found.count
      if replacementCount > FileSizeLimit.edits { return [] }
      faults += finder.faults
    }
    return faults
  }

  /// Returns true if a byte can belong to a lookalike character, or start a code of HTML or
  /// Markdown.
  private static func isSuspicious(_ byte: UInt8) -> Bool {
    let isControl =
      byte < 0x20 && byte != 0 && byte != .tab && byte != .lineFeed && byte != .carriageReturn
    return isControl || byte >= 0x7F || "&<\\".utf8.contains(byte)
  }

  private static let harmless = ByteSet { !isSuspicious($0) }

  /// The faults of the line: one for each kind, with its replacements in the whole line.
  private var faults: [CorrectedLayout.Fault] {
    found.uniqued(on: \.kind).map { first in
      let places = found.filter { $0.kind == first.kind }
      return CorrectedLayout.Fault(
        kind: first.kind, range: first.range, message: first.message,
        edits: places.map { SourceEdit(range: $0.range, replacement: $0.text.utf8) })
    }
  }
}

// MARK: A line

extension LookalikeCharacterFinder {
  /// Reads a line character by character, and collects the matches in `found`.
  private init(in line: Line, of document: Document) {
    self.document = document
    self.line = line
    valueStart = line.contentEnd
    if line.kind == .pair { beginValue(at: line.value.lowerBound) }
    let name = line.kind == .pair ? line.name : line.content
    let isSecret = Secrets.hides(document.text(name))
    // The value of a secret key may have any character, so reading ends before it.
    let end = isSecret && line.kind == .pair ? line.value.lowerBound : line.contentEnd
    var parser = Unicode.UTF8.ForwardParser()
    var bytes = document[line.range.lowerBound..<end].makeIterator()
    var place = line.range.lowerBound
    while true {
      switch parser.parseScalar(from: &bytes) {
      case .valid(let encoded):
        read(Unicode.UTF8.decode(encoded), at: place..<place + encoded.count)
        place += encoded.count
      case .error(let length):
        // The byte 0xA0 is no UTF-8, but the no-break space of Latin-1. It is a fault unless this
        // release takes it for a blank.
        if length == 1, document.bytes[place] == 0xA0, !document.release.treatsA0AsBlank {
          read("\u{A0}", at: place..<place + 1)
        }
        place += length
      case .emptyInput: return
      }
      // If the character just read was meant as the colon, the secret begins behind it.
      if isSecret, found.last?.isColon == true { return }
    }
  }

  private mutating func beginValue(at start: Int) {
    valueStart = start
    hasFreeValue =
      isCommand
      || document.bytes.firstIndex(of: UInt8(ascii: "/"), in: start..<line.contentEnd) != nil
  }

  private mutating func read(_ character: Unicode.Scalar, at range: Range<Int>) {
    let place = range.lowerBound
    let isWithinLastCode = place < codeEnd
    if isWithinLastCode { return }
    if let end = endOfTerminalCode(at: place) {
      addTerminalCode(at: place..<end)
    } else if let code = garbledCharacter(at: place) {
      codeEnd = place + code.text.utf8.count
      add(.characterLookAlike, place..<codeEnd, code.meant, code.message)
    } else if Self.isInvisible(character) {
      addInvisible(character, at: range)
    } else if let text = meant(by: character, at: place) {
      let name = character.properties.name?.lowercased() ?? "another character"
      add(
        .characterLookAlike, range, text,
        "corosync does not read \"\(character)\" (\(name)) as \"\(text)\"; use \"\(text)\"")
    } else if character == "&" || character == "<", !isCommand {
      readHTML(at: place)
    } else if character == "=", !isBehindEqualsSign {
      readFirstEqualsSign(at: range)
    }
  }

  private mutating func addTerminalCode(at range: Range<Int>) {
    codeEnd = range.upperBound
    let purpose = document[range].last == UInt8(ascii: "~") ? "pasted text" : "a color"
    add(
      .invisibleCharacter, range, "",
      "corosync reads this terminal escape sequence for \(purpose) as text; remove it")
  }

  private mutating func addInvisible(_ character: Unicode.Scalar, at range: Range<Int>) {
    if character == "\u{FEFF}", range.lowerBound == startOfText {
      add(
        .byteOrderMark, range, "",
        "the file starts with a byte order mark, which corosync reads as part of the first line; "
          + "save it without one")
      return
    }
    let isSpace = character.properties.isWhitespace
    let advice = isSpace ? "replace it with a space" : "remove it"
    add(
      .invisibleCharacter, range, isSpace ? " " : "",
      "corosync reads \(Self.name(of: character)) here as an ordinary character; \(advice)")
  }

  /// The start of the file, or the end of the byte order marks that have just been read there.
  private var startOfText: Int {
    guard let last = found.last, last.kind == .byteOrderMark else { return 0 }
    return last.range.upperBound
  }

  private mutating func readFirstEqualsSign(at range: Range<Int>) {
    isBehindEqualsSign = true
    guard standsForColon(at: range.lowerBound) else { return }
    // The blanks around it are replaced too, because Proxmox VE reads only "key: value".
    let before = document[line.content.lowerBound..<range.lowerBound].reversed()
    let start = range.lowerBound - before.prefix(while: \.isBlank).count
    let end = document[range.upperBound..<line.content.upperBound].prefix(while: \.isBlank).endIndex
    add(
      .characterLookAlike, start..<end, ": ",
      "corosync does not accept \"=\" between a key and its value; use \":\"")
  }

  private static let equalsSign = UInt8(ascii: "=")

  /// Returns the range of a line that can hold a key's name; the whole line if corosync can't read
  /// it.
  private static func beforeValue(_ line: Line) -> Range<Int> {
    switch line.kind {
    case .invalid: line.content
    case .pair: line.name
    default: line.content.lowerBound..<line.content.lowerBound
    }
  }

  /// Returns true if the text before an equals sign is just the name of a key.
  ///
  /// With an IPv6 address behind the sign, the line has a colon, and corosync reads
  /// `ring0_addr = fd00` as the name.
  private func standsForColon(at place: Int) -> Bool {
    guard Self.beforeValue(line).contains(place) else { return false }
    let name = document[line.range.lowerBound..<place].split(whereSeparator: \.isBlank)
    return name.count == 1 && name[0].allSatisfy { LineStatementSplitter.isLetter($0) }
  }

  /// Returns the end of a code that sets a terminal's color, such as `ESC [ 0 m`, or marks pasted
  /// text; nil if there is none.
  private func endOfTerminalCode(at place: Int) -> Int? {
    let code = document[place..<line.contentEnd]
    guard code.starts(with: [0x1B, UInt8(ascii: "[")]) else { return nil }
    let rest = code.dropFirst(2).drop { $0.isDigit || $0 == .semicolon }
    guard let finalByte = rest.first, "mK~".utf8.contains(finalByte) else { return nil }
    return rest.startIndex + 1
  }

  /// Records a match; if it was meant as the key's colon, the value begins behind it.
  private mutating func add(
    _ kind: CorrectedLayout.Fault.RuleName, _ range: Range<Int>, _ text: String, _ message: String
  ) {
    let match = Match(range: range, kind: kind, text: text, message: message)
    found.append(match)
    if match.isColon, range.lowerBound < valueStart { beginValue(at: range.upperBound) }
  }

  /// True if the line has a key `exec_NAME`, whose value is a command of the device's heuristics.
  private var isCommand: Bool {
    document[line.content].drop(while: \.isBlank).starts(with: "exec_".utf8)
  }
}

// MARK: Invisible characters

extension LookalikeCharacterFinder {
  private static func isInvisible(_ character: Unicode.Scalar) -> Bool {
    switch character.properties.generalCategory {
    case .spaceSeparator: character != " "
    case .control: !["\0", "\t", "\r"].contains(character)
    case .format, .lineSeparator, .paragraphSeparator: true
    default: false
    }
  }

  private static func name(of character: Unicode.Scalar) -> String {
    switch character {
    case "\u{A0}", "\u{202F}": "a no-break space"
    case "\u{AD}": "a soft hyphen"
    case "\u{200B}": "a zero-width space"
    case "\u{FEFF}": "a byte order mark"
    default: "an invisible character (U+\(String(character.value, radix: 16, uppercase: true)))"
    }
  }
}

// MARK: Characters that look like others

extension LookalikeCharacterFinder {
  /// Returns the ASCII character that was meant by one that looks like it; nil for any other
  /// character.
  ///
  /// Names consist of ASCII characters. Values can be any text: in them, only full-width
  /// characters, ligatures, dashes and the Chinese full stop are corrected. In paths and commands
  /// nothing is corrected.
  private func meant(by character: Unicode.Scalar, at place: Int) -> String? {
    if character.isASCII { return nil }
    let isInValue = place >= valueStart
    if isInValue, hasFreeValue { return nil }
    // Full-width quotation marks around values are corrected by another step.
    let isFullWidth = (0xFF01...0xFF5E).contains(character.value)
    let isQuotationMark = character == "\u{FF02}" || character == "\u{FF07}"
    if isFullWidth, !isQuotationMark {
      let distanceFromASCII: UInt32 = 0xFEE0
      return Unicode.Scalar(character.value - distanceFromASCII).map { String($0) }
    }
    let minusSign: Unicode.Scalar = "\u{2212}"
    if character.properties.generalCategory == .dashPunctuation || character == minusSign {
      return "-"
    }
    if let text = Self.typeset[character] { return text }
    return isInValue ? nil : Self.lookAlikes[character]
  }

  /// The ligatures of PDF documents, and the full stop of Chinese and Japanese keyboards.
  private static let typeset: [Unicode.Scalar: String] = [
    "\u{FB00}": "ff", "\u{FB01}": "fi", "\u{FB02}": "fl", "\u{3002}": ".",
  ]

  /// A character that has become several when the text was converted.
  private typealias GarbledCharacter = (text: String, meant: String, message: String)

  private func garbledCharacter(at place: Int) -> GarbledCharacter? {
    if place >= valueStart, hasFreeValue { return nil }
    return Self.garbled.first { document[place..<line.contentEnd].starts(with: $0.text.utf8) }
  }

  private static let garbled: [GarbledCharacter] = [
    ("ï»¿", "", "\"ï»¿\" is a byte order mark that was read in the wrong encoding; remove it"),
    (
      "Â\u{A0}", " ",
      "\"Â \" is a no-break space that was read in the wrong encoding; replace it with a space"
    ),
    ("\\_", "_", "\"\\_\" is the Markdown escape for \"_\"; remove the backslash"),
  ]

  /// The ASCII characters that Cyrillic, Greek and other characters look like.
  private static let lookAlikes: [Unicode.Scalar: String] = {
    let sets: KeyValuePairs = [
      ":": "\u{2236}\u{A789}\u{2D0}\u{FE55}\u{FE13}", "{": "\u{FE5B}\u{2774}",
      "}": "\u{FE5C}\u{2775}", "_": "\u{2017}\u{FE4D}", "a": "\u{430}\u{3B1}", "c": "\u{441}",
      "d": "\u{501}", "e": "\u{435}", "h": "\u{4BB}", "i": "\u{456}\u{3B9}\u{131}", "j": "\u{458}",
      "k": "\u{43A}\u{3BA}", "m": "\u{43C}", "n": "\u{578}", "o": "\u{43E}\u{3BF}", "p": "\u{440}",
      "s": "\u{455}", "t": "\u{442}", "u": "\u{3C5}", "v": "\u{3BD}", "x": "\u{445}",
      "y": "\u{443}",
    ]
    var lookAlikes: [Unicode.Scalar: String] = [:]
    for (meant, characters) in sets {
      for character in characters.unicodeScalars { lookAlikes[character] = meant }
    }
    return lookAlikes
  }()
}

// MARK: HTML

extension LookalikeCharacterFinder {
  /// Reads a character reference or a tag that begins at a place, if there is one.
  private mutating func readHTML(at place: Int) {
    let longestCode = 80
    let limit = min(place + longestCode, line.contentEnd)
    let isTag = document.bytes[place] == UInt8(ascii: "<")
    let terminator = isTag ? UInt8(ascii: ">") : .semicolon
    guard let end = document.bytes.firstIndex(of: terminator, in: place..<limit) else { return }
    let code = String(decoding: document.bytes[place + 1..<end], as: UTF8.self).lowercased()
    guard let text = isTag ? Self.text(ofTag: code) : Self.text(ofReference: code) else { return }
    let advice =
      switch text {
      case "": "remove it"
      case " ": "replace it with a space"
      default: "use \"\(text)\""
      }
    add(
      .htmlCode, place..<end + 1, text,
      "\"\(redacted(document[place..<end + 1]))\" is HTML, which corosync does not decode; "
        + advice)
  }

  /// Returns the text for a reference such as `nbsp`, `#58` or `#x3a`; nil unless that is ASCII or
  /// a blank.
  private static func text(ofReference code: String) -> String? {
    if let text = references[code] { return text }
    guard code.first == "#" else { return nil }
    let digits = code.dropFirst()
    let number = digits.first == "x" ? UInt32(digits.dropFirst(), radix: 16) : UInt32(digits)
    guard let number, let character = Unicode.Scalar(number) else { return nil }
    if character == "\u{A0}" { return " " }
    let isPrintableASCII = (0x20..<0x7F).contains(number)
    return isPrintableASCII ? String(character) : nil
  }

  private static let references = [
    "nbsp": " ", "ensp": " ", "emsp": " ", "thinsp": " ", "quot": "\"", "apos": "'", "amp": "&",
    "lt": "<", "gt": ">", "colon": ":", "lbrace": "{", "lcub": "{", "rbrace": "}", "rcub": "}",
    "lowbar": "_", "period": ".", "sol": "/", "num": "#",
  ]

  /// Returns an empty text for a tag that web pages have around lines of text; nil for any other
  /// tag.
  private static func text(ofTag code: String) -> String? {
    let name = code.drop { $0 == "/" }.prefix { $0.isLetter }
    return ["br", "p", "pre", "code", "div", "span", "li", "td", "tr"].contains(name) ? "" : nil
  }
}
