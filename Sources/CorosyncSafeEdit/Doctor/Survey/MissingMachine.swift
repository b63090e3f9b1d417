import CorosyncConf

/// A node, or a host that the user has named, whose machine has not answered.
struct MissingMachine {
  let label: String

  /// Its node; nil if the cluster has none of that name.
  let node: Node?
  let survey: Survey

  /// The reason why it could not be asked; nil if it was not asked.
  var failure: UnreachableNode? { survey.unreachable.first { $0.label == label } }

  /// Returns what is known of it; nil if it was not asked, and the others hear it.
  func cause(in network: NetworkDiagnosis) -> Cause? {
    guard let node, let id = node.id?.value else { return silence }
    if network.silentNodes.contains(id.rawValue), !survey.isMember(node) {
      return possibleReinstallation(of: node)
        ?? silence(behind: network.detours[id.rawValue], network.tunnels[id.rawValue])
    }
    guard let failure else { return nil }
    let offline = survey.machines.compactMap(\.diagnostics?.proxmox?.offlineNodes)
    let isWithOthers = survey.machines.allSatisfy { machine in
      machine.state.cluster == nil || machine.memberIDs.contains(id)
    }
    if isWithOthers, !offline.isEmpty, offline.allSatisfy({ $0.contains(label) }) {
      // The keys with which root may log in are in /etc/pve, too.
      return Cause(
        kind: .pmxcfsStopped,
        message: "its corosync is a member, but pmxcfs is not running there, so ssh can't log in; "
          + "if pmxcfs runs already or does not start, doctor on that node says why",
        commands: ["systemctl start pve-cluster"], cure: .startOfPmxcfs)
    }
    // A bad path also keeps ssh out, which is no problem of its own.
    if network.findings.contains(where: { $0.concerned.contains(label) }) { return nil }
    return Cause(notAsked: failure)
  }

  /// Returns the cause for a silent Proxmox VE node that has another host key; nil for other nodes.
  ///
  /// `pvecm updatecerts` would not help, because it needs the cluster's `/etc/pve`.
  private func possibleReinstallation(of node: Node) -> Cause? {
    guard let failure, failure.lacksStoredHostKey else { return nil }
    let member = survey.machines.first { $0.isQuorate && $0.facts.proxmox != nil }
    let removal = ProxmoxRemovalAdvice(
      for: node, in: member?.file, seen: member?.clusterState, on: member?.place)
    let addresses = Dictionary(
      keepingFirst: node.addresses.map { ($0.key, $0.value.withoutSecret) })
    let joining = PvecmCommand.add(
      through: member?.diagnostics?.proxmox?.address, links: Array(addresses.keys),
      addresses: addresses, votes: node.votes?.value)
    return Cause(
      kind: .machineAway, message: failure.failure,
      advice: "if it has only got a new host key, run doctor there; if it was reinstalled, "
        + "\(removal); and then on \(escaped(label)): \(joining)")
  }

  /// Returns the ``silence``, with the routes and tunnels that may keep packets from the machine.
  private func silence(behind detours: RouteDetours?, _ tunnels: LinkTunnels?) -> Cause {
    var cause = silence
    if let tunnels, let advice = cause.advice { cause.advice = "\(advice); \(tunnels.advice)" }
    if let detours, let advice = cause.advice { cause.advice = detours.advice(otherwise: advice) }
    return cause
  }

  /// The cause for a machine that is no member, and whose corosync nobody hears.
  private var silence: Cause {
    if let node, survey.isSilent(node) { return silence(at: survey.addresses(of: node)) }
    if let node, let failure, survey.failsToDecrypt(node) {
      return Cause(
        kind: .machineAway,
        message: "packets fail to decrypt, so it may have another key; \(failure.failure)",
        advice: failure.solution)
    }
    let log = "read its log there: journalctl -b -u corosync"
    return Cause(
      kind: .machineAway,
      message: failure?.failure
        ?? "no node receives packets from its corosync, which is stopped or firewalled",
      advice: failure.map { "\($0.solution), or \(log)" } ?? log)
  }

  /// The cause for a machine that does not answer at the addresses of its links.
  private func silence(at addresses: [IPAddress]) -> Cause {
    let links = addresses.map(\.description)
    if let failure, failure.showsLife {
      return Cause(
        kind: .machineAway, message: "no response from \(list(links, "or")); \(failure.failure)",
        advice: "check its NIC, cable and switch port; \(failure.solution)")
    }
    let tried = (links + (failure?.tried ?? []).map(\.hostAndPort)).uniqued()
    return Cause(
      kind: .machineAway,
      message: "no response from \(list(tried, "or")): the machine is down or unreachable",
      advice: "check its console, power, NIC, cable and switch port; if it has another address, "
        + "run doctor there, or add \(command: "--ssh \(label + "=HOST")")",
      isOfDeadNode: true)
  }
}

extension Cause {
  init(notAsked node: UnreachableNode) {
    self.init(kind: .notAsked, message: node.failure, advice: node.solution)
  }
}
