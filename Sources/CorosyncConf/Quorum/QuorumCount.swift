/// The votes and the quorum that votequorum counts if all nodes and the device are present.
package struct QuorumCount: Sendable, Hashable {
  /// The votes of the nodes and the device.
  package let votes: UInt32

  /// The expected votes.
  package let expectedVotes: UInt32

  /// The votes needed for quorum, cut to eight bits as in the daemon.
  package let quorum: UInt32

  /// True if the votes needed for quorum do not fit into eight bits.
  var isCut: Bool { Self.majority(of: expectedVotes) > UInt32(UInt8.max) }

  /// The smallest number that is more than half of `votes`.
  package static func majority(of votes: UInt32) -> UInt32 { (votes &+ 2) / 2 }
}

extension QuorumSettings {
  /// The votes if all nodes and the device are present.
  ///
  /// Takes time linear in the number of nodes. For partitions, use ``QuorumCluster``.
  package var count: QuorumCount {
    let node = members.isEmpty ? nil : Votequorum(amongAllOf: self)
    return QuorumCount(
      votes: votesOfNodes &+ (votesOfDevice ?? 0), expectedVotes: node?.expected ?? 0,
      quorum: node.map { UInt32($0.quorum) } ?? 0)
  }

  /// The sum of the nodes' votes, which wraps at 32 bits as in the daemon.
  package var votesOfNodes: UInt32 { members.reduce(0) { $0 &+ $1.votes } }

  /// True if the nodes have one vote on average, so that the daemon can compute the device's votes.
  var hasOneVotePerNode: Bool { UInt32(clamping: members.count) == votesOfNodes }

  /// True if the daemon accepts a device without `votes`.
  var canComputeDeviceVotes: Bool { expectedVotes == nil && hasOneVotePerNode }

  /// The votes that the daemon computes for a device without `votes`; 0 if it computes none.
  var deviceVotesAdded: UInt32 {
    guard let device, device.votes == nil else { return 0 }
    guard canComputeDeviceVotes, !members.isEmpty else { return 0 }
    return votesOfNodes &- 1
  }

  /// The votes of the device; nil if there is no device or the daemon can't compute its votes.
  package var votesOfDevice: UInt32? {
    guard let device else { return nil }
    if let written = device.votes { return written }
    let computed = deviceVotesAdded
    return computed > 0 ? computed : nil
  }
}

extension Votequorum {
  /// Makes the first node of a cluster in which all nodes and the device are present.
  fileprivate init(amongAllOf settings: QuorumSettings) {
    self.init(own: 0, of: settings)
    let expected = rules.expected
    for (place, member) in settings.members.enumerated() {
      update(place) { $0 = Peer(state: .member, votes: member.votes, expected: expected) }
    }
    setFlag(.deviceVotes, settings.device != nil && settings.deviceFault == nil)
    recalculate(allowDecrease: true, byCurrentNodes: false)
  }
}
