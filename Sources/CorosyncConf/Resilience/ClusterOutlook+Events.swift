/// The events that cause each kind of loss.
extension ClusterOutlook {
  typealias Event = Resilience.Event

  /// The nodes that are there, sorted by id.
  var presentNodes: [NodeID] { nodes.filter(\.value.isThere).keys.sorted() }

  /// The nodes that are only listed, sorted by id.
  package var absentNodes: [NodeID] { nodes.filter { !$0.value.isThere }.keys.sorted() }

  // MARK: Members

  func rebootsThatCostMember(unknown: Resilience.Assumption) -> [Event] {
    let withoutLastingAddress = presentNodes.filter { node in
      let links = nodes[node]?.links ?? []
      return !links.isEmpty && !links.contains { $0.lasts ?? (unknown == .kept) }
    }
    return withoutLastingAddress.map(Event.reboots)
  }

  func cablesThatCutOff(unknown: Resilience.Assumption) -> [Event] {
    let present = presentNodes
    guard present.count > 1 else { return [] }
    return present.flatMap { node in
      (nodes[node]?.links ?? []).onlyCables(unknown: unknown).map {
        Event.cableFails(node, nic: $0)
      }
    }
  }

  // MARK: Quorum

  /// The failures are tried with what runs, and again after a restart of all nodes.
  var failuresThatCostQuorum: [Event] {
    let present = presentNodes
    guard startsWith.isVoting, !present.isEmpty else { return [] }
    let surveyors = [runningCluster, restartedCluster].map(surveyor)
    let dispensable = surveyors.reduce(Set(present)) { nodes, surveyor in
      nodes.intersection(surveyor.dispensableRoles().flatMap(\.nodes).map(\.id))
    }
    let failures = present.filter { !dispensable.contains($0) }.map(Event.fails)
    let needsDevice = startsWith.device != nil && !surveyors.allSatisfy(\.survivesDevice)
    return failures + (needsDevice ? [.deviceFails] : [])
  }

  /// A node that is cut off may go on alone, which one that has failed does not.
  func cutsThatCostQuorum(among cuts: [Event]) -> [Event] {
    guard startsWith.isVoting, !cuts.isEmpty else { return [] }
    let present = Set(presentNodes)
    let needed = [runningCluster, restartedCluster].flatMap { whole in
      whole.settings.roles(among: present).filter { role in
        let node = Set(role.nodes.prefix(1).map(\.id))
        let others = present.subtracting(node)
        var cluster = whole
        // The device may be behind the same cable.
        cluster.form([others, node], device: hasDeviceVote ? others : [])
        return !cluster.hasQuorum
      }
    }
    let neededNodes = Set<NodeID?>(needed.flatMap(\.nodes).map(\.id))
    return cuts.filter { neededNodes.contains($0.node) }
  }

  /// The settings by which the running daemons count, with the votes that they still expect.
  var counting: QuorumSettings {
    guard let trackedVotes, trackedVotes > runs.count.expectedVotes else { return runs }
    var settings = runs
    settings.device?.votes = runs.votesOfDevice
    settings.expectedVotes = trackedVotes
    settings.expectedVotesTracking = false
    settings.allowDownscale = false
    // These votes are never all there, but the daemons have stopped waiting long ago.
    settings.waitForAll = false
    return settings
  }

  /// The running daemons have met before, so `wait_for_all` does not hold them back.
  var runningCluster: QuorumCluster { forming(.running(counting)) }
  var restartedCluster: QuorumCluster { forming(QuorumCluster(startsWith)) }

  private func forming(_ cluster: QuorumCluster) -> QuorumCluster {
    var cluster = cluster
    cluster.form([Set(presentNodes)], device: hasDeviceVote ? nil : [])
    return cluster
  }

  private func surveyor(of cluster: QuorumCluster) -> QuorumSurveyor {
    var surveyor = QuorumSurveyor(cluster, roles: cluster.settings.roles(among: Set(presentNodes)))
    surveyor.isDeviceDead = !hasDeviceVote
    return surveyor
  }

  // MARK: A second quorum

  var eventsThatGiveSecondQuorum: [Event] {
    let present = presentNodes
    guard startsWith.isVoting, present.count > 1 else { return [] }
    let reboots = changesTieBreakerAtStart ? present.map(Event.reboots) : []
    return reboots + (hasUnfencedSplit || changesWinnerAtStart ? [.split] : [])
  }

  /// True if another node wins a tie once it has restarted, so that both halves can be quorate.
  private var changesWinnerAtStart: Bool {
    guard let now = runs.effectiveTieBreaker.winner(among: runs.ids),
      let later = startsWith.effectiveTieBreaker.winner(among: runs.ids)
    else { return false }
    return now != later
  }

  /// Elsewhere two quorate halves are the convention of `two_node`, and what runs on top fences one.
  private var hasUnfencedSplit: Bool {
    guard fencing == .ofProxmox || fencing == .disabledInPacemaker else { return false }
    return [runningCluster, restartedCluster].contains { cluster in
      if cluster.settings.majorityRulesOutSplitBrain { return false }
      var surveyor = surveyor(of: cluster)
      return surveyor.splits().contains(where: \.isSplitBrain)
    }
  }

  /// True if a node that restarts would disagree with the others on who wins a tie.
  ///
  /// Source: votequorum.c `votequorum_readconfig`, `check_auto_tie_breaker`.
  private var changesTieBreakerAtStart: Bool {
    if startsWith.tieBreaker == .off { return runs.effectiveTieBreaker != .off }
    return runs.tieBreaker.among(runs.ids) != startsWith.tieBreaker.among(runs.ids)
  }

  // MARK: Recovery

  /// A new DC fences each listed node that it has never seen, and waits for that before it recovers.
  var eventsThatStopRecovery: [Event] {
    let present = presentNodes
    guard fencing == .ofPacemaker, present.count > 1, !absentNodes.isEmpty else { return [] }
    return present.map(Event.fails)
  }
}

extension [ClusterOutlook.Link] {
  /// Returns each NIC that is the only port of all links to some node; nil stands for an unknown one.
  fileprivate func onlyCables(unknown: Resilience.Assumption) -> [String?] {
    let peers = Set(flatMap(\.ports.keys))
    if peers.isEmpty { return unknown == .lost ? [nil] : [] }
    let nics = peers.compactMap { peer -> String? in
      let known = compactMap { $0.ports[peer] }
      let ports = Set(known.joined())
      guard ports.count == 1, known.count == count || unknown == .lost else { return nil }
      return ports.first
    }
    return Set(nics).sorted()
  }
}

extension AutoTieBreaker {
  fileprivate func winner(among ids: Set<NodeID>) -> NodeID? {
    switch self {
    case .off: nil
    case .lowest: ids.min()
    case .highest: ids.max()
    case .nodes(let listed): listed.first(where: ids.contains)
    }
  }

  /// Returns the tie breaker without the listed nodes that have left, which corosync skips.
  fileprivate func among(_ ids: Set<NodeID>) -> AutoTieBreaker {
    if case .nodes(let listed) = self { .nodes(listed.filter(ids.contains)) } else { self }
  }
}
