/// Events that change the state of a node.
extension Votequorum {
  /// Starts to form a membership with these members, which are in ascending order.
  mutating func beginMembership(_ newMembers: [Int]) {
    if newMembers.count > 1 { setFlag(.first, false) }
    let lost = members == newMembers ? [] : Set(members).subtracting(newMembers).sorted()
    for index in lost { update(index) { $0.state = .dead } }
    if lastManStanding,
      startsLastManTimer(memberCount: newMembers.count, hasLostMembers: !lost.isEmpty)
    {
      isLastManTimerSet = true
    }
    previousMembers = members
    members = newMembers
  }

  /// True if a new membership starts the window of `last_man_standing`.
  ///
  /// Each node has one vote with that option, so the number of members is compared with the quorum.
  private func startsLastManTimer(memberCount: Int, hasLostMembers: Bool) -> Bool {
    let staysQuorateAfterLoss = hasLostMembers && memberCount >= Int(quorum)
    if staysQuorateAfterLoss { return true }
    // With a tie breaker the window also starts at or below the quorum, on the side of the lowest
    // node.
    return memberCount <= Int(quorum) && rules.tieBreaker != .off && isMember(lowest)
  }

  mutating func finishMembership() { recalculate(allowDecrease: false, byCurrentNodes: false) }

  /// Receives the message that a node sends about itself; the sender can be this node.
  mutating func receive(_ info: NodeInfoMessage) {
    let index = info.node
    let before = peers[index]
    let isLeaving = info.flags.contains(.leaving)
    update(index) { peer in
      peer.flags = info.flags
      peer.votes = info.votes
      peer.state = isLeaving ? .leaving : .member
    }
    // A node without quorum takes over the expected votes of a quorate one.
    let followsSender = !isQuorate && info.flags.contains(.quorate)
    if followsSender { expected = info.expected }
    // The sender's expected votes are recorded only if it is quorate, or if they are tracked.
    // Otherwise this node assumes that the sender expects the same as itself.
    let isTrusted = info.flags.contains(.quorate) || rules.tracksExpectedVotes
    let expectedBySender = isTrusted ? info.expected : expected
    update(index) { $0.expected = expectedBySender }
    // last_man_standing works only if no node has more than one vote.
    if info.votes > 1 {
      lastManStanding = false
      isLastManTimerSet = false
    }
    let isNewNode = before.state == .unknown || info.flags.contains(.first)
    let hasChanged = before != peers[index]
    if isNewNode || index == own || hasChanged {
      recalculate(allowDecrease: isLeaving || followsSender, byCurrentNodes: isLeaving)
    }
    let flags = peers[index].flags
    let senderHasSeenAll = flags.contains(.quorate) && !flags.contains(.waiting)
    if rules.waitsForAll, senderHasSeenAll { setWaiting(false) }
  }

  /// Receives the votes of the device in the message of a node.
  mutating func receiveDevice(_ info: NodeInfoMessage) {
    let before = deviceVotes
    // A node without quorum takes over the number of a quorate one; otherwise the higher one
    // counts.
    let followsSender = !isQuorate && peers[info.node].flags.contains(.quorate)
    deviceVotes = followsSender ? info.deviceVotes : max(deviceVotes, info.deviceVotes)
    if before != deviceVotes { recalculate(allowDecrease: false, byCurrentNodes: false) }
  }

  /// Sets whether the device votes for this node's partition.
  ///
  /// Returns true if the node has to tell the others.
  mutating func setDeviceVote(_ votes: Bool) -> Bool {
    let before = peers[own].flags
    setFlag(.deviceVotes, votes)
    return peers[own].flags != before
  }

  mutating func endLastManWindow() {
    isLastManTimerSet = false
    if isQuorate { recalculate(allowDecrease: true, byCurrentNodes: true) }
  }

  /// Receives the expected votes from a node whose configuration has changed.
  mutating func receiveExpectedVotes(_ votes: UInt32) {
    expectOfMembers(votes)
    downscaleBarrier = votes
    if rules.tracksExpectedVotes { expected = max(expected, trackingBarrier) }
    recalculate(allowDecrease: true, byCurrentNodes: false)
  }

  mutating func receiveVotes(_ votes: UInt32, of index: Int) {
    guard peers[index].state != .unknown else { return }
    update(index) { $0.votes = votes }
    recalculate(allowDecrease: true, byCurrentNodes: false)
  }
}

