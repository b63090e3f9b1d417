import CorosyncConf
import CorosyncRuntime

/// The judge of where the advice has led; it knows only the simulated machines.
extension World.State {
  /// The reasons why the nodes that are not dead for good are not a whole cluster.
  ///
  /// They need quorum only if they have the votes. Without it, nobody can take a machine of another
  /// cluster out of the nodelist either.
  var shortfallsOfLivingNodes: [String] {
    let running = nodes.indices.filter { runsCluster($0) && !isDead($0) }
    guard livingQuoratePartitions.count < 2 else { return ["several partitions are quorate"] }
    guard let first = livingQuoratePartitions.first?.min() ?? running.first,
      let file = nodes[first].corosync.loaded
    else { return ["corosync runs nowhere"] }
    var living = nodes.indices.filter { file.votes[$0] != nil && !isDead($0) }
    if !hasQuorum(first) {
      living.removeAll { allegiance(of: $0) == .stranger }
      if haveMajority(living, in: file) { return ["the cluster is not quorate"] }
    }
    return living.compactMap { node in
      shortfall(of: node, among: living, file, besides: first).map {
        "\(Site.name(of: node)) \($0)"
      }
    }
  }

  /// The quorate partitions, except for an unplugged node that has quorum by `two_node`.
  var livingQuoratePartitions: [Set<Int>] { quoratePartitions.filter { !$0.allSatisfy(isDead) } }

  private func haveMajority(_ living: [Int], in file: Loaded) -> Bool {
    let votes = living.compactMap { file.votes[$0] }.reduce(file.deviceVotes, +)
    return votes * 2 > file.votes.values.reduce(file.deviceVotes, +)
  }

  private func shortfall(of node: Int, among living: [Int], _ file: Loaded, besides first: Int)
    -> String?
  {
    let own = nodes[node]
    if !runsCluster(node) || !own.corosync.members.contains(first) { return "is not a member" }
    if load(own.content, on: node)?.map != file.map || own.corosync.loaded?.map != file.map {
      return "does not have and run the cluster's file"
    }
    if own.hasJobRecord, living.count == file.votes.count { return "has an unfinished job" }
    if isPmxcfsHung(node) { return "has a pmxcfs that hangs" }
    if site?.machines[node].hasFullDisk == true { return "has a full disk" }
    if own.hasSeriesRecord { return "has an unfinished change" }
    if file.deviceVotes > 0, hasQuorum(node), !hasVotingDevice(node) {
      return "lacks the vote of the device"
    }
    let paths = living.filter { $0 != node }.flatMap { links(from: node, to: $0) }
    return paths.allSatisfy(\.isConnected) ? nil : "has a link that is down"
  }
}
