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
    for entry in new.projection.entries where Self.isInAny(Self.sections, entry.key) {
      if overwritten.contains(entry.key) || entry.key == Self.lastRingNumber { continue }
      if Catalogue.key(for: entry.key)?.effect(in: release) == .restartWithNotice {
        atStart[entry.key] = entry.value
      } else {
        present[entry.key] = entry.value
      }
    }
    self.present = present
    self.atStart = atStart
    let gone = Set(old.projection.entries.map(\.key)).subtracting(new.projection.entries.map(\.key))
    absent = gone.filter { Self.isInAny(Self.cleared, $0) }
  }

  private static func isInAny(_ sections: [String], _ key: CmapKey) -> Bool {
    sections.contains { key.hasPrefix($0) }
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
    let wrong = present.filter { key, value in
      guard let loaded = map[key] else { return true }
      if loaded == value { return false }
      // A newer daemon may know the key as a number.
      return !DaemonCreatedKeyFilter.isUnknown(key) || loaded.description != value.description
    }
    let remaining = absent.filter { key in
      guard let loaded = map[key] else { return false }
      return !DaemonCreatedKeyFilter.isUnknown(key) || loaded.stringBytes != nil
    }
    return (Array(wrong.keys) + remaining).sorted()
  }

  /// Returns the keys whose new values come into effect only when the daemon starts, sorted.
  func waiting(in map: [CmapKey: CmapValue]) -> [CmapKey] {
    atStart.filter { map[$0.key] != $0.value }.map(\.key).sorted()
  }

  /// Returns the keys that a reload would remove from a daemon's map, sorted.
  ///
  /// The file does not have them, and the daemon did not create them. Keys of `uidgid` are left
  /// out, because they can come from files in `uidgid.d`. So are unknown keys, because a newer
  /// daemon may have created them.
  func surplus(in map: [CmapKey: CmapValue]) -> [CmapKey] {
    let own = DaemonCreatedKeyFilter(map)
    return map.keys.filter { key in
      guard Self.isInAny(Self.cleared, key), !key.hasPrefix("uidgid.") else { return false }
      let isInFile = present[key] != nil || atStart[key] != nil
      if isInFile || DaemonCreatedKeyFilter.isUnknown(key) { return false }
      return !own.isMade(key) && !own.isFilledIn(key)
    }.sorted()
  }
}

extension ClusterRuntime {
  /// Returns the failure if the daemon could not apply all of the last file; empty if it could.
  func notApplied(within limit: Duration) throws(RuntimeError) -> [Verification.Failure] {
    try reloadErrorMessage(within: limit).map { [.notApplied($0)] } ?? []
  }
}
