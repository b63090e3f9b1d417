import CorosyncConf

/// A part of a ``NetlinkMessage``; whatever would lie beyond its end is nil.
struct NetlinkBytes {
  private let bytes: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { self.bytes = bytes }

  /// Returns the bytes of an attribute whose value has a multiple of four bytes.
  static func attribute(_ kind: some RawRepresentable<UInt16>, _ value: [UInt8]) -> [UInt8] {
    UInt16(4 + value.count).nativeBytes + kind.rawValue.nativeBytes + value
  }

  func dropFirst(_ count: Int) -> NetlinkBytes { NetlinkBytes(bytes.dropFirst(count)) }

  /// Returns a number in the byte order of this machine.
  func number<Number: FixedWidthInteger & BitwiseCopyable>(at offset: Int = 0) -> Number? {
    guard offset + MemoryLayout<Number>.size <= bytes.count else { return nil }
    return bytes.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: offset, as: Number.self) }
  }

  var text: String { String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self) }

  /// The bytes of an Ethernet address; nil for any other length.
  var ethernetAddress: ArraySlice<UInt8>? { bytes.count == 6 ? bytes : nil }

  var address: IPAddress? {
    switch bytes.count {
    case 4: number().map { .v4(UInt32(bigEndian: $0)) }
    case 16: number().map { .v6(UInt128(bigEndian: $0)) }
    default: nil
    }
  }

  /// Splits the bytes into records that begin with their length, and are padded to four bytes.
  ///
  /// The list ends before a record with an impossible length.
  func records<Length: FixedWidthInteger & BitwiseCopyable>(
    lengthType: Length.Type, headerSize: Int
  ) -> [NetlinkBytes] {
    var records: [NetlinkBytes] = []
    var rest = self
    while let stated: Length = rest.number() {
      let length = Int(clamping: stated)
      guard length >= headerSize, length <= rest.bytes.count else { break }
      records.append(NetlinkBytes(rest.bytes.prefix(length)))
      rest = rest.dropFirst((length + 3) & ~3)
    }
    return records
  }

  /// Returns the values of those attributes that a type has a case for.
  func attributes<Kind: RawRepresentable<UInt16>>(_: Kind.Type) -> [Kind: NetlinkBytes] {
    var values: [Kind: NetlinkBytes] = [:]
    for record in records(lengthType: UInt16.self, headerSize: 4) {
      // The two highest bits are flags.
      guard let type: UInt16 = record.number(at: 2), let kind = Kind(rawValue: type & 0x3FFF)
      else { continue }
      values[kind] = record.dropFirst(4)
    }
    return values
  }
}

extension FixedWidthInteger {
  /// The bytes of the number in the order of this machine.
  var nativeBytes: [UInt8] { withUnsafeBytes(of: self) { Array($0) } }
}
