/// The `config_version` of a file as Proxmox VE's file system reads it.
///
/// Proxmox VE takes the first text of the form `config_version: DIGITS` anywhere in the file, even
/// in a comment. Any white space, or none, may be around the colon.
public struct ProxmoxVersion: Sendable, Hashable {
  /// The number; the highest possible one if there are too many digits.
  public let value: UInt64

  /// The range of the digits.
  public let range: Range<Int>

  private static let name = Array("config_version".utf8)

  /// Finds the number in one pass over the bytes; nil if there is none.
  public init?(firstIn bytes: [UInt8]) {
    var start = 0
    while let found = bytes.firstIndex(of: Self.name[0], in: start..<bytes.count) {
      start = found + 1
      if bytes[found...].starts(with: Self.name),
        let version = Self.digits(behind: found + Self.name.count, in: bytes)
      {
        self = version
        return
      }
    }
    return nil
  }

  private init(value: UInt64, range: Range<Int>) {
    self.value = value
    self.range = range
  }

  private static func digits(behind offset: Int, in bytes: [UInt8]) -> ProxmoxVersion? {
    let colon = skipBlanks(from: offset, in: bytes)
    guard colon < bytes.count, bytes[colon] == .colon else { return nil }
    let start = skipBlanks(from: colon + 1, in: bytes)
    let digits = bytes[start...].prefix { (0x30...0x39).contains($0) }
    guard !digits.isEmpty else { return nil }
    let value = UInt64(String(decoding: digits, as: UTF8.self)) ?? .max
    return ProxmoxVersion(value: value, range: start..<start + digits.count)
  }

  /// Skips the characters that `\s` matches in a regular expression.
  private static func skipBlanks(from start: Int, in bytes: [UInt8]) -> Int {
    var offset = start
    while offset < bytes.count, bytes[offset] == .space || (0x09...0x0D).contains(bytes[offset]) {
      offset += 1
    }
    return offset
  }
}
