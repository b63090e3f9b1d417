import SystemPackage

/// A storage in `storage.cfg` of Proxmox VE.
///
/// Sources: `SHARED_STORAGE`, `storage_check_enabled` and the plugins of pve-storage.
struct ProxmoxStorage {
  /// The most delicate kind of data that a storage may hold.
  enum Content: String, Codable {
    case disks, backups
    /// ISO images, templates and snippets.
    case files
  }

  /// The storage types that are shared even without the property `shared`.
  private static let sharedTypes: Set = [
    "cephfs", "cifs", "drbd", "glusterfs", "iscsi", "iscsidirect", "nfs", "nvmeof", "pbs", "rbd",
    "zfs",
  ]

  /// The storage types that are local without that property; any other type may be shared.
  private static let localTypes: Set = ["btrfs", "dir", "esxi", "lvm", "lvmthin", "zfspool"]

  /// The content types that are neither disks nor backups; any other one may be a guest's disk.
  ///
  /// That includes "none": the LUNs of such a target carry the volume group of another storage.
  private static let fileContents: Set = ["import", "iso", "snippets", "vztmpl"]

  /// Returns false for the type of a third-party plugin, or of a later version of Proxmox VE.
  static func isKnown(type: String) -> Bool {
    sharedTypes.contains(type) || localTypes.contains(type)
  }

  let section: ProxmoxSection

  /// The nodes to which it is restricted; empty if all may use it.
  var nodes: [String] { section.elements(of: "nodes") }

  var content: Content {
    let kinds = Set(section.elements(of: "content"))
    // Without the property, the default of the storage type applies.
    if kinds.isEmpty { return ["pbs", "cephfs"].contains(section.type) ? .backups : .disks }
    let delicate = kinds.subtracting(Self.fileContents)
    if delicate.isEmpty { return .files }
    return delicate == ["backup"] ? .backups : .disks
  }

  /// Returns true if it may be shared, and the cluster keeps it when a node leaves.
  func staysInCluster(without node: String) -> Bool {
    // In doubt a storage is shared, so any value counts that is not a clear "no".
    let isMarked = section.properties["shared"] != nil && section.flag("shared") != false
    guard isMarked || !Self.localTypes.contains(section.type) else { return false }
    let isOnlyOfLeavingNode = Set(nodes) == [node]
    return !isOnlyOfLeavingNode
  }

  func isEnabled(on node: String) -> Bool {
    let isDisabled = section.flag("disable") ?? false
    return !isDisabled && section.applies(to: node)
  }

  /// The directories in which a node sees the files or block devices of the storage.
  var directories: [FilePath] {
    let mountPoint = section.properties["path"] ?? "/mnt/pve/\(section.id)"
    let volumeGroup = section.properties["vgname"].map { "/dev/\($0)" }
    return [mountPoint, volumeGroup].compactMap(\.self).map(normalizedPath)
  }
}

/// The storages of a cluster, as a node that leaves it sees them.
struct StoragesOfLeavingNode {
  /// The storages that may be shared, and that the cluster keeps.
  let shared: [ProxmoxStorage]

  private let knownIDs: Set<String>
  private let sharedIDs: Set<String>
  private let sharedDirectories: Set<FilePath>

  /// Deeper mount points are not looked for, which bounds the work for a path.
  private static let depthLimit = 16

  init(_ sections: [ProxmoxSection], node: String) {
    shared = sections.map(ProxmoxStorage.init).filter { $0.staysInCluster(without: node) }
    // "local" exists even if the file lacks it.
    knownIDs = Set(sections.map(\.id) + ["local"])
    sharedIDs = Set(shared.map(\.section.id))
    sharedDirectories = Set(shared.flatMap(\.directories))
  }

  /// Returns true if a volume, which is `STORAGE:NAME` or a path, is on a ``shared`` storage.
  func isShared(_ volume: String) -> Bool {
    if let id = Self.storageID(of: volume) { return sharedIDs.contains(id) }
    guard volume.hasPrefix("/") else { return false }
    var directory: FilePath = "/"
    for component in Self.usualPath(of: volume).components.prefix(Self.depthLimit) {
      directory.append(component)
      if sharedDirectories.contains(directory) { return true }
    }
    return false
  }

  /// Returns true if a text is `STORAGE:NAME`, with a storage that `storage.cfg` has.
  func isVolume(_ text: String) -> Bool { Self.storageID(of: text).map(knownIDs.contains) ?? false }

  /// Returns true if a volume names a storage that `storage.cfg` lacks.
  func isUnknown(_ volume: String) -> Bool {
    Self.storageID(of: volume).map { !knownIDs.contains($0) } ?? false
  }

  /// Returns the normalized path; for the device mapper's `/dev/mapper/VG-LV`, that is `/dev/VG`.
  private static func usualPath(of volume: String) -> FilePath {
    let path = normalizedPath(volume)
    // The device mapper joins VG and LV with a hyphen, and doubles those within the names.
    let mapped = /\/dev\/(?:mapper\/|disk\/by-id\/dm-name-)((?:[^-\/]|--){1,255})-[^-]/
    guard let group = path.string.prefixMatch(of: mapped)?.1 else { return path }
    return normalizedPath("/dev/\(group.replacing("--", with: "-"))")
  }

  private static func storageID(of volume: String) -> String? {
    guard !volume.hasPrefix("/"), let colon = volume.firstIndex(of: ":") else { return nil }
    return String(volume[..<colon])
  }
}

/// Returns the path that a text of any bytes names; a `FilePath` must not contain a NUL.
private func normalizedPath(_ text: String) -> FilePath {
  FilePath(String(decoding: text.utf8.prefix { $0 != 0 }, as: UTF8.self)).lexicallyNormalized()
}
