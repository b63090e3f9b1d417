import CorosyncConf
import CorosyncStore

/// A node whose machine was found after the network of a link has got other addresses.
struct ReaddressedNode {
  let node: Node
  let id: NodeID
  let machine: ReachedMachine

  /// The file with which its corosync starts.
  let file: Configuration

  /// Its new address on the link.
  let address: String

  /// True if its file has an address on a link that the machine does not have any more.
  func hasDeadAddress(on link: LinkNumber) -> Bool {
    file.node(id)?.addresses[link].flatMap { IPAddress($0.value) }
      .map { !machine.report.ipAddresses.contains($0) } ?? false
  }
}

/// The search for the machines of all nodes at their names and new addresses.
struct RenumberedNodeFinder {
  let store: ConfigurationStore
  let link: LinkNumber
  let wanted: LinkAddresses
  let live: Configuration

  /// Returns the address that the user gave for a node; nil if there is none.
  private func givenAddress(of node: Node) -> String? {
    wanted.given.first { (try? live.nodeID(of: $0.key)) == node.id?.value }?.value
  }

  /// Returns the given address of a node, or else the one in the network with the same host part.
  private func likelyAddress(of node: Node) -> String? {
    if let address = givenAddress(of: node) { return address }
    guard let network = wanted.network else { return node.addresses[link]?.value }
    guard let old = IPAddress(node.addresses[wanted.hostPartLink ?? link]?.value ?? ""),
      old.family == network.address.family
    else { return nil }
    return network.address(withHostPart: network.hostPart(of: old))?.description
  }

  /// Returns the new address of a node whose machine has these; nil if none of them is it.
  func address(of node: Node, among interfaces: [IPAddress]) -> String? {
    if let likely = likelyAddress(of: node), IPAddress(likely).map(interfaces.contains) ?? false {
      return likely
    }
    guard givenAddress(of: node) == nil, let network = wanted.network else { return nil }
    let fitting = interfaces.filter(network.contains)
    return fitting.count == 1 ? fitting[0].description : nil
  }

  /// Returns this machine's node, which may have its new address already; nil if the file lacks it.
  func node(of machine: ThisMachine) -> Node? {
    machine.find(among: live.nodes) { node in
      var candidate = ThisMachine.Candidate(node)
      candidate.addresses = [likelyAddress(of: node)].compactMap(\.self)
      return candidate
    }
  }

  /// Returns the nodes that were found, this one first, and an objection for each of the others.
  func run(from own: Node, by reach: NodeReach) -> (found: [ReaddressedNode], missing: [Objection])
  {
    let nodes = [own] + live.nodes.filter { $0.id?.value != own.id?.value }
    let destinations = nodes.map { node in
      let others = node.addresses.filter { $0.key != link }
      return reach.destination(
        label: node.label, id: node.id?.value, name: node.name?.value,
        addresses: [likelyAddress(of: node)].compactMap(\.self) + others.map(\.value.value))
    }
    let (machines, unreachable) = reach.machines(
      at: destinations, from: own.id?.value, state: store.journal.directory.path)
    var found: [ReaddressedNode] = []
    var missing = unreachable.map { Objection(unreachable: $0) }
    let key = machines.first(where: \.isHere)?.report.keyFile?.checksum
    for node in nodes {
      guard let machine = machines.first(where: { $0.label == node.label }) else { continue }
      do {
        found.append(try recognize(node, in: machine, key: key))
      } catch {
        missing.append(error.on(node.label))
      }
    }
    return (found, missing)
  }

  /// Throws unless a machine has the files of the node, because it will be restarted with ours.
  private func recognize(
    _ node: Node, in machine: ReachedMachine, key: String?
  ) throws(Objection) -> ReaddressedNode {
    let report = machine.report
    if let unreadable = report.unreadableFile { throw unreadable }
    let advice = "give its address: \(command: "--addr \(node.label + "=ADDRESS")")"
    guard let id = node.id?.value, let file = report.configuration, file.node(id) != nil,
      file.totem.clusterName?.value == live.totem.clusterName?.value,
      live.keyPath == nil || report.keyFile?.checksum == key,
      report.cluster?.node ?? id.rawValue == id.rawValue
    else {
      throw Objection(
        message: "the machine that answers lacks the file, the key or the nodeid of this node",
        advice: advice)
    }
    guard let address = address(of: node, among: report.ipAddresses) else {
      throw Objection(message: "it does not have its new address on link \(link)", advice: advice)
    }
    return ReaddressedNode(node: node, id: id, machine: machine, file: file, address: address)
  }
}
