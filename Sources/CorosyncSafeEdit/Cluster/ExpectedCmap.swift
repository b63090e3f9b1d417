import CorosyncConf
import CorosyncRuntime

/// The keys that a daemon's map must have, and must not have, after the reload of a file.
struct ExpectedCmap {
  /// The sections in which a reload deletes the keys that the new file does not have.
  private static let cleared = [
    "logging.", "totem.", "nodelist.", "quorum.", "uidgid.config.", "nozzle.",
  ]

  /// The sections of a daemon's map that are compared with a file; the daemon reads no other
  /// sections.
  static let sections = [
    "logging.", "nodelist.", "nozzle.", "quorum.", "resources.", "system.", "totem.", "uidgid.",
  ]

  /// The parser's leftover of the last `ringnumber`, which nothing reads and no reload updates.
  static let lastRingNumber: CmapKey = "totem.interface.ringnumber"

  let present: [CmapKey: CmapValue]

  /// The keys that the daemon reads only when it starts, with their values in the file.
  ///
  /// Until the daemon starts again, its map keeps the values from its last start.
  let atStart: [CmapKey: CmapValue]

  let absent: Set<CmapKey>

  /// Works out the keys for a daemon that ran `old` and reloads `new`.
  init(reloading new: Configuration, over old: Configuration) {
    let release = new.document.release
    var present: [CmapKey: CmapValue] = [:]
    var atStart: [CmapKey: CmapValue] = [:]
    // A starting daemon overwrites these keys with its own addresses in the node list.
    let overwritten = Set(
      new.links.map { link -> CmapKey in "totem.interface.\(link).bindnetaddr" })
    for entry in new.projection.entries
    where Self.sections.contains(where: { entry.key.hasPrefix($0) })
      && !overwritten.contains(entry.key) && entry.key != Self.lastRingNumber
    {
      if Catalogue.key(for: entry.key)?.effect(in: release) == .restartWithNotice {
        atStart[entry.key] = entry.value
      } else {
        present[entry.key] = entry.value
      }
    }
    self.present = present
    self.atStart = atStart
    let gone = Set(old.projection.entries.map(\.key)).subtracting(new.projection.entries.map(\.key))
    absent = gone.filter { key in Self.cleared.contains { key.hasPrefix($0) } }
  }

  /// Returns the differences between the daemon's map and these keys.
  ///
  /// Keys that wait for a restart or that are not in the file are left out, because they are not
  /// the fault of a change.
  func failures(
    on cluster: any ClusterRuntime, within limit: Duration
  ) throws(RuntimeError) -> [Verification.Failure] {
    try differences(in: cluster.configuration(within: limit)).map { .keyDiffers($0) }
      + cluster.notApplied(within: limit)
  }

  /// Returns the keys of a daemon's map whose values differ from the expected ones, sorted.
  func differences(in map: [CmapKey: CmapValue]) -> [CmapKey] {
    let wrong = present.filter { map[$0.key] != $0.value }.map(\.key)
    return (wrong + absent.filter { map[$0] != nil }).sorted()
  }

  /// Returns the keys whose new values come into effect only when the daemon starts, sorted.
  func waiting(in map: [CmapKey: CmapValue]) -> [CmapKey] {
    atStart.filter { map[$0.key] != $0.value }.map(\.key).sorted()
  }

  /// Returns the keys that a reload would remove from a daemon's map, sorted.
  ///
  /// The file does not have them, and the daemon did not create them. Keys of `uidgid` are left
  /// out, because they can come from files in `uidgid.d`.
  func surplus(in map: [CmapKey: CmapValue]) -> [CmapKey] {
    let own = DaemonCreatedKeyFilter(map)
    return map.keys.filter { key in
      present[key] == nil && atStart[key] == nil && !key.hasPrefix("uidgid.")
        && Self.cleared.contains { key.hasPrefix($0) }
        && !own.isMade(key) && !own.isFilledIn(key)
    }.sorted()
  }
}

extension ClusterRuntime {
  /// Returns the failure if the daemon could not apply all of the last file; empty if it could.
  func notApplied(within limit: Duration) throws(RuntimeError) -> [Verification.Failure] {
    try reloadErrorMessage(within: limit).map { [.notApplied($0)] } ?? []
  }
}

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
    return switch transport {
    case .text("udp")?: isOfInterface(key, ["mcastaddr", "mcastport"]) || isDerivedNodeID(key)
    case .text("udpu")?: isDerivedNodeID(key)
    default: false
    }
  }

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
