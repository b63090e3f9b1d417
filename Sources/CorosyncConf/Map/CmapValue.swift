import Glibc

/// The type of a value in the daemon's configuration map.
///
/// The raw value is the number that libcmap uses (`cmap_value_types_t`).
public enum CmapType: UInt32, Sendable, CaseIterable {
  /// A signed 8-bit integer.
  case int8 = 1
  /// An unsigned 8-bit integer.
  case uint8 = 2
  /// A signed 16-bit integer.
  case int16 = 3
  /// An unsigned 16-bit integer.
  case uint16 = 4
  /// A signed 32-bit integer.
  case int32 = 5
  /// An unsigned 32-bit integer.
  case uint32 = 6
  /// A signed 64-bit integer.
  case int64 = 7
  /// An unsigned 64-bit integer.
  case uint64 = 8
  /// A 32-bit floating-point number.
  case float = 9
  /// A 64-bit floating-point number.
  case double = 10
  /// Text without a NUL byte, in any encoding.
  case string = 11
  /// Any bytes.
  case binary = 12

  /// The name of the type in corosync-cmapctl(8), such as `u32` or `str`.
  public var label: String { Self.labels[Int(rawValue) - 1] }

  /// The labels in the order of the raw values, which start at 1.
  private static let labels = [
    "i8", "u8", "i16", "u16", "i32", "u32", "i64", "u64", "flt", "dbl", "str", "bin",
  ]
}

/// A value in the daemon's configuration map, with its type.
///
/// Values of different types are never equal: the daemon ignores a `totem.token` that is not a
/// `u32`. Strings are bytes without the final NUL, in an unknown encoding.
public enum CmapValue: Hashable, Sendable {
  /// A value of type ``CmapType/int8``.
  case int8(Int8)
  /// A value of type ``CmapType/uint8``.
  case uint8(UInt8)
  /// A value of type ``CmapType/int16``.
  case int16(Int16)
  /// A value of type ``CmapType/uint16``.
  case uint16(UInt16)
  /// A value of type ``CmapType/int32``.
  case int32(Int32)
  /// A value of type ``CmapType/uint32``.
  case uint32(UInt32)
  /// A value of type ``CmapType/int64``.
  case int64(Int64)
  /// A value of type ``CmapType/uint64``.
  case uint64(UInt64)
  /// A value of type ``CmapType/float``.
  case float(Float)
  /// A value of type ``CmapType/double``.
  case double(Double)
  /// The bytes of a text, without the final NUL.
  case string([UInt8])
  /// A value of type ``CmapType/binary``.
  case binary([UInt8])

  /// A string value with the bytes of `text` in UTF-8.
  public static func text(_ text: String) -> CmapValue { .string(Array(text.utf8)) }

  /// The type of the value.
  public var type: CmapType {
    switch self {
    case .int8: .int8
    case .uint8: .uint8
    case .int16: .int16
    case .uint16: .uint16
    case .int32: .int32
    case .uint32: .uint32
    case .int64: .int64
    case .uint64: .uint64
    case .float: .float
    case .double: .double
    case .string: .string
    case .binary: .binary
    }
  }

  /// The value as an unsigned integer; nil for negative numbers, floating-point numbers, strings
  /// and binary values.
  public var unsigned: UInt64? {
    switch self {
    case .int8(let value): UInt64(exactly: value)
    case .uint8(let value): UInt64(value)
    case .int16(let value): UInt64(exactly: value)
    case .uint16(let value): UInt64(value)
    case .int32(let value): UInt64(exactly: value)
    case .uint32(let value): UInt64(value)
    case .int64(let value): UInt64(exactly: value)
    case .uint64(let value): value
    case .float, .double, .string, .binary: nil
    }
  }

  /// The bytes of a string value; nil for every other type.
  public var stringBytes: [UInt8]? {
    if case .string(let bytes) = self { bytes } else { nil }
  }
}

extension CmapValue: CustomStringConvertible {
  /// The value as `corosync-cmapctl -b` prints it after the equals sign, made safe for a terminal.
  ///
  /// Floating-point numbers have six decimals. Binary bytes that can't be printed become `\x0A`,
  /// and a backslash among them becomes `\\`. There are two differences from corosync-cmapctl(8):
  /// control bytes and bytes that are not UTF-8 in a string are written as `\x0A` too, and binary
  /// bytes from 0x80 on have two digits instead of eight.
  public var description: String {
    switch self {
    case .int8(let value): String(value)
    case .uint8(let value): String(value)
    case .int16(let value): String(value)
    case .uint16(let value): String(value)
    case .int32(let value): String(value)
    case .uint32(let value): String(value)
    case .int64(let value): String(value)
    case .uint64(let value): String(value)
    case .float(let value): CmapValue.decimal(Double(value))
    case .double(let value): CmapValue.decimal(value)
    case .string(let bytes): TerminalEscaper.of(bytes, .bytes)
    case .binary(let bytes): CmapValue.escaped(binary: bytes)
    }
  }

  private static func decimal(_ value: Double) -> String {
    // The largest double has 309 digits before the point.
    var buffer = [CChar](repeating: 0, count: 328)
    let count = withVaList([value]) { vsnprintf(&buffer, buffer.count, "%f", $0) }
    let written = buffer.prefix(max(0, Int(count))).map { UInt8(bitPattern: $0) }
    return String(decoding: written, as: UTF8.self)
  }

  private static func escaped(binary bytes: [UInt8]) -> String {
    var text = ""
    for byte in bytes {
      switch byte {
      case UInt8(ascii: "\\"): text += "\\\\"
      case 0x20..<0x7F: text.unicodeScalars.append(Unicode.Scalar(byte))
      default: text += TerminalEscaper.hexadecimal(CollectionOfOne(byte))
      }
    }
    return text
  }
}