/// Changes of the configuration while the node runs.
extension Votequorum {
  /// Reads new settings, except for options that are read only at a start.
  ///
  /// Source: the daemon's `votequorum_readconfig` at run time.
  mutating func reload(_ new: QuorumSettings, startedWith start: QuorumSettings) {
    var new = new.withStartOptions(of: start)
    // The device and `two_node` exclude each other; a registered device takes precedence.
    if new.twoNode && new.device != nil && hasDeviceVotes {
      new.twoNode = false
    }
    rules = VotequorumSettingsOfNode(new, places: start.members, running: self)
    let id = start.members[own].id
    if let member = new.members.first(where: { $0.id == id }) {
      update(own) { $0.votes = member.votes }
    }
    expected = rules.expected
    deviceVotes = rules.deviceVotes
    downscaleBarrier = rules.expected
    if !rules.waitsForAll && isWaiting { setWaiting(false) }
  }
}

/// The counting of votes.
extension Votequorum {
  /// Counts the votes again, and decides if this node is quorate.
  ///
  /// With `allowDecrease`, the votes needed for quorum can fall. With `byCurrentNodes`, the number
  /// of members becomes the expected votes.
  mutating func recalculate(allowDecrease: Bool, byCurrentNodes: Bool) {
    let all = present.votes &+ deviceVotes
    if all > expected { expected = all }
    if rules.tracksExpectedVotes { trackingBarrier = max(trackingBarrier, expected) }
    let deviceCount: UInt32 = deviceVotes > 0 ? 1 : 0
    let voterCount = present.count + deviceCount
    let newExpected = byCurrentNodes && voterCount > 0 ? voterCount : nil
    quorum = UInt8(
      truncatingIfNeeded: neededVotes(allowDecrease: allowDecrease, newExpected: newExpected))
    if let newExpected { expectOfMembers(newExpected) }
    decide(totalVotes)
  }

  /// Sets the expected votes of all members; 0 changes nothing.
  mutating func expectOfMembers(_ votes: UInt32) {
    guard votes > 0 else { return }
    for index in peers.indices where peers[index].state == .member {
      update(index) { $0.expected = votes }
    }
  }

  /// The votes needed for quorum, before they are cut to eight bits.
  ///
  /// `newExpected` takes the place of the highest expected votes of the members, if it is given.
  private mutating func neededVotes(allowDecrease: Bool, newExpected: UInt32?) -> UInt32 {
    let highest: UInt32
    if let newExpected {
      let isDownscaling = rules.allowsDownscale && allowDecrease
      highest = isDownscaling ? max(downscaleBarrier, newExpected) : newExpected
    } else {
      highest = highestExpected()
    }
    let voterCount = present.count + (hasDeviceVotes ? 1 : 0)
    if rules.twoNode && voterCount <= 2 { return 1 }
    let needed = max(QuorumCount.majority(of: highest), QuorumCount.majority(of: totalVotes))
    return allowDecrease ? needed : max(UInt32(quorum), needed)
  }

  /// Decides if this node is quorate with these votes.
  private mutating func decide(_ votes: UInt32) {
    if isWaitingForAll {
      guard votes == expected else { return }
      setWaiting(false)
    }
    let hasEnoughVotes = votes >= UInt32(quorum)
    if hasEnoughVotes {
      // Remembers the nodes that break a later tie.
      lowest = peers.indices.first { $0 == own || peers[$0].state == .member }
      highest = peers.indices.last { $0 == own || peers[$0].state == .member }
    }
    let quorate = hasEnoughVotes || winsEvenSplit(with: votes) || followsMaster
    isQuorate = quorate
    setFlag(.quorate, quorate)
    if rules.waitsForAll { setWaiting(!quorate) }
  }

  mutating func setWaiting(_ waiting: Bool) {
    isWaiting = waiting
    setFlag(.waiting, waiting)
  }

  /// True if `master_wins` makes this node quorate, because a member has the device's votes.
  private var followsMaster: Bool {
    guard peers[own].flags.contains(.masterWins) else { return false }
    return peers.contains { peer in
      peer.state == .member && peer.flags.isSuperset(of: [.masterWins, .deviceVotes])
    }
  }

  /// True if `auto_tie_breaker` makes a partition with half of the expected votes quorate.
  private func winsEvenSplit(with votes: UInt32) -> Bool {
    guard rules.tieBreaker != .off, votes == expected / 2 else { return false }
    let lostCount = previousMembers.count - members.count
    let othersMayBeQuorate = lostCount >= Int(quorum)
    return !othersMayBeQuorate && winsTie
  }

  /// True if the node that breaks ties is in this node's partition.
  private var winsTie: Bool {
    switch rules.tieBreaker {
    case .off: false
    case .lowest: isMember(lowest)
    case .highest: isMember(highest)
    case .nodes: winsTieByList
    }
  }

  /// True if this partition has a node that comes earlier in `auto_tie_breaker_node` than every
  /// node that was just lost.
  private var winsTieByList: Bool {
    for case let place? in rules.listed {
      if members.contains(place) { return true }
      if previousMembers.contains(place) { return false }
    }
    return false
  }

  func isMember(_ index: Int?) -> Bool { index.map { peers[$0].state == .member } ?? false }
}
