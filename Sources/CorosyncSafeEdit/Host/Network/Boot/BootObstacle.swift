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
    }
  }
}
