package import CorosyncConf

/// The names of nodes, and of groups of nodes with the same role.
package struct NodeAndRoleLabels {
  private let labels: [NodeID: String]
  private let roles: [QuorumRole]

  /// `roles` are those of the running nodes; nil if all nodes run.
  package init(_ settings: QuorumSettings, roles: [QuorumRole]? = nil) {
    labels = Dictionary(keepingFirst: settings.members.map { ($0.id, escaped($0.label)) })
    self.roles = roles ?? settings.roles
  }

  package func name(_ id: NodeID) -> String { labels[id] ?? "nodeid \(id)" }

  package func list(_ ids: some Sequence<NodeID>) -> String {
    ids.map { name($0) }.joined(separator: ", ")
  }

  /// Describes a group of nodes, given by their number for each role: `uno and 2 of the others`.
  func kind(_ counts: [Int]) -> String {
    let parts = zip(roles, counts).compactMap { role, count in count > 0 ? part(role, count) : nil }
    return CorosyncConf.list(parts)
  }

  func any(_ count: Int) -> String { "any \(counted(count, "node"))" }

  private func part(_ role: QuorumRole, _ count: Int) -> String {
    if count == role.nodes.count && count <= 2 { return list(role.nodes.map(\.id)) }
    if roles.count == 1 { return any(count) }
    let plain = roles.filter { !$0.breaksTies }
    if plain.count == 1 { return "\(count) of the others" }
    return "\(count) of those with \(counted(role.votes, "vote"))"
  }
}
