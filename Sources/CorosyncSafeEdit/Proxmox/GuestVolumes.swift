import CorosyncConf
import CorosyncReport

/// The volumes of a guest that may not go with its node when that leaves the cluster.
///
/// Each is `STORAGE:NAME`, or the path of a bind mount or a device. Snapshots and pending changes
/// count like the current configuration.
struct GuestVolumes: Codable, Hashable, Sendable {
  let guest: ProxmoxGuest

  /// The volumes on the cluster's shared storages, with `shared=1`, or in a directory that is mapped
  /// on other nodes too, apart from ISO images.
  var shared: [String] = []
  var sharedISOImages: [String] = []

  /// The volumes on storages that `storage.cfg` lacks.
  var unknown: [String] = []
}

extension GuestVolumes {
  /// The keys, without their numbers, whose value is a volume with options.
  private static let volumeKeys: Set<Substring> = [
    "dev", "efidisk", "hookscript", "ide", "mp", "rootfs", "sata", "scsi", "tpmstate", "unused",
    "virtio", "vmstate",
  ]

  /// The keys whose values can look like a volume, but are free text, a secret or a MAC address.
  private static let textKeys: Set<Substring> = [
    "cipassword", "description", "env", "lxc.environment", "lxc.environment.runtime", "net",
  ]

  /// The names that the volume may have among the options of the ``volumeKeys``.
  private static let volumeOptions: Set<String> = ["file", "path", "volume"]

  /// A volume as a line of the guest's file has it.
  private struct Use {
    let volume: String

    /// True if the configuration says that other nodes have the same data, wherever that is.
    var isDeclaredShared = false
  }

  /// Reads the lines of the guest's file.
  init(
    of guest: ProxmoxGuest, lines: [Substring], _ storages: StoragesOfLeavingNode,
    _ directories: DirectoryMappings
  ) {
    self.init(guest: guest)
    let uses = lines.flatMap { Self.uses(in: $0, storages, directories) }
    let declaredShared = Set(uses.filter(\.isDeclaredShared).map(\.volume))
    for volume in uses.map(\.volume).uniqued() {
      if storages.isUnknown(volume) { unknown.append(volume) }
      guard declaredShared.contains(volume) || storages.isShared(volume) else { continue }
      // "media=cdrom" is no sign of an ISO image: a cloud-init drive has it too, and is written to.
      if volume.contains(":iso/") || volume.hasSuffix(".iso") {
        sharedISOImages.append(volume)
      } else {
        shared.append(volume)
      }
    }
  }

  private static func uses(
    in line: Substring, _ storages: StoragesOfLeavingNode, _ directories: DirectoryMappings
  ) -> [Use] {
    if line.hasPrefix("#") { return [] }
    // LXC's own keys may be written with "=".
    guard let separator = line.firstIndex(where: ":=".contains) else { return [] }
    let key = line[..<separator].prefix { !$0.isNumber && !$0.isWhitespace }
    let value = line[separator...].dropFirst().trimming(\.isWhitespace)
    let options = ProxmoxPropertyString(value)
    let isMarked = options["shared"].flatMap(ProxmoxSection.boolean) == true
    switch key {
    case "lxc.mount.entry": return [Use(volume: String(value.prefix { !$0.isWhitespace }))]
    case "cicustom": return options.allValues.map { Use(volume: $0) }
    case "virtiofs":
      return options.mainValues(named: ["dirid"]).compactMap { directories[$0] }.map { directory in
        Use(volume: directory.path, isDeclaredShared: directory.isOnOtherNodes)
      }
    case _ where volumeKeys.contains(key):
      return options.mainValues(named: volumeOptions).map {
        Use(volume: $0, isDeclaredShared: isMarked)
      }
    case _ where textKeys.contains(key): return []
    // Later versions of Proxmox VE may have more keys for volumes.
    default:
      return options.allValues.filter(storages.isVolume).map {
        Use(volume: $0, isDeclaredShared: isMarked)
      }
    }
  }
}
