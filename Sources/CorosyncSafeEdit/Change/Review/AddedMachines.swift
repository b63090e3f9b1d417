import CorosyncConf

/// The machines of the nodes that a change adds to a running cluster, which are asked once.
struct AddedMachines {
  private let change: ReviewedChange
  private var logins: [NodeID: Result<ReachedMachine, UnreachableNode>] = [:]

  /// Asks no machine that the caller starts, since it has checked that itself.
  init(of change: ReviewedChange) {
    self.change = change
    let nodes = change.addedNodes
    guard change.isLoaded, change.work.startedNodes.isEmpty, !nodes.isEmpty,
      let reach = change.reach
    else { return }
    let results = reach.machinesWithoutPassword(at: nodes.map { reach.destination(of: $0) })
    for (node, result) in zip(nodes, results) {
      if let id = node.id?.value { logins[id] = result }
    }
  }

  /// Returns nil for a machine that can't be asked.
  func state(of node: Node) -> MachineState? {
    // The caller may have logged in with a password.
    change.work.newcomer?.report ?? machine(of: node)?.report
  }

  private func machine(of node: Node) -> ReachedMachine? {
    node.id.flatMap { try? logins[$0.value]?.get() }
  }

  /// The ends of the links on the machines that can be asked.
  var endpoints: LinkRisks.Endpoints {
    if logins.isEmpty { return [:] }
    let resolver = change.localNode.setup.machine?.impatientResolver
    let addresses = AddressTable(change.new.locations(in: nil, resolver))
    var endpoints: LinkRisks.Endpoints = [:]
    for case (let id, .success(let machine)) in logins {
      endpoints[id] = machine.endpoints(of: id, at: addresses)
    }
    return endpoints
  }

  /// Returns the new nodeids whose machines are known not to be ready.
  ///
  /// Tools write the file first and start the node next, so its corosync need not run.
  func unready() -> Set<NodeID> {
    guard change.isLoaded, change.work.startedNodes.isEmpty else { return [] }
    let unready = change.addedNodes.filter { node in
      guard let machine = state(of: node) else { return isSilent(node) }
      let own = machine.ipAddresses
      let wanted = node.addresses.texts.compactMap(change.address(of:))
      return !machine.hasCorosync || !own.isEmpty && !wanted.allSatisfy(own.contains)
    }
    return Set(unready.compactMap(\.id?.value)).subtracting(change.old.nodeIDs)
  }

  /// True if nothing of a machine answers; without ssh, only if its paths are known to be dead.
  private func isSilent(_ node: Node) -> Bool {
    var isSilentOverSSH = false
    if case .failure(let unreachable)? = node.id.flatMap({ logins[$0.value] }) {
      if unreachable.showsLife { return false }
      isSilentOverSSH = true
    }
    let results = probe(node)
    if isSilentOverSSH { return !results.contains(.answered) }
    return !results.isEmpty && results.allSatisfy(\.isDead)
  }

  private func probe(_ node: Node) -> [PathProbe.Result] {
    guard let state = change.state, let machine = change.machineOfCluster else { return [] }
    let own = state.addressesInUse(of: change.old, change.localNode.host?.resolver)[state.localNode]
    let paths = node.addresses.keys.sorted().compactMap { link -> PathProbe.Ends? in
      guard let local = own?[link],
        let remote = node.addresses[link].flatMap({ change.address(of: $0.value) })
      else { return nil }
      return PathProbe.Ends(local: "\(local)", remote: "\(remote)")
    }
    return machine.probe(paths)
  }
}
