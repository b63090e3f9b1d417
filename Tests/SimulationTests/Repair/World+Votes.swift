/// The parts of votequorum and corosync-qnetd that decide which partition of a broken cluster has
/// quorum.
extension World.State {
  /// True if `two_node` withholds quorum, because the daemon has not met its peer yet.
  func waitsForAll(_ node: Int) -> Bool {
    if let votes = votequorum(of: node) { return votes.isWaiting }
    let corosync = nodes[node].corosync
    return site != nil && corosync.loaded?.hasTwoNode == true && !corosync.hasSeenAll
  }

  /// True if the daemon of a machine runs a file of the cluster.
  func runsCluster(_ node: Int) -> Bool {
    nodes[node].corosync.isRunning && nodes[node].corosync.loaded?.name == Site.clusterName
  }

  /// The partitions of the cluster in which a member has quorum.
  var quoratePartitions: [Set<Int>] {
    var partitions: [Set<Int>] = []
    for node in nodes.indices where runsCluster(node) && hasQuorum(node) {
      let members = nodes[node].corosync.members
      if partitions.allSatisfy(members.isDisjoint) { partitions.append(members) }
    }
    return partitions
  }

  /// Gives the vote of the device to one partition, as ffsplit does.
  ///
  /// It needs half of the nodes. In a tie the one with more clients wins, then the one that had the
  /// vote, then the one with the lowest nodeid.
  mutating func chooseDevicePartition() {
    guard let former = site?.deviceChoice, site?.isDeviceHostDown == false else { return }
    let clients = nodes.indices.filter {
      nodes[$0].device.isRunning && runsCluster($0) && site?.machines[$0].isDead != true
    }
    func rank(_ members: Set<Int>) -> [Int] {
      let hadVote = members.isDisjoint(with: former) ? 0 : 1
      return [
        members.count, clients.count(where: members.contains), hadVote, -(members.min() ?? 0),
      ]
    }
    let partitions = clients.map { nodes[$0].corosync.members }
    site?.deviceChoice =
      partitions.filter { $0.count * 2 >= nodes.count }
      .max { rank($0).lexicographicallyPrecedes(rank($1)) } ?? []
  }
}
