import CorosyncConf

/// Finds out if nodes have moved on one link, and where they are now.
struct LinkMoveFinder {
  /// A node that is not where the cluster expects it.
  private struct MovedNode {
    let node: Node
    let location: NodeLocation
    let oldAddress: IPAddress

    /// The interfaces of its machine; empty if that was not found.
    let interfaces: [NetworkInterface]
  }

  let link: LinkNumber
  let file: Configuration

  /// The locations of all nodes, on all links.
  let locations: [NodeLocation]
  let machines: [RenumberingCheck.Machine]

  /// Returns nil if no node has moved, or if nothing shows where to.
  func move() -> LinkMove? {
    let moved = locations.filter { $0.link == link }.compactMap(movedNode)
    guard var move = move(of: moved) else { return nil }
    let stale = moved.filter { $0.location.isName && $0.location.agreedAddress == $0.oldAddress }
    guard stale.count == moved.count, move.networks.count < 2 else { return move }
    move.hasStaleNames = true
    move.problem = stale.map { entry in
      let new = move.targets[entry.location.node].map { "now has \($0)" } ?? "has left it"
      return "the host name \"\(redacted(entry.location.written))\" resolves to the old address "
        + "\(entry.oldAddress), but \(escaped(entry.node.label)) \(new)"
    }.joined(separator: "; ")
    return move
  }

  private func move(of moved: [MovedNode]) -> LinkMove? {
    if moved.isEmpty { return nil }
    // A move either gives each node its own address, or gives the link another network.
    let ofSingleNodes = moveOfSingleNodes(moved)
    if let move = ofSingleNodes, move.followsNames || staysInNetwork(moved, move.targets) {
      return move
    }
    // One machine alone does not show where the cluster's network is now.
    guard machines.count > 1 else { return ofSingleNodes }
    let found = moved.filter { !$0.interfaces.isEmpty }
    return moveToNetwork(found) ?? ofSingleNodes
  }

  /// True if the new address of each moved node is in a network that the link uses already.
  private func staysInNetwork(_ moved: [MovedNode], _ targets: [NodeID: IPAddress]) -> Bool {
    moved.allSatisfy { entry in
      guard let target = targets[entry.location.node] else { return false }
      return addressesInNetwork(of: entry).contains(target)
    }
  }

  /// Returns a machine's addresses in a network that has its old address, or that of an unmoved
  /// node.
  private func addressesInNetwork(of entry: MovedNode) -> [IPAddress] {
    let neighbors = [entry.oldAddress] + unmoved.map(\.address)
    let inNetwork = entry.interfaces.flatMap(\.addresses).filter { own in
      guard let network = own.network else { return false }
      return neighbors.contains(where: network.contains)
    }
    return inNetwork.compactMap(\.address)
  }

  private func movedNode(at location: NodeLocation) -> MovedNode? {
    guard let node = file.node(location.node) else { return nil }
    let machine = machines.first { $0.label == node.label }?.input
    guard let old = oldAddress(at: location, wasFound: machine != nil) else { return nil }
    // A daemon on a loopback address has never been anywhere, and only needs a restart.
    if old.isLoopback, let machine, !machine.isWorkingMember { return nil }
    return MovedNode(
      node: node, location: location, oldAddress: old, interfaces: machine?.interfaces ?? [])
  }

  /// Returns the address at which the cluster expects a node in vain; nil if it has not moved.
  ///
  /// `wasFound` is true if the node's machine has answered, so that its addresses are known.
  private func oldAddress(at location: NodeLocation, wasFound: Bool) -> IPAddress? {
    // The addresses that daemons use count. Without any, only the first address does, which is the
    // one that the node's own machine resolves: a wrong answer elsewhere is no move of this node.
    let expected = location.inUse.isEmpty ? Array(location.addresses.prefix(1)) : location.inUse
    if wasFound, let lost = expected.first(where: { !location.isOnMachine($0) }) { return lost }
    // Even if the machine has lost no address, its host name may now resolve to another one.
    guard location.hasMovedName else { return nil }
    return location.inUse.first { $0 != location.agreedAddress }
  }

