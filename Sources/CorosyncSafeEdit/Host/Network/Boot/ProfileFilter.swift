import SystemPackage

/// Finds the files that a boot skips, for the network managers besides ifupdown.
///
/// In doubt, a file counts as applied.
struct ProfileFilter {
  private typealias File = NetworkFileReader.File

  /// The files, as a shell pattern.
  private let pattern: FilePath

  /// The end of the names that the manager reads; nil if it reads any name.
  private var suffix: String?

  /// The ends of the names of backups that the manager skips.
  private var backups: [String] = []

  /// The settings with which a profile does not start at boot, and what to write in their place.
  private var disablers: [String: String] = [:]

  /// The settings that turn on DHCP for IPv4.
  private var dhcp: Set<String> = []

  /// True if the manager ignores files to which others than their owner have access.
  private var needsPrivateFiles = false

  /// True if an `ifcfg-` file starts at boot only with a `STARTMODE`.
  private var needsStartMode = false

  /// The backups that initscripts, wicked and NetworkManager all skip.
  private static let commonBackups = ["~", ".bak", ".orig", ".rpmnew"]

  /// The backups that initscripts and wicked skip; NetworkManager reads the additional ones.
  private static let ifcfgBackups = commonBackups + [".old", ".rpmorig", ".rpmsave"]
  private static let networkdDHCP: Set = ["DHCP=yes", "DHCP=true", "DHCP=ipv4"]

  private static func all(hasNetworkManager: Bool) -> [Self] {
    [
      Self(
        pattern: "/etc/NetworkManager/system-connections/*", backups: ["~"],
        disablers: ["autoconnect=false": "autoconnect=true"], dhcp: ["method=auto"],
        needsPrivateFiles: true),
      Self(pattern: "/etc/netplan/*", suffix: ".yaml", dhcp: ["dhcp4:true", "dhcp4:yes"]),
      Self(pattern: "/etc/systemd/network/*", suffix: ".network", dhcp: networkdDHCP),
      Self(pattern: "/etc/systemd/network/*.network.d/*", suffix: ".conf", dhcp: networkdDHCP),
      Self(
        pattern: "/etc/sysconfig/network-scripts/*",
        backups: hasNetworkManager ? commonBackups : ifcfgBackups,
        disablers: ["ONBOOT=no": "ONBOOT=yes"], dhcp: ["BOOTPROTO=dhcp"]),
      Self(
        pattern: "/etc/sysconfig/network/*", backups: ifcfgBackups,
        disablers: ["STARTMODE=manual": "STARTMODE=auto", "STARTMODE=off": "STARTMODE=auto"],
        dhcp: ["BOOTPROTO=dhcp", "BOOTPROTO=dhcp4"], needsStartMode: true),
      Self(pattern: "/etc/frr/frr.conf"), Self(pattern: "/etc/dhcpcd.conf"),
      Self(pattern: "/etc/rc.local"), Self(pattern: "/etc/network/if-up.d/*"),
      Self(pattern: "/etc/systemd/system/*"), Self(pattern: "/etc/systemd/system/*.d/*"),
    ]
  }

  /// The keys with which a profile names itself, and with which a port names its bridge or bond.
  private static let nameKeys: Set<Substring> = ["id", "uuid", "interface-name", "DEVICE", "UUID"]
  private static let controllerKeys: Set<Substring> = [
    "master", "controller", "MASTER", "BRIDGE", "TEAM_MASTER",
  ]

  /// Returns all files, each with its obstacle.
  static func passages(below root: String, interfaces: Set<String>) throws
    -> [ConfiguredAddresses.Passage]
  {
    var reader = NetworkFileReader(root: root)
    let shadowed = try NetworkdMatches.shadowedFiles(below: root, interfaces: interfaces)
    return try all(hasNetworkManager: reader.exists("/etc/NetworkManager")).flatMap { filter in
      filter.passages(of: try reader.files(matching: filter.pattern), shadowed: shadowed)
    }
  }

  /// The place in which to configure an address: the directory if each NIC has its own file.
  private var place: String {
    let fixed = pattern.components.prefix { !$0.string.contains("*") }
    return FilePath(root: pattern.root, fixed).string
  }

  /// `shadowed` has the files that are not used because of an earlier one, with the path of that.
  private func passages(of files: [File], shadowed: [FilePath: String])
    -> [ConfiguredAddresses.Passage]
  {
    // The addresses in a .netdev file are the ends of a tunnel.
    let files = files.filter { !$0.name.hasSuffix(".netdev") }
    let hasSettings = !dhcp.isEmpty || !disablers.isEmpty
    let profiles = files.map { file in
      (file: file, settings: hasSettings ? Settings(file) : Settings())
    }
    let starting = profiles.filter { file, settings in
      obstacleToReading(file) == nil && obstacle(in: settings, of: file) == nil
    }
    // A port that starts at boot brings up its bridge or bond, even if that is disabled.
    let controllers = Set(starting.flatMap { $0.settings.values(of: Self.controllerKeys) })
    return profiles.map { file, settings in
      let isStartedByPort = settings.values(of: Self.nameKeys).contains(where: controllers.contains)
      let inSettings = isStartedByPort ? nil : obstacle(in: settings, of: file)
      let ofEarlierFile = shadowed[file.path].map { earlier in
        BootObstacle(file: file.path.string, reason: .matchedEarlier(by: earlier))
      }
      return ConfiguredAddresses.Passage(
        place: place, lines: file.lines,
        obstacle: obstacleToReading(file) ?? ofEarlierFile ?? inSettings,
        usesDHCP: settings.lines.contains(where: dhcp.contains))
    }
  }

  /// Returns the reason why the manager skips a file for its name or mode; nil if it reads the file.
  private func obstacleToReading(_ file: File) -> BootObstacle? {
    let path = file.path.string
    if let suffix, !file.name.hasSuffix(suffix) {
      return BootObstacle(file: path, reason: .wrongSuffix(expected: suffix))
    }
    if backups.contains(where: file.name.hasSuffix) {
      return BootObstacle(file: path, reason: .backupName)
    }
    let isExposed = needsPrivateFiles && !file.isPrivate
    return isExposed ? BootObstacle(file: path, reason: .readableByOthers) : nil
  }

  /// Returns the setting for which a profile does not start at boot; nil if it has none.
  private func obstacle(in settings: Settings, of file: File) -> BootObstacle? {
    let path = file.path.string
    for line in settings.lines {
      guard let correction = disablers[line] else { continue }
      return BootObstacle(file: path, reason: .disabled(by: line, correction: correction))
    }
    guard needsStartMode, file.name.hasPrefix("ifcfg-") else { return nil }
    let hasStartMode = !settings.values(of: ["STARTMODE"]).isEmpty
    return hasStartMode ? nil : BootObstacle(file: path, reason: .noStartMode)
  }
}

/// The lines of a profile without spaces and quotes, such as `ONBOOT=no`.
private struct Settings {
  var lines: [String] = []

  func values(of keys: Set<Substring>) -> [Substring] {
    lines.compactMap { line in
      let parts = line.split(separator: "=", maxSplits: 1)
      return parts.count == 2 && keys.contains(parts[0]) ? parts[1] : nil
    }
  }
}

extension Settings {
  /// Leaves out NetworkManager's section for IPv6, where `method=auto` does not mean DHCP.
  fileprivate init(_ file: NetworkFileReader.File) {
    var section = ""
    for written in file.lines {
      let line = String(written.filter { !$0.isWhitespace && $0 != "\"" && $0 != "'" })
      if line.hasPrefix("[") { section = line }
      if section != "[ipv6]" { lines.append(line) }
    }
  }
}
