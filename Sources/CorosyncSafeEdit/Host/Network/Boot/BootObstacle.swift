import CorosyncConf

/// The reason why the next boot does not apply an address that is in the network configuration.
struct BootObstacle: Codable, Hashable, Sendable {
  enum Reason: Codable, Hashable, Sendable {
    /// This is "Autostart" in Proxmox VE.
    case noAutoLine(interface: String)
    case missingInterface(String)

    /// Proxmox VE renames `interfaces.new` at boot.
    case pendingReplacement

    /// The file has a setting such as `ONBOOT=no`.
    case disabled(by: String, correction: String)
    case wrongSuffix(expected: String)
    case backupName
    case autoLineBelowStanza(interface: String)

    /// A bridge or bond does not exist before it is started, so no hotplug event starts it.
    case onlyHotplug(interface: String)
    case commentAfterAddress
    case nameInSourceDirectory
    case noStartMode
    case readableByOthers

    /// systemd-networkd uses only the first file that matches an interface.
    case matchedEarlier(by: String)
  }

  /// The file that has the address.
  let file: String
  let reason: Reason

  /// The obstacle as one clause, in which "it" is the address.
  var text: String {
    let file = escaped(file)
    return switch reason {
    case .noAutoLine(let interface): "\(escaped(interface)) has no auto line in \(file)"
    case .missingInterface(let interface):
      "\(file) has it on \(escaped(interface)), which does not exist"
    case .pendingReplacement: "it is not in \(file).new, which replaces \(file) at boot"
    case .disabled(let setting, _): "\(file) has \(escaped(setting))"
    case .wrongSuffix(let suffix):
      "\(file) is ignored because its name does not end in \(escaped(suffix))"
    case .backupName: "\(file) is ignored because of its name"
    case .autoLineBelowStanza(let name):
      "the auto line of \(escaped(name)) comes after its stanza in \(file), where ifupdown2 ignores it"
    case .onlyHotplug(let name):
      "\(escaped(name)) has only allow-hotplug in \(file), which starts no bridge or bond"
    case .commentAfterAddress:
      "ifupdown2 takes the comment after it in \(file) for a part of the address"
    case .nameInSourceDirectory: "source-directory skips \(file) because of its name"
    case .noStartMode: "\(file) has no STARTMODE, and the default is manual"
    case .readableByOthers: "NetworkManager ignores \(file), because other users have access to it"
    case .matchedEarlier(let other):
      "\(file) is ignored, because \(escaped(other)) matches its interface first"
    }
  }

  /// The way to remove the obstacle, as one clause.
  var advice: String {
    let file = escaped(file)
    return switch reason {
    case .noAutoLine(let interface): "add the line \"auto \(escaped(interface))\" to \(file)"
    case .missingInterface: "correct the name of the interface in \(file)"
    case .pendingReplacement: "add the address to \(file).new"
    case .disabled(_, let correction): "set \(escaped(correction)) in \(file)"
    case .wrongSuffix, .backupName: "add the address to a file that is read at boot"
    case .autoLineBelowStanza(let name):
      "put the line \"auto \(escaped(name))\" above its stanza in \(file)"
    case .onlyHotplug(let name):
      "add the line \"auto \(escaped(name))\" above its stanza in \(file)"
    case .commentAfterAddress: "move the comment to a line of its own in \(file)"
    case .nameInSourceDirectory: "rename \(file) to a name of letters, digits, \"-\" and \"_\""
    case .noStartMode: "set STARTMODE=auto in \(file)"
    case .readableByOthers: "set the mode of \(file) to 0600"
    case .matchedEarlier(let other): "rename \(file), so that it sorts before \(escaped(other))"
    }
  }
}
