import CorosyncConf

/// The services to enable on a new node, so that it starts at boot if the members do.
///
/// pcs enables nothing by default, and crmsh only Pacemaker, whose unit starts corosync.
struct ServicesAtBoot {
  /// The services that decide whether a machine joins its cluster at boot.
  static let candidates: [SystemService] = [.corosync, .pacemaker]

  /// The services to enable; empty if no member starts at boot.
  let services: [SystemService]

  /// Follows the services that any member has enabled, as far as the new machine has them.
  init(enabledOnMembers enabled: [SystemService], hasPacemaker: Bool) {
    services = hasPacemaker || enabled.isEmpty ? enabled : [.corosync]
  }

  /// Returns the command that starts a new node, and enables its services.
  ///
  /// If the members' services are not known, it enables all that it starts.
  static func commandToStart(
    withPacemaker: Bool, enabledOnMembers enabled: [SystemService]? = nil
  ) -> ShellCommand {
    let started = withPacemaker ? candidates : [.corosync]
    let boot = ServicesAtBoot(enabledOnMembers: enabled ?? started, hasPacemaker: withPacemaker)
    let names = boot.services.map(\.name)
    if names == started.map(\.name) { return "systemctl enable --now \(names)" }
    let start: ShellCommand = "systemctl start \(started.map(\.name))"
    return names.isEmpty ? start : ShellCommand(inOrder: ["systemctl enable \(names)", start])
  }
}

extension ServicesAtBoot {
  /// True if corosync starts at boot on a machine, given the states of its services.
  ///
  /// Only there may corosync-qdevice be enabled, because its unit starts corosync too.
  static func startCorosync(_ state: (SystemService) throws -> SystemService.State) rethrows -> Bool
  {
    if try state(.corosync).isMasked { return false }
    return try SystemService.startersOfCorosync.map(state).contains {
      $0.isInstalled && $0.isEnabled
    }
  }
}
