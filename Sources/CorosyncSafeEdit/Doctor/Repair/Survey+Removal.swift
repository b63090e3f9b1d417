import CorosyncConf

/// The nodes of Proxmox VE that their cluster has removed, and whose `/etc/pve` is read-only for good.
extension Survey {
  /// Returns the cause if a machine is such a node, or is the member that shows it; otherwise nil.
  func removal(concerning machine: SurveyedMachine) -> Cause? {
    let name = machine.state.shortHostName
    if let member = member(thatHasRemoved: machine) {
      return Cause(
        kind: .nodeRemoved,
        message: "node \"\(escaped(name))\" was removed: \(escaped(member.label)) runs "
          + "config_version \(member.runningVersion) without it; reinstall it, as Proxmox "
          + "recommends, or make it stand alone with its guests",
        commands: [machine.state.line(Cause.separation(of: name))], isNote: true)
    }
    // The last node of a cluster looks like another cluster to those that it has removed.
    guard machine.kinship == .foreign,
      machines.contains(where: { member(thatHasRemoved: $0)?.label == machine.label })
    else { return nil }
    return Cause(
      kind: .nodeSeparated, message: "it runs the cluster, and is left alone", isNote: true)
  }

  private func member(thatHasRemoved machine: SurveyedMachine) -> SurveyedMachine? {
    // A move may have removed the node, and will add it again.
    guard machine.repairRecord?.move == nil else { return nil }
    guard machine.facts.proxmox != nil, machine.state.cluster?.isQuorate != true,
      let file = machine.sharedFile ?? machine.file
    else { return nil }
    return machines.first { other in
      other.label != machine.label
        && other.state.hasRemoved(machine.state.shortHostName, whoseFileIs: file)
    }
  }
}
