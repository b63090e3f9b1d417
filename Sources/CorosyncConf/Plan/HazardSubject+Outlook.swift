extension HazardSubject {
  /// The cluster before the change.
  package var outlook: ClusterOutlook { ClusterOutlook(old, startedWith: started, seen: cluster) }

  /// True if the nodes, votes or quorum options change, and corosync can count with both files.
  package var changesVoting: Bool {
    let (before, after) = (QuorumSettings(old), QuorumSettings(new))
    return before != after && before.isVoting && after.isVoting && !before.members.isEmpty
      && new.document.isWellFormed && after.startFaults.isEmpty
  }

  /// True if the change removes lost nodes, without whose votes the members have no lasting quorum.
  var removesLostNodes: Bool {
    let before = QuorumSettings(old)
    guard let cluster, !before.ids.subtracting(cluster.joinedIDs).isSubset(of: new.nodeIDs) else {
      return false
    }
    let members = before.verdicts(of: [cluster.joinedIDs], device: cluster.hasDeviceVote ? nil : [])
    return members.first?.isQuorate != true
  }
}
