/// The settings in a configuration that no program is allowed to lose: nodes, addresses, encryption
/// and quorum.
///
/// They are read from the single lines, whatever the rest of the file is like.
public struct WrittenSettings: Sendable {
  /// A line with a key.
  public struct Setting: Sendable, Hashable, CustomStringConvertible {
    public let key: String
    public let value: String

    public var description: String { "\(key): \(value)" }
  }

  /// The settings in the order of the file.
  public let settings: [Setting]

  public init(_ bytes: [UInt8]) {
    settings = bytes.split(separator: 0x0A).compactMap { Self.setting($0) }
      .filter { Self.isPrecious($0.key) }
  }

  /// The settings that are missing in another content, except those that a report names with their
  /// value.
  ///
  /// A setting that occurs twice may occur once afterwards.
  public func lost(in other: [UInt8], reportedBy report: [String] = []) -> [Setting] {
    let kept = Set(WrittenSettings(other).settings)
    return settings.filter { setting in
      !kept.contains(setting)
        && !report.contains { line in
          line.contains("\"\(setting.value)\"")
            || line.contains(setting.key) && line.contains(setting.value)
        }
    }
  }

  private static func setting(_ line: ArraySlice<UInt8>) -> Setting? {
    let isBlank = { (byte: UInt8) in byte == 0x20 || byte == 0x09 || byte == 0x0D }
    let text = line.drop(while: isBlank)
    guard let colon = text.firstIndex(of: 0x3A), text.first != 0x23 else { return nil }
    let value = text[(colon + 1)...].drop(while: isBlank)
    let end = value.lastIndex { !isBlank($0) }.map { $0 + 1 } ?? value.startIndex
    return Setting(
      key: String(decoding: text[..<colon].filter { !isBlank($0) }, as: UTF8.self),
      value: String(decoding: value[..<end], as: UTF8.self))
  }

  private static func isPrecious(_ key: String) -> Bool {
    keys.contains(key) || key.hasPrefix("ring") && key.hasSuffix("_addr")
  }

  private static let keys: Set<String> = [
    "nodeid", "name", "memberaddr", "bindnetaddr", "mcastaddr", "linknumber", "ringnumber",
    "secauth", "crypto_cipher", "crypto_hash", "crypto_model", "key", "keyfile",
    "provider", "expected_votes", "votes", "quorum_votes", "two_node", "wait_for_all",
    "last_man_standing", "last_man_standing_window", "auto_tie_breaker", "auto_tie_breaker_node",
    "allow_downscale", "model", "host", "algorithm", "tie_breaker",
  ]
}
