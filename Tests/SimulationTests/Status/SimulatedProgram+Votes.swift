import CorosyncConf
import CorosyncRuntime
import Synchronization

@testable import CorosyncSafeEdit

/// The votes that the members of a daemon have announced.
extension SimulatedProgram {
  func votes(of id: NodeID, within limit: Duration) throws(RuntimeError) -> NodeVotes? {
    let place = Int(id.rawValue) - 1
    return world.state.withLock { state in
      let members = state.nodes[node].corosync.members
      guard let member = members.first(where: { state.place(of: $0) == place }),
        let count = state.nodes[member].corosync.loaded?.votes[place]
      else { return nil }
      return NodeVotes(count: count, hasDeviceVote: state.hasVotingDevice(member))
    }
  }
}
