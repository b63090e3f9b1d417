/// Names with which a machine takes the entry of another node for its own.
///
/// The daemons accept it, and keep their nodeids until they restart. Then each looks for its host
/// name before it looks for its addresses. Source: the daemon's `find_local_node`.
///
/// A member judges only itself and the offline nodes, because the other members know their own
/// host names. A machine whose host name is unknown is presumed to be named like its node.
enum NodeIdentityChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeIdentityChanged]

  /// A machine that runs as the node `id`, and would start as `entry`.
  private struct Mix {
    let host: String
    let id: NodeID
    let entry: Node
  }

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.new.hasOtherNodeNames(than: subject.old) else { return [] }
    var mixes = presumedMixes(in: subject)
    if let machine = subject.host?.machine, let host = machine.hostName {
      let members = subject.cluster?.joinedIDs ?? subject.old.nodeIDs
      mixes.removeAll { members.contains($0.id) }
      if let own = mix(of: machine, named: host, in: subject) { mixes.append(own) }
    }
    // Other rules report nodes that are removed or renumbered, and repeated names.
    let shifted = ShiftedNodeIDs(subject).affected
    let after = subject.new.nodesByID
    return mixes.compactMap { mix in
      guard let kept = after[mix.id], !shifted.contains(mix.id),
        let taken = mix.entry.id?.value, kept.name?.value != mix.entry.name?.value
      else { return nil }
      return hazard(
        "host '\(redacted(mix.host))' runs as nodeid \(mix.id), but after a restart it would "
          + "identify itself as nodeid \(taken), and could not rejoin",
        advice: "name each node after the host that has its addresses", at: mix.entry.name?.range)
    }
  }

  private static func mix(
    of machine: HostFacts.Machine, named host: String, in subject: HazardSubject
  ) -> Mix? {
    func node(in file: Configuration) -> Node? {
      // After the host name, the daemon tries one interface after the other.
      for addresses in [[]] + machine.addresses.map({ [$0] }) {
        let options = RuleOptions(
          resolver: subject.options.resolver, localNode: host, localAddresses: addresses)
        if let node = LocalNodeFinder.find(in: file.nodes.inMapOrder, options) { return node }
      }
      return nil
    }
    guard let entry = node(in: subject.new), entry.id?.value != machine.node else { return nil }
    let wasMistakenBefore = node(in: subject.old)?.id?.value == entry.id?.value
    return wasMistakenBefore ? nil : Mix(host: host, id: machine.node, entry: entry)
  }

  private static func presumedMixes(in subject: HazardSubject) -> [Mix] {
    let after = subject.new.nodesByID
    let namesakes = Dictionary(grouping: subject.new.nodes.inMapOrder) { node in
      node.name?.value.prefix { $0 != "." }
    }
    return subject.old.nodes.compactMap { node in
      guard let id = node.id?.value, let host = node.name?.value, let kept = after[id] else {
        return nil
      }
      let losesHostName = kept.name?.value != host && IPAddress(host) == nil
      guard losesHostName, let candidates = namesakes[host.prefix { $0 != "." }],
        let entry = LocalNodeFinder.find(in: candidates, RuleOptions(localNode: host))
      else { return nil }
      return entry.id?.value == id ? nil : Mix(host: host, id: id, entry: entry)
    }
  }
}

extension Configuration {
  /// True if the names by which machines find their nodes differ, or belong to other nodeids.
  fileprivate func hasOtherNodeNames(than other: Configuration) -> Bool {
    !nodes.elementsEqual(other.nodes) { own, other in
      own.id?.value == other.id?.value && own.name?.value == other.name?.value
    }
  }
}
