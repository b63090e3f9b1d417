/// A value with its place in the file.
public struct Sourced<Value> {
  /// The value, converted to its type.
  public let value: Value

  /// The bytes of the value in the document.
  public let range: Range<Int>

  /// Creates a value with the range of its bytes in the document.
  public init(_ value: Value, range: Range<Int>) {
    self.value = value
    self.range = range
  }
}

extension Sourced: Sendable where Value: Sendable {}
extension Sourced: Equatable where Value: Equatable {}
extension Sourced: Hashable where Value: Hashable {}

/// Conversions of an entry to a type; as in the daemon, an entry of another type counts as missing.
extension Projection.Entry? {
  private func read<Value>(_ convert: (CmapValue) -> Value?) -> Sourced<Value>? {
    guard let self, let value = convert(self.value) else { return nil }
    return Sourced(value, range: self.origin.range)
  }

  var uint8: Sourced<UInt8>? { read { if case .uint8(let value) = $0 { value } else { nil } } }

  var uint16: Sourced<UInt16>? { read { if case .uint16(let value) = $0 { value } else { nil } } }

  var uint32: Sourced<UInt32>? { read { if case .uint32(let value) = $0 { value } else { nil } } }

  var uint64: Sourced<UInt64>? { read { if case .uint64(let value) = $0 { value } else { nil } } }

  var milliseconds: Sourced<Milliseconds>? {
    read { if case .uint32(let value) = $0 { Milliseconds(rawValue: value) } else { nil } }
  }

  /// A string, with U+FFFD for bytes that are not UTF-8.
  var text: Sourced<String>? { read { $0.stringBytes.map { String(decoding: $0, as: UTF8.self) } } }

  /// A switch, which is on for any number except 0.
  var flag: Sourced<Bool>? { read { if case .uint8(let value) = $0 { value != 0 } else { nil } } }
}

extension Projection {
  /// The values of all keys that start with `prefix`, as text, by the rest of the key.
  func texts(prefix: String) -> [String: Sourced<String>] {
    Dictionary(
      uniqueKeysWithValues: entries(prefix: prefix).map { entry in
        let name = String(entry.key.description.dropFirst(prefix.count))
        return (name, Sourced(entry.value.text, range: entry.origin.range))
      })
  }
}

extension CmapValue {
  /// The value as text: a decimal number, or a string with U+FFFD for bytes that are not UTF-8.
  package var text: String {
    stringBytes.map { String(decoding: $0, as: UTF8.self) } ?? description
  }
}
