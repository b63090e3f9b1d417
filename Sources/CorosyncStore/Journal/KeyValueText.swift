import SystemPackage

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
