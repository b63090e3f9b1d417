import CorosyncConf
import CorosyncStore

/// Decides if loading some earlier contents is safe, and has a purpose, as this node sees the cluster.
///
/// A guard rolls a verified change back only if both hold. A person needs no purpose.
struct RollbackJudge: ReadsLocalNode {
  /// Whether a guard may roll back.
  enum Verdict {
    case allowed
    case harmful(RollbackHarm)
    case withoutPurpose(reason: String)

    /// The reasons to hold the rollback, one clause each; empty if it is allowed.
    var holdReasons: [String] {
      switch self {
      case .allowed: []
      case .harmful(let harm): harm.holdReasons
      case .withoutPurpose(let reason): [reason]
      }
    }
  }

  let localNode: LocalNode

  /// The content that is rolled back.
  let live: Configuration

  /// The contents that the rollback loads, in their order.
  let contents: [Configuration]

  /// The members at the time of the change; nil for all nodes of the last of the ``contents``.
  var formerMembers: Set<NodeID>?

  /// False while any failure may be the fault of the change.
  var isVerified = true

  func verdict(in state: ClusterState) -> Verdict {
    let harm = harm(in: state)
    guard harm.losses.isEmpty else { return .harmful(harm) }
    guard isVerified, !hasPurpose(in: state) else { return .allowed }
    return .withoutPurpose(reason: "it would not bring back \(names(of: missingNodes(in: state)))")
  }

  /// Returns no harm while the members run different contents, since that must not last.
  ///
  /// A path of which nothing is known counts as working, so that the rollback still protects a
  /// healthy cluster.
  func harm(in state: ClusterState) -> RollbackHarm {
    guard state.joined.allSatisfy({ $0.configVersion ?? 0 == live.version }),
      isVerified || mayKeepUnverifiedChange(in: state)
    else { return RollbackHarm() }
    var losses = [lossOfQuorum(in: state), lossOfConnections(in: state)]
    if isVerified { losses += [lossOfAddedMembers(in: state), otherPartition(in: state)] }
    return RollbackHarm(losses: losses.compactMap(\.self))
  }

  /// Returns the nodes that took part in the change, belong to the cluster, and are no members.
  func missingNodes(in state: ClusterState) -> Set<NodeID> {
    let former = formerMembers ?? Set(contents.last?.nodeIDs ?? [])
    return former.intersection(live.nodeIDs).subtracting(state.joinedIDs)
  }

  /// True if the members have quorum, and the other nodes gain none when their guards roll back.
  private func mayKeepUnverifiedChange(in state: ClusterState) -> Bool {
    let othersGainQuorum =
      contents.first?.canBeQuorate(without: state, running: live) == true
      && !live.canBeQuorate(without: state, running: live)
    return state.quorum?.isQuorate != false && !othersGainQuorum
  }

  /// Returns the members' verdict on their quorum after they have loaded a content.
  func verdict(afterLoading content: Configuration, in state: ClusterState) -> QuorumVerdict? {
    guard content.node(state.localNode) != nil else { return nil }
    return QuorumCluster(loading: content, over: live, seen: state).verdicts.first
  }

  private func lossOfQuorum(in state: ClusterState) -> Objection? {
    guard state.quorum?.isQuorate == true else { return nil }
    // Even with the same votes, a reload ends a quorum that was forced.
    let verdicts = contents.compactMap { verdict(afterLoading: $0, in: state) }
    guard let verdict = verdicts.first(where: { !$0.isQuorate }) else { return nil }
    let needed = verdict.waitsForAll ? verdict.expectedVotes : verdict.quorum
    let absent = live.nodes(awayFrom: state)
    return Objection(
      forcedBy: RuleID.quorumLost,
      "\(names(of: state.joinedIDs)) would lose quorum, with \(verdict.votes) of the \(needed) "
        + "votes needed",
      advice: absent.isEmpty ? "" : "bring \(list(absent.map { escaped($0.label) })) back first")
  }

  private func lossOfAddedMembers(in state: ClusterState) -> Objection? {
    guard let last = contents.last else { return nil }
    let removed = state.joinedIDs.intersection(live.nodeIDs).subtracting(last.nodeIDs)
    if removed.isEmpty { return nil }
    return Objection(
      forcedBy: RuleID.memberRemoved,
      "corosync is running on \(names(of: removed)), which would form a separate cluster",
      advice: "stop corosync there first")
  }

