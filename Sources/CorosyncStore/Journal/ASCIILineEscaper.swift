/// Converts bytes to one line of printable ASCII, and back.
///
/// A backslash is doubled; bytes outside of 0x20 to 0x7E become `\n`, `\t`, `\r` or `\xHH`.
enum ASCIILineEscaper {
  static func encode(_ bytes: some Sequence<UInt8>) -> [UInt8] {
    let bytes = Array(bytes)
    if bytes.allSatisfy(standsForItself) { return bytes }
    var line: [UInt8] = []
    for byte in bytes {
      switch byte {
      case UInt8(ascii: "\\"): line += [byte, byte]
      case 0x0A: line += Array("\\n".utf8)
      case 0x09: line += Array("\\t".utf8)
      case 0x0D: line += Array("\\r".utf8)
      case 0x20...0x7E: line.append(byte)
      default: line += Array("\\x".utf8) + [digits[Int(byte >> 4)], digits[Int(byte & 15)]]
      }
    }
    return line
  }

  /// The bytes that `line` stands for; nil if ``encode(_:)`` can't have written it.
  static func decode(_ line: some Collection<UInt8>) -> [UInt8]? {
    if line.allSatisfy(standsForItself) { return Array(line) }
    var bytes: [UInt8] = []
    var rest = line.makeIterator()
    while let byte = rest.next() {
      if byte == UInt8(ascii: "\\") {
        guard let escaped = decodeEscape(&rest) else { return nil }
        bytes.append(escaped)
      } else {
        guard (0x20...0x7E).contains(byte) else { return nil }
        bytes.append(byte)
      }
    }
    return bytes
  }

  private static func standsForItself(_ byte: UInt8) -> Bool {
    (0x20...0x7E).contains(byte) && byte != UInt8(ascii: "\\")
  }

  private static func decodeEscape(_ rest: inout some IteratorProtocol<UInt8>) -> UInt8? {
    switch rest.next() {
    case UInt8(ascii: "\\"): return UInt8(ascii: "\\")
    case UInt8(ascii: "n"): return 0x0A
    case UInt8(ascii: "t"): return 0x09
    case UInt8(ascii: "r"): return 0x0D
    case UInt8(ascii: "x"):
      guard let high = rest.next().flatMap(digits.firstIndex(of:)),
        let low = rest.next().flatMap(digits.firstIndex(of:))
      else { return nil }
      return UInt8(high << 4 | low)
    default: return nil
    }
  }

  private static let digits = Array("0123456789abcdef".utf8)
}
