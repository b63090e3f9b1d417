extension HazardSubject {
  /// The cluster before the change.
  package var outlook: ClusterOutlook { ClusterOutlook(old, startedWith: started, seen: cluster) }

  /// True if the nodes, votes or quorum options change, and corosync can count with both files.
  package var changesVoting: Bool {
    let (before, after) = (QuorumSettings(old), QuorumSettings(new))
    return before != after && before.isVoting && after.isVoting && !before.members.isEmpty
      && new.document.isWellFormed && after.startFaults.isEmpty
  }

  /// True if the change removes only nodes that are offline, and leaves none of their votes behind.
  ///
  /// The cluster lacks these nodes anyway, and may need their removal to get its quorum back.
  var removesLostNodes: Bool {
    let (before, after) = (QuorumSettings(old), QuorumSettings(new))
    let removed = before.ids.subtracting(after.ids)
    guard let cluster, !removed.isEmpty, removed.isDisjoint(with: cluster.joinedIDs) else {
      return false
    }
    return after.members == before.members.filter { !removed.contains($0.id) }
      && after.expectedVotes ?? 0 <= after.count.votes
  }
}