  private func problem(_ state: String) -> String {
    "the link \(link) addresses in corosync.conf are outdated: \(state)"
  }

  /// The addresses of the nodes that are still where the cluster expects them, with their interfaces.
  private var unmoved: [(address: IPAddress, interface: NetworkInterface?)] {
    locations.filter { $0.link == link }.compactMap { location in
      guard movedNode(at: location) == nil, let address = location.presentAddress else {
        return nil
      }
      let machine = machines.first { $0.label == file.node(location.node)?.label }
      return (address, machine?.input.interfaces.first(with: address))
    }
  }

  // MARK: Single nodes

  /// Returns nil unless a host name or an interface shows one new address for each node.
  private func moveOfSingleNodes(_ moved: [MovedNode]) -> LinkMove? {
    var taken = Set(locations.flatMap(\.addresses)).subtracting(moved.map(\.oldAddress))
    // Pacemaker moves these from node to node.
    taken.formUnion(machines.flatMap { $0.input.state.pacemaker?.floatingAddresses ?? [] })
    var targets: [NodeID: IPAddress] = [:]
    var targetsByName: [String: String] = [:]
    var states: [String] = []
    for entry in moved {
      guard let name = entry.node.nameOrID,
        let new = addressByName(of: entry) ?? addressOnInterface(of: entry, besides: taken)
      else { return nil }
      taken.insert(new)
      targets[entry.location.node] = new
      targetsByName[name] = "\(new)"
      states.append(state(of: entry, at: new))
    }
    let areNames = moved.allSatisfy(\.location.hasMovedName)
    let ofNames = "host names of link \(link) have changed, so corosync refuses every reload: "
    return LinkMove(
      link: link, labels: moved.map(\.node.label),
      problem: areNames ? ofNames + states.joined(separator: "; ") : problem(list(states)),
      addresses: LinkAddresses(given: targetsByName), targets: targets,
      followsNames: moved.allSatisfy { targets[$0.location.node] == $0.location.agreedAddress })
  }

  /// Returns the address that the node's host name has now; nil if nothing shows where it is.
  ///
  /// If the machine is known to lack that address, returns another known one that it has.
  private func addressByName(of entry: MovedNode) -> IPAddress? {
    let location = entry.location
    let isMachineKnown = location.interfaces != nil
    guard isMachineKnown else { return location.agreedAddress }
    if let agreed = location.agreedAddress, location.isOnMachine(agreed) { return agreed }
    return location.presentAddress
  }

  /// Returns the machine's only free address in the link's network, or else on the link's
  /// interface.
  private func addressOnInterface(of entry: MovedNode, besides taken: Set<IPAddress>) -> IPAddress?
  {
    let inNetwork = addressesInNetwork(of: entry)
    let candidates = (inNetwork.isEmpty ? addressesInOtherSubnet(of: entry) : inNetwork)
      .filter { !taken.contains($0) }
    return candidates.count == 1 ? candidates[0] : nil
  }

  /// Returns a machine's addresses on the interface that the other nodes use for the link.
  ///
  /// Networks in which those nodes have an address too are left out: they may have been there all
  /// along.
  private func addressesInOtherSubnet(of entry: MovedNode) -> [IPAddress] {
    let usualInterfaces = unmoved.compactMap(\.interface)
    let known = Set(usualInterfaces.flatMap(\.addresses).compactMap(\.network))
    let usualNames = Set(usualInterfaces.map(\.name))
    let interfaces = entry.interfaces.filter { usualNames.contains($0.name) }
    var addresses: [IPAddress] = []
    for own in interfaces.flatMap(\.addresses) {
      guard let network = own.network, !known.contains(network), let address = own.address else {
        continue
      }
      if address.family == entry.oldAddress.family, !address.isLinkLocal {
        addresses.append(address)
      }
    }
    return addresses
  }

