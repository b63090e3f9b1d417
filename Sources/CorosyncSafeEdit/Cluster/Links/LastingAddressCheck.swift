import CorosyncConf

/// Finds the nodes from which a change takes the last address that their next boot applies.
struct LastingAddressCheck {
  /// The new configuration.
  let file: Configuration

  /// The nodes' ends of all links after the change.
  let endpoints: [NodeID: [LinkEndpoint]]

  /// True if a node has only addresses that won't last, whether or not that is new.
  var hasNodeAtRisk: Bool { !nodesAtRisk.isEmpty }

  /// Returns an objection for each such node that has a configured address before the change.
  func objections(comparedTo former: [NodeID: [LinkEndpoint]]) -> [Objection] {
    nodesAtRisk.compactMap { id, label in
      guard former[id, default: []].contains(where: { $0.origin == .configured }) else {
        return nil
      }
      let reasons = endpoints[id, default: []].compactMap { endpoint in
        endpoint.origin.transience.map { "\(escaped(endpoint.address)) \($0)" }
      }
      return Objection(
        forcedBy: CheckName.addressNotPersistent,
        "it would have no link that lasts: \(reasons.joined(separator: "; "))",
        advice: "first make the address permanent in the network configuration of that node"
      ).risking("after a reboot, the node can't rejoin the cluster").on(label)
    }
  }

  private var nodesAtRisk: [(id: NodeID, label: String)] {
    file.nodes.compactMap { node in
      guard let id = node.id?.value, let own = endpoints[id] else { return nil }
      // A link that the node could not describe may last.
      let areAllKnown = !own.isEmpty && own.count == node.addresses.keys.count
      return areAllKnown && own.allSatisfy(\.origin.isLostAtBoot) ? (id, node.label) : nil
    }
  }
}

extension AddressOrigin {
  /// False for a lease, because clouds give a machine the same address by DHCP at every boot.
  fileprivate var isLostAtBoot: Bool {
    switch self {
    case .notConfigured, .temporary: true
    case .configured, .leased, .unknown: false
    }
  }
}
