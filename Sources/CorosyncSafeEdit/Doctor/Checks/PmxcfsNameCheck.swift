import CorosyncConf

/// The check that pmxcfs, which reads the host name only at its start, has followed a rename.
enum PmxcfsNameCheck: MachineCheck {
  static let subject = "pmxcfs node name"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    // A restart helps only once the host has its new name and that resolves: see `ProxmoxCheck`.
    guard let running = machine.diagnostics?.proxmox?.nodeName,
      let name = machine.node?.name?.value,
      name == machine.state.shortHostName, machine.hostNameProblemForPmxcfs == nil
    else { return .skipped }
    if running == name { return .sound }
    return .problem(
      .pmxcfsNameOutdated,
      "pmxcfs still runs as \"\(escaped(running))\", but the node is now \"\(escaped(name))\"",
      commands: ["systemctl restart pve-cluster"], cure: .startOfPmxcfs)
  }
}
