/// The source of the nodes' addresses on a link.
///
/// The addresses are given one by one, or made from a network and the host part of each node's
/// address on another link.
public struct LinkAddresses: Sendable, Hashable {
  /// Addresses by the name or nodeid of a node.
  public var given: [String: String]

  /// The network for the addresses of all other nodes; nil if they get none.
  public var network: IPNetwork?

  /// The link that provides the host parts; nil for the lowest link that can provide them.
  public var hostPartLink: LinkNumber?

  /// Creates a source from given addresses and a network for the other nodes.
  public init(
    given: [String: String] = [:], network: IPNetwork? = nil, hostPartLink: LinkNumber? = nil
  ) {
    self.given = given
    self.network = network
    self.hostPartLink = hostPartLink
  }

  /// Returns the addresses by node id, without the nodes that get no address.
  ///
  /// A link provides host parts if its addresses lie in one network with a prefix as long as that
  /// of ``network``. For example, 10.0.0.7 on that link and the network 10.20.20.0/24 give
  /// 10.20.20.7.
  ///
  /// Throws ``EditError`` if no link provides host parts, if an address would be the network
  /// address or the broadcast address, or if two nodes would get the same address. Also throws if
  /// there is neither an address nor a network, as after `IPNetwork("typo")`, which is nil.
  public func addresses(in configuration: Configuration) throws(EditError) -> [NodeID: String] {
    if given.isEmpty, network == nil {
      throw .refused(
        "neither addresses nor a network such as 10.20.20.0/24 were specified for the link")
    }
    let nodes = try EditableNodes(configuration.index)
    try nodes.requireIDs()
    var addresses = try givenAddresses(in: nodes)
    guard let network else { return addresses }
    let remainingNodes = nodes.configuration.nodes(notIn: Set(addresses.keys))
    guard !remainingNodes.isEmpty else { return addresses }
    let made = try derivedAddresses(of: remainingNodes, in: network, nodes)
    addresses.merge(made) { given, _ in given }
    try refuseRepetition(addresses, in: nodes)
    return addresses
  }

  private func givenAddresses(in nodes: EditableNodes) throws(EditError) -> [NodeID: String] {
    var addresses: [NodeID: String] = [:]
    let finder = NodeFinder(nodes.configuration)
    for (text, address) in given.sorted(by: { $0.key < $1.key }) {
      let id = try finder.id(text)
      if addresses.updateValue(address, forKey: id) != nil {
        throw .refused(
          "two addresses are given for node \(text)", instead: "specify one for each node")
      }
    }
    return addresses
  }

  // MARK: Host parts

  /// Returns the nodes whose addresses must be made from ``network``, if no link provides host
  /// parts for them; otherwise none.
  package func nodesWithoutHostPart(in configuration: Configuration) -> [Node] {
    guard let network, let nodes = try? EditableNodes(configuration.index),
      let given = try? givenAddresses(in: nodes)
    else { return [] }
    let remainingNodes = configuration.nodes(notIn: Set(given.keys))
    let sourceLink = try? linkWithHostParts(for: remainingNodes, network, configuration)
    return sourceLink == nil ? remainingNodes : []
  }

  /// Returns addresses in `network` with the host parts that the nodes have on another link.
  private func derivedAddresses(
    of remainingNodes: [Node], in network: IPNetwork, _ nodes: EditableNodes
  ) throws(EditError) -> [NodeID: String] {
    let link = try linkWithHostParts(for: remainingNodes, network, nodes.configuration)
    var addresses: [NodeID: String] = [:]
    for node in remainingNodes {
      guard let id = node.id?.value, let old = IPAddress(node.addresses[link]?.value ?? ""),
        let new = network.address(withHostPart: network.hostPart(of: old))
      else { continue }
      if let kind = network.specialKind(of: new) {
        throw .refused(
          "keeping the host part of \(old) would give \(node.mention) \(new), \(kind) address",
          advising: .giveAddress(node: node.label))
      }
      addresses[id] = "\(new)"
    }
    return addresses
  }

  /// Returns the first link that provides host parts; throws with the first obstacle if none does.
  private func linkWithHostParts(
    for remainingNodes: [Node], _ network: IPNetwork, _ configuration: Configuration
  ) throws(EditError) -> LinkNumber {
    let candidates = hostPartLink.map { [$0] } ?? configuration.links
    var firstObstacle: String?
    for link in candidates {
      guard let obstacle = obstacle(to: link, for: remainingNodes, network) else { return link }
      firstObstacle = firstObstacle ?? obstacle
    }
    throw .refused(
      "\(firstObstacle ?? "no node has an address"), so there are no host parts for \(network)",
      advising: .giveAllAddresses)
  }

  /// Returns the reason why a link provides no host parts for a network, as a clause; nil if it
  /// provides them.
  private func obstacle(
    to link: LinkNumber, for remainingNodes: [Node], _ network: IPNetwork
  ) -> String? {
    var firstAddress: IPAddress?
    for node in remainingNodes {
      guard let text = node.addresses[link]?.value else {
        return "\(node.mention) has no address on link \(link)"
      }
      guard let address = IPAddress(text), address.family == network.address.family else {
        return "\"\(redacted(text))\" of \(node.mention) on link \(link) is not an "
          + "\(network.address.family.rawValue) address"
      }
      guard let first = firstAddress else {
        firstAddress = address
        continue
      }
      if let common = IPNetwork(containing: first, prefixLength: network.prefixLength),
        !common.contains(address)
      {
        return "\(first) and \(address) on link \(link) are not in the same "
          + "/\(network.prefixLength) network"
      }
    }
    return nil
  }

  private func refuseRepetition(
    _ addresses: [NodeID: String], in nodes: EditableNodes
  ) throws(EditError) {
    var owners: [IPAddress: NodeID] = [:]
    for (id, text) in addresses.sorted(by: { $0.key < $1.key }) {
      guard let address = IPAddress(text) else { continue }
      guard let other = owners.updateValue(id, forKey: address) else { continue }
      throw .refused(
        "nodes \(try nodes.node(other).label) and \(try nodes.node(id).label) would both get "
          + "\(address)",
        advising: .giveDistinctAddress)
    }
  }
}
