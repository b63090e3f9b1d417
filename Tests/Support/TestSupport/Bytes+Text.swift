/// The bytes of a text in Latin-1: each character becomes the byte with its number.
///
/// Characters beyond 255 are a mistake in the test, and become question marks.
public func latin1(_ text: String) -> [UInt8] {
  text.unicodeScalars.map { UInt8(exactly: $0.value) ?? UInt8(ascii: "?") }
}

/// The text of some bytes in Latin-1: each byte becomes the character with its number.
public func latin1(_ bytes: some Sequence<UInt8>) -> String {
  var text = String.UnicodeScalarView()
  for byte in bytes { text.append(Unicode.Scalar(byte)) }
  return String(text)
}

/// The bytes as text for a test's message, with escapes for everything unusual and for line ends.
public func visible(_ bytes: some Sequence<UInt8>) -> String {
  latin1(bytes).unicodeScalars.map { $0.escaped(asASCII: true) }.joined()
}
