package import CorosyncConf

/// The addresses that the machines of the nodes have in a network.
package struct AddressesInNetwork {
  /// The address of each machine that has exactly one, besides those that Pacemaker moves around.
  ///
  /// The checks of the change report the other machines.
  package private(set) var addresses: [NodeID: IPAddress] = [:]

  /// The names of the nodes without any address in the network, sorted.
  package private(set) var lacking: [String] = []

  /// The members that could not be asked.
  package private(set) var unreachable: [UnreachableNode] = []

  /// The networks of the same size in which all machines have an address, and which no link uses.
  package private(set) var alternatives: [IPNetwork] = []

  /// Asks all machines that answer; finds nothing unless corosync runs here.
  package init(_ network: IPNetwork, _ editor: SafeEditor) throws(SafeEditError) {
    guard let state = try editor.clusterState() else { return }
    let live = try editor.liveConfiguration()
    let own = editor.localMachine.addresses
    var machines = [state.localNode: own]
    if state.joined.count > 1 {
      let others = try editor.otherNodes(seesCluster: false)
      for node in others.nodes { machines[node.id] = node.addresses }
      unreachable = others.missing
    }
    let offline = live.nodes(awayFrom: state)
    if !offline.isEmpty, var reach = editor.options.reach {
      reach.isInteractive = false
      for machine in editor.machines(of: offline, from: state.localNode, by: reach).machines {
        guard let id = offline.first(where: { $0.label == machine.label })?.id else { continue }
        machines[id.value] = machine.report.ipAddresses
      }
    }

    let floating = PacemakerFacts.here()?.floatingAddresses ?? []
    for (id, all) in machines {
      let inside = all.filter(network.contains)
      if inside.isEmpty, let node = live.node(id) { lacking.append(node.label) }
      let fixed = inside.filter { !floating.contains($0) }
      if fixed.count == 1 { addresses[id] = fixed[0] }
    }
    lacking.sort()

    let used = live.locations(in: state, nil).flatMap(\.addresses)
    for address in own where address.family == network.address.family {
      guard !address.isLoopback, !address.isLinkLocal,
        let other = IPNetwork(containing: address, prefixLength: network.prefixLength)
      else { continue }
      let reachesAll = machines.values.allSatisfy { $0.contains(where: other.contains) }
      if reachesAll, !used.contains(where: other.contains) { alternatives.append(other) }
    }
  }
}
