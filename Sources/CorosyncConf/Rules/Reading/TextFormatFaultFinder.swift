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
    return mailSource(document) ?? patch(document) ?? prefix(document) ?? lineNumbers(document)
  }

  /// Repairs the form of a text.
  ///
  /// `remaining` is the fault at which that ended, because it can't be repaired; nil otherwise.
  static func decoding(_ document: Document) -> (text: Document, remaining: Diagnostic?) {
    var text = document
    // A text can be damaged several times, such as a mail that was saved as UTF-16.
    let mostRepairs = 3
    for _ in 0..<mostRepairs {
      guard let fault = finding(in: text) else { break }
      guard let edits = fault.fixIts.first?.edits, let bytes = try? edits.apply(to: text.bytes),
        !FileSizeLimit.isExceeded(by: bytes)
      else { return (text, fault) }
      text = Document(bytes, release: document.release)
    }
    return (text, nil)
  }

  /// Creates a finding at the first place that shows the fault.
  ///
  /// `title` and `edits` are those of its repair; without edits it has none.
  static func finding(
    _ kind: RuleName, at range: Range<Int>, _ message: String, _ title: String = "",
    _ edits: [SourceEdit] = []
  ) -> Diagnostic {
    let repair = Diagnostic.FixIt(title, isSafe: true, changesMap: true, edits: edits)
    return Diagnostic(kind.id, .error, at: range, message, fixIts: edits.isEmpty ? [] : [repair])
  }
}

// MARK: Formats and encodings

extension TextFormatFaultFinder {
  private static let notPlainText = "the file is not plain text; save its content as plain text"

  /// The first bytes of ZIP, Word, gzip, xz and zstd files; then of bzip2, PDF, RTF and HTML.
  private static let signatures: [[UInt8]] =
    [
      [0x50, 0x4B, 3, 4], [0xD0, 0xCF, 0x11, 0xE0], [0x1F, 0x8B],
      [0xFD, 0x37, 0x7A, 0x58, 0x5A, 0],
      [0x28, 0xB5, 0x2F, 0xFD],
    ] + ["BZh91AY&SY", "%PDF-", "{\\rtf", "<!DOCTYPE", "<!doctype", "<html"].map { Array($0.utf8) }

  private static func otherFormat(_ document: Document) -> Diagnostic? {
    let signature = signatures.first { document.bytes.starts(with: $0) }
    return signature.map { finding(.format, at: $0.indices, notPlainText) }
  }

  /// Finds the source of a mail: Base64, or the line breaks and blanks of quoted-printable.
  private static func mailSource(_ document: Document) -> Diagnostic? {
    let lines = document.lines.map { document[$0.content] }
    let isBase64 = lines.joined().allSatisfy { $0.isAlphanumeric || "+/=".utf8.contains($0) }
    if isBase64, let first = lines.first, first.count >= 60 {
      return finding(.format, at: first.indices, notPlainText)
    }
    let coded = lines.filter { line in
      line.last == UInt8(ascii: "=") || line.suffix(3).elementsEqual("=20".utf8)
        || line.starts(with: "=09".utf8)
    }
    // An encryption key or a comment can end like that too.
    return coded.count > 2 ? finding(.format, at: coded[0].indices, notPlainText) : nil
  }

  /// Finds the capital letter with which a word processor or a phone begins each line.
  private static func capitals(_ document: Document) -> Diagnostic? {
    // The ranges of the names of all keys and sections.
    let names = document.lines.lazy.map(\.name).filter { !$0.isEmpty }
    let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
    let areAllCapitalized = names.allSatisfy { capitals.contains(document.bytes[$0.lowerBound]) }
    guard areAllCapitalized, names.count > 2,
      let totem = names.first(where: { document.text($0) == "Totem" })
    else { return nil }
    let lowerCaseBit: UInt8 = 0x20
    let edits: [SourceEdit] = names.map { name in
      let letter = document.bytes[name.lowerBound]
      return SourceEdit(range: name.prefix(1), replacement: [letter | lowerCaseBit])
    }
    return finding(
      .format, at: totem,
      "each line starts with a capital letter, as if edited in a word processor; use lower case",
      "start each line in lower case", edits)
  }

  private static func encoding(_ document: Document) -> Diagnostic? {
    guard let encoding = WideTextEncoding(of: document.bytes) else {
      let startsWithWideLetter = document.bytes.prefix(2).count { $0 == 0 } == 1
      guard startsWithWideLetter, document.bytes.count > 1 else { return nil }
      return finding(
        .encoding, at: 0..<0,
        "the file has NUL bytes between its letters, as UTF-16 has, which corosync can't read; "
          + "save it as UTF-8")
    }
    let text = encoding.decoded(document.bytes)
    // U+FFFD stands for bytes that could not be decoded, which a repair would lose.
    let isWhole = !text.unicodeScalars.contains("\u{FFFD}")
    return finding(
      .encoding, at: 0..<encoding.markLength,
      "the file is saved as \(encoding.name), which corosync can't read; save it as UTF-8",
      "save it as UTF-8",
      isWhole ? encoding.edits(to: text) : [])
  }
}

extension Document {
  /// Returns true if corosync can read this text only after the edits.
  func becomesReadable(with edits: [SourceEdit]) -> Bool {
    guard !isWellFormed, let edited = try? edits.apply(to: bytes) else { return false }
    return Document(edited, release: release).isWellFormed
  }
}

extension [UInt8] {
  /// Returns the ranges in which a text occurs, in time proportional to the bytes.
  func places(of text: [UInt8]) -> [Range<Int>] {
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
