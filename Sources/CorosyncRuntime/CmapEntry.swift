public import CorosyncConf

/// A key of the daemon's map with its value.
public struct CmapEntry: Hashable, Sendable, CustomStringConvertible {
  /// The key.
  public let key: CmapKey
  /// The value at the time of reading.
  public let value: CmapValue

  /// Creates an entry from a key and its value.
  public init(key: CmapKey, value: CmapValue) {
    self.key = key
    self.value = value
  }

  /// The entry as `corosync-cmapctl -b` prints it, such as `totem.token (u32) = 3000`.
  public var description: String { "\(key) (\(value.type.label)) = \(value)" }
}

/// A change of a key in the daemon's map.
///
/// Source: `cmap_notify_fn_t` in corosync/cmap.h.
public struct CmapChange: Hashable, Sendable {
  /// The key that was changed.
  public let key: CmapKey
  /// The value before the change; nil if the key was added.
  public let old: CmapValue?
  /// The value after the change; nil if the key was deleted.
  public let new: CmapValue?
}

/// One of the daemon's two maps from keys to values.
///
/// The raw value is the number that libcmap uses (`cmap_map_t`).
public enum CmapMap: UInt32, Sendable, CaseIterable {
  /// The configuration and the runtime keys, called `icmap` in corosync-cmapctl(8).
  case configuration = 0
  /// The statistics, computed when they are read, called `stats` in corosync-cmapctl(8).
  case statistics = 1
}

/// The result of a reload on this node.
///
/// Other members read their own files, and nothing reports their results.
public enum ReloadVerdict: Hashable, Sendable {
  /// The node runs the new configuration (`CS_OK`).
  ///
  /// `config.reload_error_message` can still name settings that could not be applied.
  case accepted
  /// The daemon can't parse the file, or has refused it (`CS_ERR_INVALID_PARAM`).
  ///
  /// The daemon's log has the reason. Keys that the new file lacks may already be gone from the
  /// map.
  case refused
}
