/// A node that its own daemon no longer recognizes, because neither its name nor its address on
/// link 0 matches the machine.
///
/// The daemons accept it. The node's own daemon no longer finds its place in the node list: it
/// takes its address from another node, and does not start again. Source: the daemon's
/// `find_local_node`.
///
/// A member judges only itself and the offline nodes, because the other members know their own
/// host names. A machine whose host name is unknown is presumed to have the node's old name.
enum NodeUnrecognisableHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeUnrecognisable]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let renamed = renamedNodes(in: subject)
    return renamed.isEmpty ? localNodeWithoutLink0(in: subject) : renamed
  }

  /// Returns the hazard if the change removes link 0, by which alone this machine finds its node.
  private static func localNodeWithoutLink0(in subject: HazardSubject) -> [Hazard] {
    guard let machine = subject.host?.machine, let host = machine.hostName else { return [] }
    guard let node = subject.new.node(machine.node), let name = node.name else { return [] }
    guard let former = subject.old.node(machine.node)?.addresses[.lowest],
      node.addresses[.lowest] == nil
    else { return [] }
    let resolver = subject.options.resolver
    let options = RuleOptions(
      resolver: resolver, localNode: host, localAddresses: machine.addresses)
    guard LocalNodeFinder.find(in: [node], options) == nil else { return [] }
    let address = (node.addresses.texts + [former.value]).lazy
      .compactMap { subject.new.address(of: $0, resolver) }.first(where: machine.addresses.contains)
    let entry = "\(address?.description ?? "ADDRESS") \(node.label)"
    return [
      hazard(
        "without link 0, corosync on host \"\(escaped(host))\" can't identify the local node, "
          + "because the name \(node.quotedLabel) does not resolve to that host",
        advice: "first run on \(escaped(host)): \(command: "echo \(entry) >>/etc/hosts")",
        at: name.range)
    ]
  }

  private static func renamedNodes(in subject: HazardSubject) -> [Hazard] {
    let before = subject.old.nodesByID
    let machine = subject.host?.machine
    let members = machine?.hostName == nil ? [] : subject.cluster?.joinedIDs ?? []
    return subject.new.nodes.compactMap { node in
      guard let id = node.id?.value, let name = before[id]?.name?.value, name != node.name?.value
      else { return nil }
      if let machine, machine.node == id, let host = machine.hostName {
        return hazard(ofRenaming: name, to: node, on: host, machine, subject.options.resolver)
      }
      guard !members.contains(id), node.addresses[.lowest] == nil else { return nil }
      return hazard(
        "node '\(redacted(name))' is renamed and has no address on link 0, so its corosync can no "
          + "longer identify the local node",
        advice: "keep its name, or keep its \"ring0_addr\" until the host has been renamed too",
        at: node.name?.range)
    }
  }

  /// Returns the hazard if a machine would not find its node under the new name.
  private static func hazard(
    ofRenaming name: String, to node: Node, on host: String, _ machine: HostFacts.Machine,
    _ resolver: Resolver?
  ) -> Hazard? {
    let options = RuleOptions(
      resolver: resolver, localNode: host, localAddresses: machine.addresses)
    guard LocalNodeFinder.find(in: [node], options) == nil else { return nil }
    var reason = "has no address on link 0"
    if let address = node.addresses[.lowest]?.value {
      let isResolved = IPAddress(address) != nil || resolver != nil
      guard isResolved, !machine.addresses.isEmpty else { return nil }
      reason = "its address on link 0 is not on its host"
    }
    return hazard(
      "node '\(redacted(name))' is renamed and \(reason), so corosync on host "
        + "\"\(escaped(host))\" can no longer identify the local node",
      advice: "change the host name of that machine first", at: node.name?.range)
  }
}
