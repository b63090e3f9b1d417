import CorosyncConf

/// The effect on quorum when a whole link fails, one row for each link.
struct LinkFailureRows {
  let configuration: Configuration
  let settings: QuorumSettings

  /// The running cluster; nil if all nodes and links count as working.
  let live: LiveQuorum?

  /// The heading of the rows; it names what they assume, since a node sees only its own links.
  var title: String {
    guard let state = live?.state, state.joined.count > 2, configuration.links.count > 1 else {
      return "a link fails"
    }
    return "a link fails, assuming that the links between the other nodes work "
      + "(\"corosync-edit verify\" checks them)"
  }

  var rows: [SurvivedFailuresTable.Row] { configuration.links.map(row(losing:)) }

  private func row(losing link: LinkNumber) -> SurvivedFailuresTable.Row {
    let groups = live.map { partition(of: $0.state, without: link) } ?? partition(without: link)
    var cluster = live?.cluster ?? .running(settings)
    cluster.form(groups)
    let verdicts = cluster.verdicts
    let acting = verdicts.filter { !$0.quorate.isEmpty }
    let votes = groups.count == 1 ? verdicts.first.map { "\($0.votes)/\($0.quorum)" } : nil
    let result: SurvivedFailuresTable.Outcome =
      switch acting.count {
      case 0: lossOfQuorum(without: link)
      case 1 where groups.count == 1: .quorate
      case 1: .part(NodeAndRoleLabels(settings).list(acting[0].quorate))
      default: .other("\(counted(acting.count, "partition")) quorate: split brain")
      }
    let assumesDevice = result.isQuorate && !keepsQuorumWithoutDevice(groups)
    let assumption = assumesDevice ? ", assuming that the quorum device stays reachable" : ""
    return SurvivedFailuresTable.Row(
      what: "link \(link)\(assumption)", votes: votes ?? "", result: result, key: "link \(link)")
  }

  /// The nodes may reach the device only through the network of the link, which no file shows.
  private func keepsQuorumWithoutDevice(_ groups: [Set<NodeID>]) -> Bool {
    var cluster = live?.cluster ?? .running(settings)
    cluster.form(groups, device: [])
    return cluster.verdicts.contains { !$0.quorate.isEmpty }
  }

  /// Returns the loss of quorum, with the other links that can't take over.
  private func lossOfQuorum(without link: LinkNumber) -> SurvivedFailuresTable.Outcome {
    let down = (live?.downLinks ?? []).filter { $0 != link }
    if down.isEmpty { return .notQuorate }
    return .other("NOT quorate: \(down.phrase) \(down.count == 1 ? "is" : "are") down")
  }

  /// Returns the groups of nodes that still have a link in common.
  private func partition(without link: LinkNumber) -> [Set<NodeID>] {
    var groups = configuration.nodes.compactMap { $0.id.map { [$0.value] as Set } }
    for other in configuration.links where other != link {
      let members = Set(
        configuration.nodes.filter { $0.addresses[other] != nil }.compactMap(\.id?.value))
      let joined = groups.filter { !$0.isDisjoint(with: members) }
      groups.removeAll { !$0.isDisjoint(with: members) }
      if !joined.isEmpty { groups.append(joined.reduce([]) { $0.union($1) }) }
    }
    return groups
  }

  /// Returns the members that stay together on the best remaining link, and each other one alone.
  ///
  /// All members must reach each other, and one that this node does not reach on a link may reach
  /// no other node there either.
  private func partition(of state: ClusterState, without link: LinkNumber) -> [Set<NodeID>] {
    let working = state.links.filter { $0.isConnected && $0.number != link }
    let peersByLink = Set(working.map(\.number)).sorted().map { number in
      state.joinedIDs.intersection(working.filter { $0.number == number }.map(\.peer))
    }
    let peers = peersByLink.max { settings.votes(of: $0) < settings.votes(of: $1) } ?? []
    let together = peers.union([state.localNode])
    return [together] + state.joinedIDs.subtracting(together).sorted().map { [$0] }
  }
}
