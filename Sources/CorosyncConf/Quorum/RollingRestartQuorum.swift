/// The quorum of a cluster during a rolling restart.
///
/// Nodes that have been restarted run the new quorum options, while the others still run the former
/// ones. Each node decides by its own options, so quorum is kept only if both kinds keep it.
package struct RollingRestartQuorum {
  /// The members, which all run when the restart begins.
  private let members: Set<NodeID>

  /// The members that run the new options already.
  private let restarted: Set<NodeID>

  /// The members without which a node with the former options has no quorum.
  private let neededBefore: Set<NodeID>

  /// The members without which a node with the new options has no quorum.
  private let neededAfter: Set<NodeID>

  /// Simulates the restart of daemons that run `old`, and start with `new`.
  ///
  /// - Parameters:
  ///   - old: The file that the daemons run.
  ///   - new: The file with which they start.
  ///   - reloadsFirst: True if all daemons reload `new` before the first one stops.
  ///   - restarted: The members that have started with `new` already.
  ///   - state: The running cluster; nil if it is unknown, so that all nodes count as members.
  package init(
    from old: Configuration, to new: Configuration, reloadsFirst: Bool,
    restarted: Set<NodeID> = [], seen state: ClusterState?
  ) {
    // A daemon reports only its own options.
    let runsOld = state.map { !restarted.contains($0.localNode) } ?? false
    let former = QuorumSettings(old).withOptions(of: runsOld ? state?.quorum : nil)
    let wanted = QuorumSettings(new)
    let before =
      if reloadsFirst {
        QuorumCluster(loading: wanted, over: former, seen: state)
      } else {
        state.map { QuorumCluster(former, seen: $0) } ?? .running(former)
      }
    let after = QuorumCluster(
      loading: wanted, over: former.withStartOptions(of: wanted), seen: state)
    members = Set(before.partition.joined())
    self.restarted = restarted.intersection(members)
    neededBefore = before.neededNodes(
      with: reloadsFirst ? wanted.withStartOptions(of: former) : former)
    neededAfter = after.neededNodes(with: wanted)
  }

  /// Returns the nodes whose restart leaves another member without quorum, in the given order.
  package func losers(in order: [NodeID]) -> [NodeID] {
    var withNewOptions = restarted
    var withFormerOptions = members.subtracting(restarted)
    var losers: [NodeID] = []
    for node in order {
      withNewOptions.remove(node)
      withFormerOptions.remove(node)
      let costsFormerNodes = neededBefore.contains(node) && !withFormerOptions.isEmpty
      let costsNewNodes = neededAfter.contains(node) && !withNewOptions.isEmpty
      let isOnlyMember = members == [node]
      if costsFormerNodes || costsNewNodes || isOnlyMember { losers.append(node) }
      withNewOptions.insert(node)
    }
    return losers
  }

  /// Returns the nodes in their order, unless another order loses quorum less often.
  package func ordered<Element>(_ nodes: [Element], id: (Element) -> NodeID) -> [Element] {
    // A node that only the new options need can stop while no other node has them, and a node that
    // only the former options need can stop once all others have the new ones.
    let early = neededAfter.subtracting(neededBefore)
    let late = neededBefore.subtracting(neededAfter)
    let first = nodes.filter { early.contains(id($0)) }
    let middle = nodes.filter { !early.contains(id($0)) && !late.contains(id($0)) }
    let last = nodes.filter { late.contains(id($0)) }
    let reordered = first + middle + last
    let isBetter = losers(in: reordered.map(id)).count < losers(in: nodes.map(id)).count
    return isBetter ? reordered : nodes
  }
}

extension QuorumCluster {
  /// Returns the running nodes without which the others have no quorum; all run `settings`.
  fileprivate func neededNodes(with settings: QuorumSettings) -> Set<NodeID> {
    var needed: Set<NodeID> = []
    for role in settings.roles(among: Set(partition.joined())) {
      guard let example = role.nodes.first else { continue }
      var rest = self
      rest.leave([example.id])
      if !rest.hasQuorum { needed.formUnion(role.nodes.map(\.id)) }
    }
    return needed
  }
}
