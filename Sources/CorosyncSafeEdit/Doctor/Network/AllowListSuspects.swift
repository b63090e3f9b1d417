import CorosyncConf

/// The firewalls that admit only listed peers, if all lost packets of a cut are sent to them.
struct AllowListSuspects {
  private typealias Node = NetworkMeasurements.Node

  private var nodes: [Node] = []

  /// The addresses of the senders, which the firewalls have to admit.
  private var senders: [String] = []

  /// Returns nil unless such a firewall can explain each dead path.
  ///
  /// `receivers` are the nodes towards which packets are lost; nil if neither direction works.
  init?(of fault: LinkFault, receivers: [UInt32]?, in network: NetworkMeasurements) {
    let addresses = Set(network.paths.compactMap(\.remoteAddress))
    for pair in fault.pairs {
      var isExplained = false
      for node in [pair.first, pair.second] {
        guard let allowed = node.packetFilter.allowList,
          let sender = pair.sample(of: node.id)?.remoteAddress
        else { continue }
        // Many nodes drop by default, and a dead switch port looks the same from both ends.
        let listsOnlyOthers = !allowed.contains(sender) && !allowed.isDisjoint(with: addresses)
        guard receivers?.contains(node.id) ?? listsOnlyOthers else { continue }
        nodes.append(node)
        senders.append(sender)
        isExplained = true
      }
      if !isExplained { return nil }
    }
  }

  var advice: String {
    let names = nodes.map(\.name).uniqued()
    let subject =
      if names.count == 1 {
        "the firewall of \(list(names)) drops"
      } else {
        "the firewalls of \(list(names)) drop"
      }
    let listing = PacketFilterEvidence.commandsToShowRules(of: nodes.map(\.packetFilter))
    return
      "\(subject) incoming packets by default: look in \(listing) there for a rule that admits "
      + list(senders.uniqued().map { escaped($0) })
  }
}