  /// Returns an objection if the two sides of a split could count the votes differently.
  ///
  /// Each file by itself gives quorum to one side at most, unless it has `two_node`.
  private func otherPartition(in state: ClusterState) -> Objection? {
    guard !missingNodes(in: state).isEmpty,
      contents.contains(where: { $0.countsVotesDifferently(than: live) }),
      ([live] + contents).contains(where: { $0.canBeQuorate(without: state, running: live) })
    else { return nil }
    let absent = names(of: Set(live.nodeIDs).subtracting(state.joinedIDs))
    return Objection(
      id: ExpectedVotesPreflight.otherPartition,
      message: "\(absent) can be quorate without this partition, and would count other votes",
      advice: "make sure that corosync is not running on \(absent)", isForcible: true)
  }

  func names(of nodes: Set<NodeID>) -> String {
    list(nodes.sorted().map(live.label(of:)))
  }
}

// MARK: Links

extension RollbackJudge {
  private typealias Path = LinkForecast.Path

  /// Returns the objection to the first content that leaves no working link to a member.
  private func lossOfConnections(in state: ClusterState) -> Objection? {
    let forecast = LinkForecast(
      live: live, state: state, resolver: localNode.setup.machine?.impatientResolver)
    let connectedPeers = Set(state.connectedLinks.keys).intersection(state.joinedIDs)
    var probed: [PathProbe.Ends: Bool] = [:]
    for content in contents {
      let paths = forecast.paths(of: content).filter { connectedPeers.contains($0.peer) }
      // Only the links to peers without a connected one are worth a probe.
      let safePeers = Set(paths.filter { $0.isConnected == true }.map(\.peer))
      let doubtful = paths.filter { !safePeers.contains($0.peer) }
      probe(doubtful, into: &probed)
      let working = doubtful.filter { path in
        path.isConnected ?? path.probeEnds.flatMap { probed[$0] } ?? true
      }
      let cutOff = Set(doubtful.map(\.peer)).subtracting(working.map(\.peer))
      if cutOff.isEmpty { continue }
      let deadLinks = Set(doubtful.filter { cutOff.contains($0.peer) }.map(\.number))
      let areMoved = !deadLinks.isDisjoint(with: live.links(movedIn: content))
      let links = (areMoved ? "the old " : "") + text(of: deadLinks)
      return Objection(
        forcedBy: cutOff == connectedPeers ? RuleID.lastLinkRemoved : RuleID.lastLinkOfNodeRemoved,
        "\(names(of: [state.localNode])) would be cut off from \(names(of: cutOff)) "
          + "(\(links) \(deadLinks.count == 1 ? "is" : "are") down)",
        advice: "repair the network of \(links) first")
    }
    return nil
  }

  /// Finds out if the links that corosync does not have now can work, once for each pair of ends.
  private func probe(_ paths: [Path], into results: inout [PathProbe.Ends: Bool]) {
    guard let machine = localNode.setup.machine else { return }
    let ends = paths.filter { $0.isConnected == nil }.compactMap(\.probeEnds).uniqued()
      .filter { results[$0] == nil }
    if ends.isEmpty { return }
    for (path, result) in zip(ends, machine.probe(ends)) {
      results[path] = !result.isDead && machine.mayHave(address: path.local)
    }
  }
}

extension LinkForecast.Path {
  fileprivate var probeEnds: PathProbe.Ends? {
    ends.map { PathProbe.Ends(local: "\($0.local)", remote: "\($0.remote)") }
  }
}

extension MachineEnvironment {
  /// False if this machine is known to lack an address.
  func mayHave(address: String) -> Bool {
    // The list is empty if the kernel can't be asked.
    let own = addresses
    return own.isEmpty || own.contains { "\($0)" == address }
  }
}

extension Configuration {
  fileprivate func countsVotesDifferently(than other: Configuration) -> Bool {
    QuorumSettings(self) != QuorumSettings(other) || deviceHost != other.deviceHost
  }

  private var deviceHost: String? { quorum.device?.net.host?.value }

  /// True if the nodes that are no members could have quorum with this content.
  ///
  /// `live` is the content that the members run. A node that it has removed is taken to be off.
  func canBeQuorate(without state: ClusterState, running live: Configuration) -> Bool {
    let settings = QuorumSettings(self)
    let absent = settings.ids.intersection(live.nodeIDs).subtracting(state.joinedIDs)
    if absent.isEmpty { return false }
    guard settings.isVoting else { return true }
    let present = settings.ids.intersection(state.joinedIDs)
    let votesForMembers = deviceHost == live.deviceHost && state.quorum?.device == .cast
    let device = votesForMembers ? present : absent
    return settings.verdicts(of: [absent, present], device: device).first?.quorate.isEmpty == false
  }
}
