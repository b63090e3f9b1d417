/// The ``LossJudge``'s verdicts on lost quorum.
extension World.State {
  /// Judges the file of a reload that a node sends now, if the members have no quorum with it.
  ///
  /// Returns true if that is so.
  mutating func judgeQuorum(after reload: SentReload, from sender: Int) -> Bool {
    guard hasQuorum(sender), let file = reload.file, !reload.isForeign || reload.files == .equal,
      !running(file, inPartitionOf: sender).hasQuorum(sender)
    else { return false }
    let isEarlyRollback = reload.write.map { $0.isRollback && $0.precedesKnownLoad } ?? false
    let isLostAnyway = isEarlyRollback && !wouldHaveQuorum(sender, ifStillRunning: file)
    record(
      excuseForWriting(reload) ?? (isLostAnyway ? .lossWithoutChange : nil),
      "a reload takes quorum from node \(sender + 1)")
    return true
  }

  /// True if a node would have quorum had the file never changed, and no daemon been stopped for that.
  private func wouldHaveQuorum(_ node: Int, ifStillRunning file: Loaded) -> Bool {
    var state = running(file, inPartitionOf: node)
    let stopped = nodes.indices.filter { wasStoppedOnPurpose($0) && !nodes[$0].corosync.isRunning }
    for other in stopped { state.nodes[other].corosync.isRunning = true }
    let members = nodes[node].corosync.members
    return file.givesQuorum(to: members.union(stopped.filter { state.hearEachOther(node, $0) }))
  }

  /// Judges a quorum that a daemon has lost since the last look.
  mutating func judgeLossOfQuorum(
    on node: Int, since former: LossJudge.Standing, after number: Int?
  ) {
    let members = nodes[node].corosync.members
    if let number {
      let reload = losses.reloads[number]
      if reload.costsQuorum { return }
      if case .different(let excuse) = reload.files, hasMixedVotes(members) {
        return record(excuse, "node \(node + 1) loses quorum over different votes")
      }
    } else {
      // A lost member and a stopped device are judged by themselves.
      let hasLostDevice = former.hasDeviceVote && !hasVotingDevice(node)
      if hasLostDevice || !former.members.isSubset(of: members) { return }
    }
    record(excuseForMixedVotes(on: node), "node \(node + 1) loses quorum over different votes")
  }

  private func excuseForMixedVotes(on node: Int) -> Excuse? {
    guard hasMixedVotes(nodes[node].corosync.members) else { return nil }
    if losses.announcements.warnsOfQuorumDip { return .announced }
    return withFailedNodes(inPartitionOf: node).hasQuorum(node) ? .failedMachine : nil
  }

  private func hasMixedVotes(_ members: Set<Int>) -> Bool {
    let files = members.compactMap { nodes[$0].corosync.loaded }
    return files.contains { $0.votes != files[0].votes || $0.deviceVotes != files[0].deviceVotes }
  }
}

// MARK: What would be

extension World.State {
  /// Returns the machines as they would be if the members of a node ran a file with all its links.
  ///
  /// Members that the file does not list have left.
  func running(_ file: Loaded, inPartitionOf node: Int) -> World.State {
    var state = self
    let members = nodes[node].corosync.members.filter { file.votes[place(of: $0)] != nil }
    for member in members {
      if nodes[member].corosync.loaded?.bytes != file.bytes {
        state.nodes[member].corosync.expectedVotes = nil
      }
      state.nodes[member].corosync.loaded = file
      state.nodes[member].corosync.members = members
      state.nodes[member].corosync.linkStarts = file.links.mapValues { _ in 0 }
      if members.count == file.votes.count { state.nodes[member].corosync.hasSeenAll = true }
    }
    return state
  }

  /// Returns the machines as they would be if a node still had the members that have failed.
  func withFailedNodes(inPartitionOf node: Int) -> World.State {
    var state = self
    let corosync = nodes[node].corosync
    let listed = corosync.members.flatMap { nodes[$0].corosync.loaded?.votes.keys.sorted() ?? [] }
    for other in Set(listed).subtracting(corosync.members) {
      guard nodes.indices.contains(other), !wasStoppedOnPurpose(other) else { continue }
      state.nodes[node].corosync.members.insert(other)
    }
    return state
  }
}
