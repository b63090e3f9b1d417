import CorosyncConf

/// The check for a machine that somebody has taken out of its cluster.
///
/// Such a machine lacks the cluster's files on purpose, and may run services of its own by now.
enum LeftClusterCheck {
  /// Returns the cause if the machine shows signs of a separation; nil if it shows none.
  static func cause(_ machine: MachineCheckInput) -> Cause? {
    guard machine.state.fileFault == nil, let sign = sign(machine) else { return nil }
    let isProxmox = machine.diagnostics?.proxmox != nil
    let listed = machine.member?.state.configuration.flatMap { machine.facts.node(in: $0) }
    guard let listed, let member = machine.member else {
      let advice =
        if isProxmox {
          "to join a cluster, run here: pvecm add ADDRESS"
        } else {
          "to join a cluster, run on one of its nodes: corosync-edit node add NAME --addr ADDRESS"
        }
      return Cause(kind: .nodeSeparated, message: sign, advice: advice)
    }
    let name = listed.nameOrID ?? listed.label
    let removal: ShellCommand =
      isProxmox ? "pvecm delnode \(name)" : "corosync-edit node remove \(name)"
    return Cause(
      kind: .nodeSeparated,
      message: "\(sign), but is still in the nodelist on \(escaped(member.label))",
      advice: "if it was separated on purpose, run on \(escaped(member.label)): \(command: removal)"
    )
  }

  private static func sign(_ machine: MachineCheckInput) -> String? {
    let subject = machine.isHere ? "this machine" : "it"
    guard let file = machine.configuration else {
      if let proxmox = machine.diagnostics?.proxmox, proxmox.isMounted, proxmox.isDead != true,
        proxmox.file == nil
      {
        return "\(subject) is not in a cluster (/etc/pve has no corosync.conf)"
      }
      guard machine.diagnostics?.hasRemovedFile == true else { return nil }
      return "\(subject) is not in a cluster (corosync.conf was renamed to *.removed)"
    }
    // An empty or damaged file has no nodes, and the example of the package has its own cause.
    guard let other = machine.member?.state.configuration, !machine.isMember,
      !file.nodes.isEmpty, !file.isExample, !file.isOfSameCluster(as: other)
    else { return nil }
    return "\(subject) has the file of another cluster"
  }
}
