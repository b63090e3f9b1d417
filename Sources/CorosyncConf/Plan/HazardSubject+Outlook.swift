extension HazardSubject {
  /// The cluster before the change.
  package var outlook: ClusterOutlook { ClusterOutlook(old, startedWith: started, seen: cluster) }

  /// True if the nodes, votes or quorum options change, and corosync can count with both files.
  package var changesVoting: Bool {
    let (before, after) = (QuorumSettings(old), QuorumSettings(new))
    return before != after && before.isVoting && after.isVoting && !before.members.isEmpty
      && new.document.isWellFormed && after.startFaults.isEmpty
  }

  /// True if the daemons will expect more votes than the new file has, until all have stopped.
  var leavesTrackedVotes: Bool {
    guard QuorumSettings(started ?? old).tracksExpectedVotes, changesVoting else { return false }
    let after = outlook.loading(new, restarting: .oneAtATime)
    return after.counting != after.runs
  }

  /// True if the change removes lost nodes, without whose votes the members have no lasting quorum.
  var removesLostNodes: Bool {
    let before = QuorumSettings(old)
    guard let cluster, !before.ids.subtracting(cluster.joinedIDs).isSubset(of: new.nodeIDs) else {
      return false
    }
    return !before.canBeQuorate(cluster.joinedIDs, withDevice: cluster.hasDeviceVote)
  }
}
