/// The `config_version` of a file as pmxcfs reads it.
///
/// Proxmox VE takes the first text of the form `config_version: DIGITS` anywhere in the file, even
/// in a comment. Any white space, or none, may be around the colon.
package struct ProxmoxVersion: Sendable, Hashable {
  /// The number; the highest possible one if there are too many digits.
  package let value: UInt64

  /// The range of the digits.
  package let range: Range<Int>

  private static let name = Array("config_version".utf8)

  /// Finds the number in one pass over the bytes; nil if there is none.
  package init?(firstIn bytes: [UInt8]) {
    var start = 0
    while let found = bytes.firstIndex(of: Self.name[0], in: start..<bytes.count) {
      start = found + 1
      guard bytes[found...].starts(with: Self.name) else { continue }
      let rest = bytes[(found + Self.name.count)...].drop(while: \.isWhitespace)
      let digits = rest.dropFirst().drop(while: \.isWhitespace).prefix(while: \.isDigit)
      guard rest.first == .colon, !digits.isEmpty else { continue }
      value = UInt64(String(decoding: digits, as: UTF8.self)) ?? .max
      range = digits.indices
      return
    }
    return nil
  }
}
