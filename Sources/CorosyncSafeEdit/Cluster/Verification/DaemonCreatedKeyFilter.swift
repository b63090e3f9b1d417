import CorosyncConf

/// Tells the keys that a daemon created itself from the keys that came from its file.
struct DaemonCreatedKeyFilter {
  /// The lowest nodeid that a daemon derives from an IPv4 address: 1.0.0.0.
  private static let lowestDerivedID: UInt64 = 1 << 24

  private let map: [CmapKey: CmapValue]
  private let transport: CmapValue?

  init(_ map: [CmapKey: CmapValue]) {
    self.map = map
    transport = map["totem.transport"]
  }

  /// True if the daemon or another program sets the key, whatever the file says.
  func isMade(_ key: CmapKey) -> Bool {
    isOfInterface(key, ["bindnetaddr"]) || key == ExpectedCmap.lastRingNumber
      || [.daemon, .map].contains(Catalogue.key(for: key)?.origin)
  }

  /// True if the daemon sets the key when the file does not have it.
  func isFilledIn(_ key: CmapKey) -> Bool {
    // The daemon records here which resources it watches.
    if key.hasPrefix("resources.") { return true }
    // The parser stores unknown keys as strings, so only a newer daemon can have made this one.
    if Self.isUnknown(key), let value = map[key], value.stringBytes == nil { return true }
    return switch transport {
    case .text("udp")?: isOfInterface(key, ["mcastaddr", "mcastport"]) || isDerivedNodeID(key)
    case .text("udpu")?: isDerivedNodeID(key)
    default: false
    }
  }

  /// True if no known release reads or sets the key, so that a newer daemon may have added it.
  static func isUnknown(_ key: CmapKey) -> Bool { Catalogue.key(for: key) == nil }

  private func isOfInterface(_ key: CmapKey, _ names: [String]) -> Bool {
    key.hasPrefix("totem.interface.") && names.contains { key.description.hasSuffix(".\($0)") }
  }

  private func isDerivedNodeID(_ key: CmapKey) -> Bool {
    guard key.hasPrefix("nodelist.node."), key.description.hasSuffix(".nodeid") else {
      return false
    }
    return map[key]?.unsigned.map { $0 >= Self.lowestDerivedID } ?? true
  }
}
