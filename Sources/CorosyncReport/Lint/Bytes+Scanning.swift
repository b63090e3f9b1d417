import CorosyncConf

extension UInt8 {
  /// True for a blank, or a byte of a line end.
  var isSpace: Bool { isBlank || self == .lineFeed || self == .carriageReturn }

  var isOfWord: Bool { isAlphanumeric || self == UInt8(ascii: "_") }

  var isQuote: Bool { self == UInt8(ascii: "\"") || self == UInt8(ascii: "'") }
}

extension ArraySlice<UInt8> {
  /// True if the bytes begin with a text.
  func has(_ text: String) -> Bool { starts(with: text.utf8) }

  func equals(_ text: String) -> Bool { count == text.utf8.count && has(text) }

  /// True if a short text occurs anywhere.
  func includes(_ text: String) -> Bool {
    let first = text.utf8.first
    return indices.contains { self[$0] == first && self[$0...].has(text) }
  }

  /// The bytes without blanks and line ends around them.
  var trimmed: Self { trimming(\.isSpace) }

  /// The letters, digits and underscores at the start.
  var firstWord: String { String(decoding: prefix(while: \.isOfWord), as: UTF8.self) }

  /// The index behind the string that the first byte opens; the end if it is not closed.
  var endOfString: Int {
    var index = startIndex + 1
    while index < endIndex, self[index] != first {
      index += self[index] == UInt8(ascii: "\\") ? 2 : 1
    }
    return Swift.min(index + 1, endIndex)
  }
}

extension Document {
  /// True if the file has a `<` anywhere, as scripts and some templates have; a quick test.
  var hasAngle: Bool { bytes.firstIndex(of: UInt8(ascii: "<"), in: bytes.indices) != nil }
}
