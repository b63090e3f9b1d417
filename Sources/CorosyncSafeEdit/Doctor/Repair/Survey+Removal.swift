import CorosyncConf

/// The nodes that their cluster has removed while they were away.
///
/// On Proxmox VE, the `/etc/pve` of such a node stays read-only, because it never gets quorum again.
extension Survey {
  /// Returns the cause if a machine is such a node, or is the member that shows it; otherwise nil.
  func removal(concerning machine: SurveyedMachine) -> Cause? {
    if let member = member(thatHasRemoved: machine) { return removal(of: machine, by: member) }
    // The last node of a cluster looks like another cluster to those that it has removed.
    guard machine.kinship == .foreign,
      machines.contains(where: { member(thatHasRemoved: $0)?.label == machine.label })
    else { return nil }
    let resources = machine.activeResources.sorted().map { escaped($0) }
    let work = resources.isEmpty ? "" : " and the resources \(list(resources))"
    return Cause(
      kind: .nodeSeparated, message: "it has quorum, runs the cluster\(work), and is left alone",
      isNote: true)
  }

  private func removal(of machine: SurveyedMachine, by member: SurveyedMachine) -> Cause {
    let name = machine.state.shortHostName
    var message = "node \"\(escaped(name))\" was removed: \(escaped(member.label)) runs "
    var cure = Cure.postponed
    if machine.facts.proxmox == nil {
      message += "the cluster without it"
      if let advice = machine.adviceBeforeAddition {
        return Cause(kind: .nodeRemoved, message: message, advice: advice, isNote: true)
      }
      if let node = machine.configurations.first.flatMap(machine.node) {
        let former = Cure.FormerNode(node, returningTo: member.running?.configuration)
        cure = .joinSurvivor(former, on: member.place)
      }
    } else {
      message +=
        "config_version \(member.runningVersion) without it; reinstall it, as Proxmox recommends, "
        + "or make it stand alone with its guests"
      cure = .separateNode(name, on: machine.place)
    }
    return Cause(kind: .nodeRemoved, message: message, cure: cure, isNote: true)
  }

  private func member(thatHasRemoved machine: SurveyedMachine) -> SurveyedMachine? {
    // A move may have removed the node, and will add it again.
    let isBeingMoved = machine.repairRecord?.move != nil
    if isBeingMoved || machine.reportsQuorum { return nil }
    guard let file = machine.sharedFile ?? machine.file else { return nil }
    let others = machines.filter { $0.label != machine.label && !$0.hasStaleCopy }
    if machine.facts.proxmox != nil {
      return others.first { $0.state.hasRemoved(machine.state.shortHostName, whoseFileIs: file) }
    }
    return others.first { $0.kinship == .foreign && $0.hasGoneOn(without: machine, of: file) }
  }
}

extension SurveyedMachine {
  /// What to fix on a removed machine before it could join again; nil if one of its links can work.
  var adviceBeforeAddition: String? {
    guard let file = configurations.first, let own = node(in: file) else { return nil }
    let links = workingLinks(in: file)
    if links.isEmpty {
      return
        "to add it again, first check its addresses, interfaces and cables: no link is up there"
    }
    let unroutable = Set(facts.unroutable ?? [])
    let peers = file.nodes.filter { $0 !== own }
    var missing: [String] = []
    for link in links.sorted() {
      let written = peers.compactMap { $0.addresses[link]?.value }
      let addresses = written.compactMap { address(of: $0, in: file)?.description }
      let unrouted = addresses.filter(unroutable.contains)
      if unrouted.isEmpty { return nil }
      missing += unrouted
    }
    return "to add it again, first give it a route to \(list(missing))"
  }

  /// True if this machine has quorum with the name and the key of a file's cluster, in a file that
  /// lacks another node; other tools don't raise `config_version` when they remove one.
  fileprivate func hasGoneOn(without other: SurveyedMachine, of file: Configuration) -> Bool {
    guard reportsQuorum, let own = running?.configuration else { return false }
    let isSameCluster =
      own.totem.clusterName?.value == file.totem.clusterName?.value
      && key(for: own)?.checksum == other.key(for: file)?.checksum
    guard isSameCluster, own.version >= file.version else { return false }
    let wereBothNodes = node(in: file) != nil && other.node(in: file) != nil
    return wereBothNodes && other.node(in: own) == nil
  }
}
