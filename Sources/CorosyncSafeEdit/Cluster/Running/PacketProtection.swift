/// The encryption and authentication of knet's packets, as far as their size reveals them.
///
/// All ciphers are AES, whose key length leaves no trace in a packet.
struct PacketProtection: Codable, Hashable, Sendable {
  /// The size of a ping in bytes.
  ///
  /// Source: libknet's `KNET_HEADER_PING_SIZE`.
  private static let pingSize: UInt64 = 26

  /// The size of a ping after it was padded to two blocks of AES, and got one block of salt.
  private static let encryptedPingSize: UInt64 = 48

  /// The values of `crypto_hash`, with the bytes that they add to a packet.
  private static let hashSizes: [String: UInt64] = [
    "none": 0, "md5": 16, "sha1": 20, "sha256": 32, "sha384": 48, "sha512": 64,
  ]

  static let none = PacketProtection(hasCipher: false, hash: "none")

  /// The assumption for packets that may be protected, and whose size is unknown.
  static let unidentified = PacketProtection(hasCipher: true, hash: nil)

  let hasCipher: Bool

  /// The value of `crypto_hash`; nil if there is an unknown one.
  let hash: String?
}

extension PacketProtection {
  /// Identifies the protection of some pings; nil unless they can all have had one known size.
  init?(pings count: UInt64, bytes: UInt64) {
    guard count > 0, bytes.isMultiple(of: count) else { return nil }
    let size = bytes / count
    if let hash = Self.hashSizes.first(where: { Self.pingSize + $0.value == size }) {
      self.init(hasCipher: false, hash: hash.key)
    } else if let hash = Self.hashSizes.first(where: { Self.encryptedPingSize + $0.value == size })
    {
      self.init(hasCipher: true, hash: hash.key)
    } else {
      return nil
    }
  }
}
