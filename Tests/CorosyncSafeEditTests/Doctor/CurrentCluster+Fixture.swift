import CorosyncConf

@testable import CorosyncSafeEdit

extension MachineState.CurrentCluster {
  init(
    name: String?, node: UInt32, version: UInt64?, members: [UInt32],
    quorum: ClusterState.QuorumState? = nil, links: [ClusterState.Link] = []
  ) {
    let joined = members.map {
      ClusterState.Member(id: NodeID(rawValue: $0), isJoined: true, configVersion: nil)
    }
    self.init(
      name: name,
      state: ClusterState(
        localNode: NodeID(rawValue: node), loadedVersion: version, members: joined, links: links,
        quorum: quorum))
  }

  /// Creates the view of a cluster of three nodes with one vote each.
  init(name: String?, node: UInt32, version: UInt64?, members: [UInt32], isQuorate: Bool) {
    self.init(
      name: name, node: node, version: version, members: members,
      quorum: .init(
        isQuorate: isQuorate, totalVotes: UInt32(members.count), expectedVotes: 3, quorum: 2))
  }
}
