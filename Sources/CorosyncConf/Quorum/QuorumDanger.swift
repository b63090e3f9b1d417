/// A danger that the quorum settings of one file allow: split brain, or never having quorum.
package enum QuorumDanger: Sendable, Hashable {
  /// Split brain: two partitions are quorate at the same time.
  case splitBrain(Split)

  /// The cluster is not quorate even if all nodes are present.
  case neverQuorate(QuorumVerdict)

  /// Two partitions that are both quorate.
  package struct Split: Sendable, Hashable {
    /// The nodes of the smaller partition; other nodes with the same roles would give the same
    /// result.
    package let part: [NodeID]
    /// The state of the cluster before the split.
    package let history: QuorumSettings.History
    /// True if the other nodes fail one after another, and then start without this partition.
    package var isInARow = false
  }
}

extension QuorumSettings {
  /// The danger of these settings; nil if there is none or if corosync does not start with them.
  ///
  /// Two nodes with `two_node` and one vote each both stay quorate when they lose contact. This is
  /// the purpose of the option, and is no danger because fencing stops one of them. It is a danger
  /// if each of them can become quorate alone after a start.
  package var danger: QuorumDanger? {
    guard canStart else { return nil }
    let running = QuorumCluster.running(self)
    if let verdict = running.verdictWithoutQuorum { return .neverQuorate(verdict) }
    if let part = partWithOwnDevice { return .splitBrain(.init(part: part, history: .coldStart)) }
    if let part = lastStandingPart {
      return .splitBrain(.init(part: part, history: .coldStart, isInARow: true))
    }
    // The search would take too long for more nodes than corosync can have as members.
    guard (2...Node.highestCount).contains(members.count) else { return nil }
    if majorityRulesOutSplitBrain { return nil }
    // A running pair with `two_node` splits by design, so only its cold start is tried.
    let starting = (History.coldStart, QuorumCluster(self))
    let clusters = isPairWithTwoNode ? [starting] : [(.running, running), starting]
    return firstSplitBrain(of: clusters).map { .splitBrain($0) }
  }

  /// The verdict on all nodes together if that is the ``danger``; this needs no search for splits.
  var verdictIfNeverQuorate: QuorumVerdict? {
    canStart ? QuorumCluster.running(self).verdictWithoutQuorum : nil
  }

  private var canStart: Bool { startFaults.isEmpty && !members.isEmpty }

  /// The smallest part that becomes quorate after a start because only this part has the device.
  ///
  /// With ffsplit, corosync-qdevice exits if it sees a node that does not have exactly 1 vote. So
  /// it keeps running only in a part whose nodes have 1 vote each. Until all nodes have met,
  /// corosync expects only the votes of the nodes, so the device's vote is an extra one.
  ///
  /// Nil if there is no such part, or if the other nodes are not quorate at the same time.
  private var partWithOwnDevice: [NodeID]? {
    guard deviceFault == .ofNodeVotes, !isWaitingForAll else { return nil }
    let needed = Int(QuorumCount.majority(of: max(votesOfNodes, expectedVotes ?? 0)))
    // With the device's vote, the part needs one node less.
    let part = members.filter { $0.votes == 1 }.prefix(max(needed - 1, 0))
    let isPartQuorate = !part.isEmpty && part.count + 1 >= needed
    let areOthersQuorate = Int(votesOfNodes) - part.count >= needed
    guard isPartQuorate, areOthersQuorate else { return nil }
    return part.map(\.id)
  }

  /// The nodes that stay quorate while the others fail one after another.
  ///
  /// Nil unless the failed nodes also become quorate when they start again as a separate part.
  ///
  /// `last_man_standing` lowers the expected votes of the nodes that are left. The restarted nodes
  /// expect all votes, and have more than half of them. Only `wait_for_all` makes them wait.
  private var lastStandingPart: [NodeID]? {
    guard isVoting, isLastManStandingInEffect, !isWaitingForAll, device == nil else { return nil }
    var cluster = QuorumCluster.running(self)
    var part = members.map(\.id).sorted()
    while part.count > 2 {
      // As many nodes fail as possible while the others are still a majority.
      part.removeLast((part.count - 1) / 2)
      cluster.form([Set(part)])
      cluster.passWindow()
      guard cluster.hasQuorum else { return nil }
    }
    cluster.form([Set(part), ids.subtracting(part)])
    let isSplit = cluster.verdicts.count { !$0.quorate.isEmpty } > 1
    return isSplit ? part : nil
  }

  private var isPairWithTwoNode: Bool {
    isTwoNodeInEffect && members.count == 2 && members.allSatisfy { $0.votes == 1 }
  }

  /// True if the numbers alone show that two parts can't both have the votes for quorum.
  ///
  /// A node needs more than half of the votes that it expected at its start, or of a higher number.
  /// A device, a tie breaker and `two_node` follow other rules.
  var majorityRulesOutSplitBrain: Bool {
    guard isVoting, !isTwoNodeInEffect, effectiveTieBreaker == .off, device == nil else {
      return false
    }
    let lowestQuorum = QuorumCount.majority(of: VotequorumSettingsOfNode(self).expected)
    let highestQuorum = QuorumCount.majority(of: max(votesOfNodes, expectedVotes ?? 0))
    // The daemon keeps the quorum in eight bits, so a higher one wraps around to a low number.
    let quorumFitsEightBits = highestQuorum <= UInt32(UInt8.max)
    return quorumFitsEightBits && 2 * lowestQuorum > votesOfNodes
  }

  /// A split into two quorate parts; nil if none is found.
  ///
  /// Tries every kind of split. In a large cluster with many different nodes it tries only some of
  /// each size, as many as the limit allows.
  private func firstSplitBrain(of clusters: [(History, QuorumCluster)]) -> QuorumDanger.Split? {
    let roles = roles
    let limit = QuorumSurvey.caseLimit(nodes: members.count, roles: roles.count)
    let sizes = 1...(members.count / 2)
    let limitPerSize = max(limit / sizes.count, 1)
    for size in sizes {
      for kind in NodeCountsByRole.all(of: roles, total: size, limit: limitPerSize) {
        let part = kind.nodes(of: roles)
        for (history, whole) in clusters {
          var cluster = whole
          cluster.form([part, ids.subtracting(part)])
          if cluster.verdicts.allSatisfy({ !$0.quorate.isEmpty }) {
            return QuorumDanger.Split(part: part.sorted(), history: history)
          }
        }
      }
    }
    return nil
  }
}

extension QuorumCluster {
  fileprivate var verdictWithoutQuorum: QuorumVerdict? { hasQuorum ? nil : verdicts.first }
}
