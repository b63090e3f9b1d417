import CorosyncConf
import CorosyncStore

/// Finds the ``RollbackHarm`` of loading some earlier contents, as this node sees the cluster.
///
/// Whatever is unknown counts as harmless, so that the rollback still protects a healthy cluster.
struct RollbackJudge: ReadsLocalNode {
  let localNode: LocalNode

  /// The content that is rolled back.
  let live: Configuration

  /// The contents that the rollback loads, in their order.
  let contents: [Configuration]

  /// Returns no harm unless this node is quorate, and all members run the ``live`` content.
  func harm(in state: ClusterState) -> RollbackHarm {
    let isQuorate = state.quorum?.isQuorate ?? true
    let haveAllLoaded = state.joined.allSatisfy { $0.configVersion ?? 0 == live.version }
    guard isQuorate, haveAllLoaded, let first = contents.first, let last = contents.last else {
      return RollbackHarm()
    }

    let ofQuorum = lossOfQuorum(in: state)
    var harm = RollbackHarm(
      losses: [ofQuorum, lossOfConnections(in: state)].compactMap(\.self),
      removedMembers: removedMembers(by: last, in: state))
    if harm.losses.isEmpty { return harm }
    // On Proxmox VE nothing fences the other half of `two_node`, which is quorate too.
    let mayHaveTwoQuorateHalves = store.isOfProxmox && QuorumSettings(live).isTwoNodeInEffect
    // The offline nodes get no further than the first content, unless that gives them quorum.
    harm.mayEndSplitBrain =
      (ofQuorum != nil && mayHaveTwoQuorateHalves) || mayHaveRival(with: first, in: state)
    return harm
  }

  /// True if a content could give quorum to the offline nodes.
  private func mayHaveRival(with content: Configuration, in state: ClusterState) -> Bool {
    guard content.canBeQuorate(without: state, running: live) else { return false }
    // Where `two_node` has replaced the device, that could only give the other node the quorum which
    // it has anyway. Under Pacemaker, fencing decides between the two.
    let hasReplacedDevice = content.quorum.device != nil && QuorumSettings(live).isTwoNodeInEffect
    guard hasReplacedDevice else { return true }
    let pacemaker = try? localNode.setup.machine?.state(of: .pacemaker)
    return pacemaker?.isRunning != true
  }

  private func lossOfQuorum(in state: ClusterState) -> Objection? {
    guard state.quorum != nil else { return nil }
    // Even with the same votes, a reload ends a quorum that was forced.
    let verdicts = contents.filter { $0.node(state.localNode) != nil }.compactMap { content in
      QuorumCluster(loading: content, over: live, seen: state).verdicts.first
    }
    guard let verdict = verdicts.first(where: { !$0.isQuorate }) else { return nil }
    let needed = verdict.waitsForAll ? verdict.expectedVotes : verdict.quorum
    let absent = live.nodes(awayFrom: state)
    return Objection(
      forcedBy: RuleID.quorumLost,
      "\(names(of: state.joinedIDs)) would lose quorum, with \(verdict.votes) of the \(needed) "
        + "votes needed",
      advice: absent.isEmpty ? "" : "bring \(list(absent.map { escaped($0.label) })) back first")
  }

  private func removedMembers(by content: Configuration, in state: ClusterState) -> [Objection] {
    let removed = state.joinedIDs.intersection(live.nodeIDs).subtracting(content.nodeIDs)
    if removed.isEmpty { return [] }
    return [
      Objection(
        forcedBy: RuleID.memberRemoved,
        "corosync is running on \(names(of: removed)), which would form a separate cluster",
        advice: "stop corosync there first")
    ]
  }

  private func names(of nodes: Set<NodeID>) -> String {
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
    // The list is empty if the kernel can't be asked.
    let own = machine.addresses.map { "\($0)" }
    for (path, result) in zip(ends, machine.probe(ends)) {
      switch result {
      case .answered, .unanswered: results[path] = true
      case .unresolved, .noRoute: results[path] = false
      case .untested: results[path] = own.isEmpty || own.contains(path.local)
      }
    }
  }
}

extension LinkForecast.Path {
  fileprivate var probeEnds: PathProbe.Ends? {
    ends.map { PathProbe.Ends(local: "\($0.local)", remote: "\($0.remote)") }
  }
}

extension Configuration {
  /// True if the nodes that are no members could have quorum with this content.
  ///
  /// `live` is the content that the members run. A node that it has removed is taken to be off.
  func canBeQuorate(without state: ClusterState, running live: Configuration) -> Bool {
    let settings = QuorumSettings(self)
    let absent = settings.ids.intersection(live.nodeIDs).subtracting(state.joinedIDs)
    if absent.isEmpty { return false }
    guard settings.isVoting else { return true }
    let present = settings.ids.intersection(state.joinedIDs)
    let isSameDevice = quorum.device?.net.host?.value == live.quorum.device?.net.host?.value
    let votesForMembers = isSameDevice && state.quorum?.device == .cast
    let device = votesForMembers ? present : absent
    return settings.verdicts(of: [absent, present], device: device).first?.quorate.isEmpty == false
  }
}

// MARK: What is rolled back

extension ReadsLocalNode {
  /// Returns the judge of a change of all nodes.
  ///
  /// If it is a step that waits for `confirm`, the earlier steps of its series are rolled back too.
  func rollbackJudge(of entry: JournalEntry) throws(StoreError) -> RollbackJudge {
    var contents = [try store.journal.content(.wayBack, of: entry)]
    if entry.hasWaitedForConfirmation, let step = entry.change.seriesStep, !step.isUndone {
      let open = try store.journal.openSeries(of: store.file.realPath)
      if let series = open.first(where: { $0.plan.purpose == step.purpose }) {
        contents += series.plan.contents(before: step.number - 1)
      }
    }
    return RollbackJudge(
      localNode: localNode, live: configuration(try store.journal.content(.new, of: entry)),
      contents: contents.map(configuration))
  }

  /// Returns the harm of undoing the steps that the file has of a series.
  func harm(ofUndoing series: ChangeSeries) throws(SafeEditError) -> RollbackHarm {
    let live = try liveConfiguration()
    guard let state = try clusterState(),
      let position = ContentPosition(of: live.document, in: series.plan.contents)?.index
    else { return RollbackHarm() }
    let contents = series.plan.contents(before: position).map(configuration)
    return RollbackJudge(localNode: localNode, live: live, contents: contents).harm(in: state)
  }
}

extension ChangeSeries.Plan {
  /// Returns the contents that undoing some steps loads, in that order.
  fileprivate func contents(before position: Int) -> [[UInt8]] {
    contents.prefix(max(position, 0)).reversed()
  }
}

extension UsesEditContext {
  /// Throws if one of the contents on the way back from a series would do harm.
  ///
  /// All of them are judged at once, because a rollback that is refused halfway has already given up
  /// links or votes.
  func refuseHarm(ofUndoing series: ChangeSeries) throws(SafeEditError) {
    var harm = try harm(ofUndoing: series)
    let state = try clusterState()
    if let (others, _) = try context.members.connect(in: state, besides: state?.localNode) {
      harm.merge(others.rollbackHarm(timedBy: clock))
      options.reach?.keep(others)
    }
    try harm.refuse(unlessForced: perChange.forced)
  }
}
