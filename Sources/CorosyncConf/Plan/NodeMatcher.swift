extension Configuration {
  /// The nodes by id, without nodes that share an id.
  ///
  /// Such nodes can't be told apart; a rule reports them.
  package var nodesByID: [NodeID: Node] {
    var owners: [NodeID: [Node]] = [:]
    for node in nodes {
      if let id = node.id?.value { owners[id, default: []].append(node) }
    }
    return owners.compactMapValues { $0.count == 1 ? $0[0] : nil }
  }
}

/// Finds the node of the old file that is the same machine as a node of the new file.
///
/// A node is recognised by its name. If one of the two nodes has no name, an address on the same
/// link decides.
struct NodeMatcher {
  private struct AddressOnLink: Hashable {
    let link: LinkNumber
    let address: String
  }

  private let nodes: [Node]
  private var byName: [String: Int] = [:]
  private var byPlace: [AddressOnLink: Int] = [:]
  private var namelessByPlace: [AddressOnLink: Int] = [:]

  init(_ nodes: [Node]) {
    self.nodes = nodes
    // In reverse, so that the first of several nodes with a name or address is the one that stays.
    for (index, node) in nodes.enumerated().reversed() {
      if let name = node.name { byName[name.value] = index }
      for place in Self.places(of: node) {
        byPlace[place] = index
        if node.name == nil { namelessByPlace[place] = index }
      }
    }
  }

  /// Returns the first node that is the same machine as `node`.
  func first(like node: Node) -> Node? {
    let places = node.name == nil ? byPlace : namelessByPlace
    var candidates = Self.places(of: node).compactMap { places[$0] }
    if let name = node.name?.value, let namesake = byName[name] { candidates.append(namesake) }
    return candidates.min().map { nodes[$0] }
  }

  private static func places(of node: Node) -> [AddressOnLink] {
    node.addresses.map { AddressOnLink(link: $0, address: $1.value) }
  }
}
