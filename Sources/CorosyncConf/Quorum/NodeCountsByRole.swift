/// A number of nodes for each role.
struct NodeCountsByRole: Sendable, Hashable {
  var counts: [Int]

  /// The first nodes of each role, as many as ``counts`` says.
  func nodes(of roles: [QuorumRole]) -> Set<NodeID> {
    Set(zip(roles, counts).flatMap { role, count in role.nodes.prefix(count).map(\.id) })
  }

  /// Returns all combinations with `total` nodes, but at most `limit` of them.
  static func all(of roles: [QuorumRole], total: Int, limit: Int) -> [NodeCountsByRole] {
    // The counts for the roles so far, each with the number of nodes that are still to choose.
    var partial: [(counts: [Int], left: Int)] = [([], total)]
    var nodesOfLaterRoles = roles.reduce(0) { $0 + $1.nodes.count }
    for role in roles {
      nodesOfLaterRoles -= role.nodes.count
      var next: [(counts: [Int], left: Int)] = []
      for (counts, left) in partial {
        let least = max(0, left - nodesOfLaterRoles)
        let most = min(role.nodes.count, left)
        guard least <= most, next.count < limit else { continue }
        for count in least...most { next.append((counts + [count], left - count)) }
      }
      partial = next
    }
    return partial.prefix(limit).map { NodeCountsByRole(counts: $0.counts) }
  }
}
