import CorosyncConf
import CorosyncStore
import Testing

@testable import CorosyncSafeEdit

/// The states in which a change that has begun waits for a stalled pmxcfs.
struct PmxcfsWaitTests {
  private func state(members: UInt32 = 3, isQuorate: Bool = true, connectedLinks: Int = 2)
    -> ClusterState
  {
    let ids = (1...members).map { NodeID(rawValue: $0) }
    return ClusterState(
      localNode: ids[0], loadedVersion: 1,
      members: ids.map { .init(id: $0, isJoined: true, configVersion: 1) },
      links: [
        .init(peer: ids[1], number: 0, isConnected: connectedLinks > 0),
        .init(peer: ids[1], number: 1, isConnected: connectedLinks > 1),
      ],
      quorum: .init(isQuorate: isQuorate, totalVotes: members, expectedVotes: 3, quorum: 2))
  }

  @Test func `it waits while each member is connected`() {
    #expect(state().hasLostNothing(since: state()))
    #expect(state(connectedLinks: 1).hasLostNothing(since: state()))
  }

  @Test func `a loss ends the wait`() {
    for now in [state(members: 2), state(isQuorate: false), state(connectedLinks: 0)] {
      #expect(!now.hasLostNothing(since: state()))
    }
  }
}