  private func state(of entry: MovedNode, at new: IPAddress) -> String {
    let label = escaped(entry.node.label)
    guard entry.location.hasMovedName else {
      return "\(label) now has \(new) in place of \(entry.oldAddress)"
    }
    let state = "\(entry.location.discrepancy) for \(label)"
    return new == entry.location.agreedAddress ? state : "\(state), which has only \(new)"
  }

  // MARK: Another network

  private func moveToNetwork(_ moved: [MovedNode]) -> LinkMove? {
    guard let family = moved.first?.oldAddress.family else { return nil }
    var networks = newNetworks(of: family)
    let haveAllMoved = moved.count == machines.count
    if !haveAllMoved { networks.removeAll { !hasReplacedAddresses(of: moved, with: $0) } }
    guard let first = networks.first else { return nil }
    var targets: [NodeID: IPAddress] = [:]
    for location in locations {
      targets[location.node] = location.interfaces?.first(where: first.contains)
    }
    let labels = moved.map(\.node.label)
    let subject = moved.count == file.nodes.count ? "all nodes" : list(labels.map { escaped($0) })
    let verb = moved.count == 1 ? "is" : "are"
    return LinkMove(
      link: link, labels: labels,
      problem: problem("\(subject) \(verb) now in \(list(networks.map(\.description)))"),
      addresses: LinkAddresses(network: first), networks: networks, targets: targets)
  }

  /// True if the machines are in another network on the interface that the others use for the link.
  ///
  /// A network on another interface may have been there all along, such as that for management.
  private func hasReplacedAddresses(of moved: [MovedNode], with network: IPNetwork) -> Bool {
    if moved.map(\.oldAddress).contains(where: network.contains) { return false }
    let usualNames = Set(unmoved.compactMap(\.interface?.name))
    return moved.allSatisfy { entry in
      entry.interfaces.contains { interface in
        usualNames.contains(interface.name)
          && interface.addresses.contains { $0.network == network }
      }
    }
  }

  /// Returns the networks in which all machines have an address, and that no other link uses.
  private func newNetworks(of family: IPAddress.Family) -> [IPNetwork] {
    let addressesByMachine = machines.map { _, machine in
      machine.interfaces.flatMap(\.addresses).filter { assigned in
        guard let address = assigned.address else { return false }
        return address.family == family && !address.isLinkLocal
      }
    }
    let ofOtherLinks = locations.filter { $0.link != link }.flatMap(\.addresses)
    func isCandidate(_ network: IPNetwork) -> Bool {
      let hosts = addressesByMachine.compactMap { addresses in
        addresses.first { $0.network == network }?.address
      }
      // The addresses must differ: a bridge for containers has the same one on every machine.
      let hasEachMachineItsOwn = Set(hosts).count == machines.count
      return hasEachMachineItsOwn && !ofOtherLinks.contains(where: network.contains)
    }
    var networks = Set(addressesByMachine.joined().compactMap(\.network)).filter(isCandidate)
      .sorted { $0.description < $1.description }
    // A file or a host name that was corrected by hand shows which network is meant.
    let written = machines.flatMap { _, machine in
      let nodes = machine.state.configuration?.nodes ?? []
      return nodes.compactMap { $0.addresses[link]?.value }.compactMap(machine.address)
    }
    networks.prefer { written.contains(where: $0.contains) }
    return networks
  }
}

extension NodeLocation {
  /// True if all machines resolve the host name to an address that a daemon does not use.
  fileprivate var hasMovedName: Bool { isOutdated && agreedAddress?.isLoopback == false }
}

extension MachineCheckInput {
  fileprivate var interfaces: [NetworkInterface] {
    (diagnostics?.interfaces ?? []).filter { !$0.isLoopback }
  }
}
