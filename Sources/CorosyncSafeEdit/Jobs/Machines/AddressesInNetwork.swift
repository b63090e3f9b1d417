package import CorosyncConf

/// The addresses that the machines of the nodes have in a network.
package struct AddressesInNetwork {
  /// The addresses of one machine.
  struct Machine {
    let addresses: [IPAddress]

    /// The same addresses with their prefixes and lifetimes; nil if these are unknown.
    var details: [AssignedAddress]?
  }

  let network: IPNetwork
  let live: Configuration

  /// The machines that have answered.
  var machines: [NodeID: Machine] = [:]

  /// The addresses that Pacemaker moves between the nodes.
  var floating: Set<IPAddress> = []

  /// The nodes that are not members.
  var offline: Set<NodeID> = []

  /// The members that could not be asked.
  var unreachable: [UnreachableNode] = []

  /// The networks of the same size in which all machines have an address, and which no link uses.
  package var alternatives: [IPNetwork] = []

  /// The nodes without any address in the network.
  private var lackingIDs: Set<NodeID> { Set(machines.keys.filter { addresses(of: $0).isEmpty }) }

  /// The names of the nodes without any address in the network, in the order of their nodeids.
  package var lacking: [String] { live.labels(of: lackingIDs) }

  /// Returns the members without any address in the network, unless the user has named theirs.
  package func lackingMembers(besides given: some Sequence<String>) -> [String] {
    let named = given.compactMap { try? live.nodeID(of: $0) }
    return live.labels(of: lackingIDs.subtracting(offline).subtracting(named))
  }

  /// The networks in which the ``lacking`` nodes have addresses.
  package var networksOfLacking: [IPNetwork] {
    lackingIDs.sorted().flatMap { machines[$0]?.details ?? [] }.compactMap { assigned in
      guard let address = assigned.address, !address.isLoopback, !address.isLinkLocal else {
        return nil
      }
      return IPNetwork(containing: address, prefixLength: assigned.prefixLength)
    }.uniqued()
  }

  func addresses(of node: NodeID) -> [IPAddress] {
    machines[node]?.addresses.filter(network.contains) ?? []
  }

  /// Returns a node's addresses in the network, without those that move away or expire.
  func fixedAddresses(of node: NodeID) -> [IPAddress] {
    let details = machines[node]?.details ?? []
    let temporary = Set(details.filter { $0.lifetime == .temporary }.compactMap(\.address))
    let withSubnet = Set(details.filter(\.hasSubnet).compactMap(\.address))
    var fixed = addresses(of: node).filter { !floating.contains($0) && !temporary.contains($0) }
    // An address without a subnet of its own counts only if the node has no other.
    fixed.prefer(where: withSubnet.contains)
    return fixed
  }
}

extension AddressesInNetwork {
  /// Asks all machines that answer; finds nothing unless corosync runs here.
  package static func find(_ network: IPNetwork, _ editor: SafeEditor) throws(SafeEditError)
    -> AddressesInNetwork
  {
    let live = try editor.liveConfiguration()
    var found = AddressesInNetwork(network: network, live: live)
    guard let state = try editor.clusterState() else { return found }
    let own = editor.localMachine.addresses
    found.machines[state.localNode] = Machine(
      addresses: own, details: editor.localNode.setup.machine?.network.addresses)
    if state.joined.count > 1 {
      let others = try editor.otherNodes(seesCluster: false)
      for node in others.nodes {
        found.machines[node.id] = Machine(
          addresses: node.addresses, details: node.assignedAddresses)
      }
      found.unreachable = others.missing
    }
    found.offline = live.nodeIDs.subtracting(state.joinedIDs)
    if !found.offline.isEmpty, var reach = editor.options.reach {
      reach.isInteractive = false
      let nodes = live.nodes(in: found.offline)
      for machine in editor.machines(of: nodes, from: state.localNode, by: reach).machines {
        guard let id = nodes.first(where: { $0.label == machine.label })?.id else { continue }
        found.machines[id.value] = Machine(
          addresses: machine.report.ipAddresses, details: machine.report.assignedAddresses)
      }
    }
    found.floating = Set(editor.localMachine.pacemakerFacts()?.floatingAddresses ?? [])
    found.alternatives = found.unusedNetworks(around: own, in: state)
    return found
  }

  private func unusedNetworks(around own: [IPAddress], in state: ClusterState) -> [IPNetwork] {
    let used = live.locations(in: state, nil).flatMap(\.addresses)
    return own.compactMap { address -> IPNetwork? in
      guard address.family == network.address.family, !address.isLoopback, !address.isLinkLocal,
        let other = IPNetwork(containing: address, prefixLength: network.prefixLength)
      else { return nil }
      let reachesAll = machines.values.allSatisfy { $0.addresses.contains(where: other.contains) }
      return reachesAll && !used.contains(where: other.contains) ? other : nil
    }.uniqued()
  }
}
