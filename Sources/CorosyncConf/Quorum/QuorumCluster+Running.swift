// Simulations that start from the state of a real cluster.

extension QuorumCluster {
  /// Makes the cluster as it is after it has loaded a change and the removed nodes are gone.
  ///
  /// Before the change the cluster ran with `old`. `state` is the report of one node from that
  /// time; nil means that all nodes ran.
  package init(loading new: Configuration, over old: Configuration, seen state: ClusterState?) {
    let running = QuorumSettings(old).withOptions(of: state?.quorum)
    self.init(loading: QuorumSettings(new), over: running, seen: state)
  }

  /// Makes the same cluster from the settings that it loads, and those that it ran before.
  init(loading after: QuorumSettings, over before: QuorumSettings, seen state: ClusterState?) {
    self = state.map { QuorumCluster(before, seen: $0) } ?? .running(before)
    let wereQuorate = before.members.indices.map(nodes.isQuorate)
    reload(after)
    let staying = partition.map { $0.intersection(after.ids) }
    if staying == partition { return }
    form(staying)
    nodes.divide { wereQuorate[$0] }
    nodes.change { $0.hearLate(thatAllWereQuorate: wereQuorate[$0.own]) }
  }

  /// Makes a cluster in the state that one of its nodes reports.
  ///
  /// Assumes that all nodes were together once.
  ///
  /// Values that can differ from the settings are taken from the report, such as expected votes
  /// that were set by hand or by `last_man_standing`. The device keeps its current vote, because
  /// its server is not simulated.
  init(_ settings: QuorumSettings, seen state: ClusterState) {
    self = .running(settings)
    device = nil
    form([state.joinedIDs])
    guard let seen = state.quorum else { return }
    let isCasting = seen.totalVotes > settings.votes(of: state.joinedIDs)
    nodes.change { $0.adopt(seen, isDeviceCasting: isCasting) }
  }

  /// Makes the same cluster for further failures, after each of which the device decides anew.
  ///
  /// A device that does not vote now never does.
  init(_ settings: QuorumSettings, continuing state: ClusterState, hasDeviceVote: Bool) {
    self = .running(settings)
    form([state.joinedIDs])
    if !hasDeviceVote { device = nil }
    guard let seen = state.quorum else { return }
    let isCasting = device != nil
    nodes.change { node in
      node.adopt(seen, isDeviceCasting: isCasting)
      // The real nodes may have lost a tie that the simulated ones have won.
      if !seen.isQuorate { node.isQuorate = false }
    }
  }
}

extension Votequorum {
  /// Receives the new expected votes a second time, in a message that was delayed until after the
  /// loss of members.
  ///
  /// A reload closes the links to removed nodes, and the token can be lost on those links. The node
  /// that started the reload then sends its message only in the next membership.
  fileprivate mutating func hearLate(thatAllWereQuorate wereQuorate: Bool) {
    if wereQuorate && rules.waitsForAll { setWaiting(false) }
    receiveExpectedVotes(rules.expected)
  }

  fileprivate mutating func adopt(_ seen: ClusterState.QuorumState, isDeviceCasting: Bool) {
    setFlag(.deviceVotes, isDeviceCasting)
    if !isDeviceCasting, seen.expectedVotes >= seen.totalVotes {
      // A daemon always expects the votes of its device, so fewer were set at run time.
      deviceVotes = min(deviceVotes, seen.expectedVotes - seen.totalVotes)
    }
    if seen.isQuorate {
      // The group is quorate, so treat it as the winner of any tie, whichever nodes it lost before.
      previousMembers = members
      lowest = members.first
      highest = members.last
    }
    if rules.waitsForAll { setWaiting(!seen.isQuorate) }
    expectOfMembers(seen.expectedVotes)
    recalculate(allowDecrease: true, byCurrentNodes: false)
  }
}
