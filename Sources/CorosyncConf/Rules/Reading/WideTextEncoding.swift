/// An encoding with several bytes for every character.
struct WideTextEncoding {
  /// The number of bytes in a unit: 2 or 4.
  private let width: Int
  private let isBigEndian: Bool

  /// The number of bytes in the byte order mark.
  var markLength: Int { width }

  var name: String { "UTF-\(width * 8)" }

  /// Reads the byte order mark of a text; nil if it has none of these encodings.
  init?(of bytes: [UInt8]) {
    let marks: [(mark: [UInt8], isBigEndian: Bool)] = [
      ([0xFF, 0xFE, 0, 0], false), ([0, 0, 0xFE, 0xFF], true), ([0xFF, 0xFE], false),
      ([0xFE, 0xFF], true),
    ]
    guard let found = marks.first(where: { bytes.starts(with: $0.mark) }) else { return nil }
    width = found.mark.count
    isBigEndian = found.isBigEndian
  }

  /// Returns the text without its byte order mark; bytes that can't be decoded become U+FFFD.
  func decoded(_ bytes: [UInt8]) -> String {
    let units = stride(from: markLength, to: bytes.count, by: width).map { start -> UInt32 in
      let unit = bytes[start..<min(start + width, bytes.count)]
      guard unit.count == width else { return 0xFFFD }
      return (isBigEndian ? Array(unit) : unit.reversed()).reduce(0) { $0 << 8 | UInt32($1) }
    }
    if width == 2 { return String(decoding: units.map { UInt16($0) }, as: UTF16.self) }
    return String(decoding: units, as: UTF32.self)
  }

  /// Returns the edits that convert the file to UTF-8; `text` is its decoded content.
  ///
  /// The replacement text of an edit is shown to people, so it must not contain a secret. Within a
  /// secret, the edits only remove the zero bytes.
  func edits(to text: String) -> [SourceEdit] {
    let bytes = Array(text.utf8)
    let secrets = Secrets(in: bytes)
    var edits: [SourceEdit] = []
    var start: Int = 0
    var run: [UInt8] = []
    var source = markLength
    var place = 0
    var lineEnd = -1
    var secret: Int?
    for character in text.unicodeScalars {
      if place > lineEnd {
        lineEnd = bytes.firstIndex(of: .lineFeed, in: place..<bytes.count) ?? bytes.count
        secret = secrets.start(inLine: place..<lineEnd)
      }
      let length = width == 2 && character.value > 0xFFFF ? 4 : width
      if let secret, place >= secret, place < lineEnd, character.isASCII {
        if source > start { edits.append(SourceEdit(range: start..<source, replacement: run)) }
        let kept = isBigEndian ? source + length - 1 : source
        edits.append(.remove(isBigEndian ? source..<kept : kept + 1..<source + length))
        start = source + length
        run = []
      } else {
        run += String(character).utf8
      }
      source += length
      place += UTF8.width(character)
    }
    if source > start { edits.append(SourceEdit(range: start..<source, replacement: run)) }
    return edits
  }
}
