/// The part of a cluster that a fault of the network hits.
enum LinkFaultScope: Hashable {
  /// The paths from one node to all others.
  case node(UInt32)

  /// The paths between two groups of nodes; each may be a single node.
  case between([UInt32], [UInt32])
  case everywhere

  /// Returns the fewest scopes that explain the bad pairs of nodes; `known` has all pairs that were
  /// looked at.
  static func explaining(_ bad: Set<Set<UInt32>>, among known: Set<Set<UInt32>>) -> [Self] {
    let nodes = Set(bad.joined()).sorted()
    func partners(of node: UInt32, in pairs: Set<Set<UInt32>>) -> [UInt32] {
      pairs.filter { $0.contains(node) }.joined().filter { $0 != node }.sorted()
    }
    guard let first = nodes.first else { return [] }
    let hubs = nodes.filter { node in
      let partners = (bad: partners(of: node, in: bad), known: partners(of: node, in: known))
      // In a large cluster, a small loss may not show on every path of a node.
      return partners.bad.count >= 2 && partners.bad.count * 4 >= partners.known.count * 3
    }
    let hub = hubs.max { partners(of: $0, in: bad).count < partners(of: $1, in: bad).count }
    if let hub, bad.allSatisfy({ $0.contains(hub) }) { return [.node(hub)] }
    let far = partners(of: first, in: bad)
    let near = nodes.filter { !far.contains($0) }
    let scope = LinkFaultScope.between(near, far)
    if near.count + far.count == 2 || bad == known.filter(scope.contains) { return [scope] }
    if bad.count * 10 >= known.count * 9 { return [.everywhere] }
    let part = hub.map(LinkFaultScope.node) ?? .between([first], far)
    return [part]
      + explaining(bad.filter { !part.contains($0) }, among: known.filter { !part.contains($0) })
  }

  func contains(_ pair: Set<UInt32>) -> Bool {
    switch self {
    case .node(let node): pair.contains(node)
    case .between(let near, let far): !pair.isDisjoint(with: near) && !pair.isDisjoint(with: far)
    case .everywhere: true
    }
  }
}
