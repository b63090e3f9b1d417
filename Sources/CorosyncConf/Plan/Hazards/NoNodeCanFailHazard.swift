/// A failure that would cost quorum after the change, and does not now.
///
/// Nothing shows until that node fails or reboots. ``Resilience`` decides; this rule has the words.
package enum NoNodeCanFailHazard: HazardRule {
  package static let ids: [Hazard.ID] = [.noNodeCanFail]

  package static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.changesVoting else { return [] }
    // The rules about the device name the reason why it would not vote.
    let isDeviceBroken = QuorumSettings(subject.new).deviceFault != nil
    if isDeviceBroken, QuorumSettings(subject.old).deviceFault == nil { return [] }
    return [hazard(of: subject, without: [])].compactMap(\.self)
  }

  /// Returns the hazard if the machines of some added nodes are not there.
  package static func hazard(of subject: HazardSubject, without absent: Set<NodeID>) -> Hazard? {
    let now = subject.outlook
    var withVote = now
    withVote.hasDeviceVote = true
    // A device that gives no vote now may come back, unless it is removed; so may absent nodes.
    let mayGetVote = !now.hasDeviceVote && subject.new.quorum.device != nil && absent.isEmpty
    for before in mayGetVote ? [now, withVote] : [now] {
      // Other rules refuse what only lasts until a restart.
      var after = before.loading(subject.new, restarting: .allStopped)
      for node in absent { after.nodes[node]?.isThere = false }
      if let hazard = hazard(from: before, to: after, subject) { return hazard }
    }
    return nil
  }

  private static func hazard(
    from before: ClusterOutlook, to after: ClusterOutlook, _ subject: HazardSubject
  ) -> Hazard? {
    let added = after.weaknesses(addedSince: before)
    // Other rules report a cluster that has no quorum even without a failure.
    guard let failure = added.failure(causing: .quorum, in: subject.new),
      let verdict = after.runningCluster.verdicts.first, verdict.isQuorate
    else { return nil }
    let message =
      if after.restartedCluster.hasQuorum {
        "\(failure), the others lose quorum: the cluster has \(counted(verdict.votes, "vote")), "
          + "and needs \(verdict.quorum)"
      } else {
        "after a restart of all nodes, the cluster gets no quorum"
      }
    let (advice, place) = cause(in: after, subject)
    let kind: Hazard.Kind = subject.removesLostNodes ? .notice : .accepted
    return Hazard(.noNodeCanFail, kind, message, advice: advice, at: place)
  }

  /// Returns the advice on what most likely has this effect, with its place.
  private static func cause(in after: ClusterOutlook, _ subject: HazardSubject)
    -> (advice: String, place: Range<Int>?)
  {
    let (new, quorum) = (after.startsWith, subject.new.quorum)
    if !after.absentNodes.isEmpty {
      return (subject.new.adviceToPrepare(after.absentNodes), nil)
    }
    if new.device != nil, !after.hasDeviceVote {
      return ("first restore the vote of the quorum device, or remove the device", nil)
    }
    if new.twoNode, new.tieBreaker != .off {
      return (
        "auto_tie_breaker disables two_node; if only one of the nodes is to survive alone, as with "
          + "diskless SBD, also set two_node=0", quorum.autoTieBreaker?.range
      )
    }
    if let expected = quorum.expectedVotes, expected.value > new.count.votes {
      return ("remove expected_votes: corosync calculates it", expected.range)
    }
    return causeInVotes(subject)
  }

  private static func causeInVotes(_ subject: HazardSubject) -> (advice: String, place: Range<Int>?)
  {
    let oldNodes = subject.old.nodesByID
    let changed = subject.new.nodes.first { node in
      node.voteCount != (node.id.flatMap { oldNodes[$0.value] }?.voteCount ?? 1)
    }
    let unequal = subject.new.nodes.filter { $0.voteCount != 1 }
    if changed == nil, subject.old.nodeIDs != subject.new.nodeIDs, let first = unequal.first {
      return (
        "first give \(list(unequal.map { escaped($0.label) })) one vote", first.votes?.range
      )
    }
    let hasDevice = (subject.old.quorum.device ?? subject.new.quorum.device) != nil
    return (
      "keep the current votes, or first add a node" + (hasDevice ? "" : " or a quorum device"),
      changed?.votes?.range ?? subject.new.quorum.device?.votes?.range
    )
  }
}

extension Configuration {
  /// Returns the advice for added nodes whose machines are not ready.
  package func adviceToPrepare(_ nodes: [NodeID]) -> String {
    let names = list(nodes.map(label(of:)))
    return "first boot \(names), with corosync installed and with the addresses of the file"
  }
}
