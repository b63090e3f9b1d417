public import SystemPackage

/// Lines of `key: value`, the text format of the store's own files.
struct KeyValueText {
  private(set) var values: [String: [UInt8]] = [:]
  private(set) var bytes: [UInt8] = []

  init() {}

  /// Parses the content of a file; nil if a line is broken or unfinished, or a key is repeated.
  init?(_ bytes: [UInt8]) {
    guard bytes.last == UInt8(ascii: "\n") else { return nil }
    for line in bytes.dropLast().split(
      separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    {
      guard let colon = line.firstIndex(of: UInt8(ascii: ":")),
        line[colon...].starts(with: ": ".utf8),
        let value = ASCIILineEscaper.decode(line[colon...].dropFirst(2))
      else { return nil }
      let key = String(decoding: line[..<colon], as: UTF8.self)
      guard values.updateValue(value, forKey: key) == nil else { return nil }
    }
    self.bytes = bytes
  }

  /// Adds a line, unless the value is nil.
  mutating func append(_ key: String, _ value: (some Sequence<UInt8>)?) {
    guard let value else { return }
    bytes += key.utf8
    bytes += ": ".utf8
    bytes += ASCIILineEscaper.encode(value)
    bytes.append(0x0A)
  }

  /// The value as text, with U+FFFD for bytes that are not UTF-8; nil if the key is missing.
  func text(_ key: String) -> String? {
    values[key].map { String(decoding: $0, as: UTF8.self) }
  }
}

extension KeyValueText {
  func required<Value>(_ key: String, _ convert: (String) -> Value?) throws(EntryDamage) -> Value {
    guard let value = text(key).flatMap(convert) else { throw .badValue(key: key) }
    return value
  }

  func optional<Value>(_ key: String, _ convert: (String) -> Value?) throws(EntryDamage) -> Value? {
    values[key] == nil ? nil : try required(key, convert)
  }

  func requiredPath(_ key: String) throws(EntryDamage) -> FilePath {
    guard let path = values[key].flatMap({ FilePath(bytes: $0) }), path.isAbsolute else {
      throw .badValue(key: key)
    }
    return path
  }
}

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

/// The reason why a journal entry on the disk can't be read.
public enum EntryDamage: Error, Hashable, Sendable, CustomStringConvertible {
  /// A file of the entry is missing.
  case missing(file: String)
  /// A file of the entry is larger than it can be.
  case tooLarge(file: String)
  /// A file of the entry can't be read, or is not a regular file.
  case unreadable(file: String, Errno)
  /// The checksum of a content differs from the recorded one.
  case altered(file: String)
  /// A line of the text is not a complete `key: value`, or a key is repeated.
  case brokenLine
  /// A `key: value` line of the record is missing or has an invalid value.
  case badValue(key: String)
  /// The text has a format that only a later version of this program reads.
  case unknownFormat(String)
  /// The text has the id of another entry.
  case wrongID(EntryID)

  /// The reason in one clause.
  public var description: String {
    switch self {
    case .missing(let file): "its file \(quoted(file)) is missing"
    case .tooLarge(let file): "its file \(quoted(file)) is too large"
    case .unreadable(let file, let errno):
      "its file \(quoted(file)) can't be read: \(errno.explained)"
    case .altered(let file):
      "its file \(quoted(file)) was damaged or changed since it was recorded: its checksum differs"
    case .brokenLine: "a line is broken or incomplete"
    case .badValue(let key): "the key \(quoted(key)) is missing or has no valid value"
    case .unknownFormat(let version):
      "it is in format \(quoted(version)), which requires a newer version of corosync-edit"
    case .wrongID(let id): "it contains the wrong id, \(quoted(id.description))"
    }
  }
}
