import CorosyncConf

/// The volumes of a guest that may not go with its node when that leaves the cluster.
///
/// Each is `STORAGE:NAME`, or the path of a bind mount or a device. Snapshots and pending changes
/// count like the current configuration.
struct GuestVolumes: Codable, Hashable, Sendable {
  let guest: ProxmoxGuest

  /// The volumes on the cluster's shared storages, apart from ISO images.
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

  /// The names that the volume may have among those options.
  private static let volumeOptions: Set<Substring> = ["file", "path", "volume"]

  /// Reads the lines of the guest's file.
  init(of guest: ProxmoxGuest, lines: [Substring], _ storages: StoragesOfLeavingNode) {
    self.init(guest: guest)
    for volume in lines.flatMap(Self.volumes).map(String.init).uniqued() {
      if storages.isUnknown(volume) { unknown.append(volume) }
      guard storages.isShared(volume) else { continue }
      // "media=cdrom" is no sign of an ISO image: a cloud-init drive has it too, and is written to.
      if volume.contains(":iso/") || volume.hasSuffix(".iso") {
        sharedISOImages.append(volume)
      } else {
        shared.append(volume)
      }
    }
  }

  private static func volumes(in line: Substring) -> [Substring] {
    guard let colon = line.firstIndex(of: ":") else { return [] }
    let key = line[..<colon].prefix { !$0.isNumber }
    var value = line[colon...].dropFirst().drop(while: \.isWhitespace)
    while value.last?.isWhitespace == true { value.removeLast() }
    if key == "lxc.mount.entry" { return [value.prefix { !$0.isWhitespace }] }
    let options = value.split(separator: ",").map { $0.split(separator: "=", maxSplits: 1) }
    if key == "cicustom" { return options.compactMap(\.last) }
    guard volumeKeys.contains(key) else { return [] }
    return options.filter { $0.dropLast().allSatisfy(volumeOptions.contains) }.compactMap(\.last)
  }
}
