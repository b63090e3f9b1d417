import CorosyncConf
import Synchronization

@testable import CorosyncRuntime
@testable import CorosyncSafeEdit

/// The daemons of a ``Site`` that has a ``SimulatedVotequorum`` for each, and at most one partition.
extension World.State {
  /// Lets each daemon count what has happened since the last call.
  mutating func countVotes() {
    for node in nodes.indices {
      let daemon = nodes[node].corosync
      guard daemon.isRunning, let file = daemon.loaded else { continue }
      var votes = votequorum(of: node) ?? SimulatedVotequorum(start: daemon.start, with: file)
      if votes.reloads != daemon.reloads { votes.refresh(file, silencingDevice: false) }
      votes.reloads = daemon.reloads
      // With ffsplit, corosync-qdevice exits unless the device has one vote.
      let isLMS = file.lines.contains("algorithm: lms")
      if !isLMS, votes.deviceVotes != 1 { nodes[node].device.isRunning = false }
      let isChosen = isLMS || daemon.members.count * 2 >= file.votes.count
      let isCasting = isChosen && nodes[node].device.isRunning && site?.isDeviceHostDown == false
      if isCasting { site?.deviceChoice.insert(node) } else { site?.deviceChoice.remove(node) }
      votes.see(members: daemon.members.count, isDeviceCasting: isCasting)
      site?.votequorums?[node] = votes
    }
  }

  /// Returns nil if the site has none, or if the daemon has not counted since its start.
  func votequorum(of node: Int) -> SimulatedVotequorum? {
    guard let votes = site?.votequorums?[node], votes.start == nodes[node].corosync.start else {
      return nil
    }
    return votes
  }

  func countedQuorum(seenBy node: Int) -> ClusterState.QuorumState? {
    guard let votes = votequorum(of: node) else { return nil }
    var device = ClusterState.DeviceVote.missing
    if nodes[node].device.isRunning { device = votes.isDeviceCasting ? .cast : .withheld }
    var quorum = ClusterState.QuorumState(
      isQuorate: votes.isQuorate, totalVotes: votes.total, expectedVotes: votes.expected,
      quorum: votes.needed, device: device)
    quorum.hasTwoNode = votes.hasTwoNode
    quorum.hasWaitForAll = votes.hasTwoNode
    return quorum
  }

  /// Does what `corosync-cmapctl` does with these arguments; returns false if they are unknown.
  mutating func setKey(_ arguments: [String], on node: Int) -> Bool {
    guard let file = nodes[node].corosync.loaded else { return false }
    switch arguments {
    case ["-s", "quorum.device.votes", "u32", "0"]:
      site?.votequorums?[node]?.refresh(file, silencingDevice: true)
    case ["-s", "quorum.cancel_wait_for_all", "u8", "1"]:
      site?.votequorums?[node]?.cancelWaitForAll()
    default: return false
    }
    observeQuorum()
    return true
  }
}

/// Without a ``SimulatedVotequorum``, a daemon does not answer these calls.
extension SimulatedProgram: QuorumRuntime {
  func quorumStatus(within limit: Duration) throws(RuntimeError) -> QuorumStatus? {
    world.state.withLock { state in
      guard let votes = state.votequorum(of: node) else { return nil }
      let hasDevice = state.nodes[node].device.isRunning
      var flags: QuorumStatus.Flags = hasDevice ? [.deviceRegistered, .deviceAlive] : []
      if votes.isQuorate { flags.insert(.quorate) }
      if votes.hasTwoNode { flags.insert([.twoNode, .waitForAll]) }
      if votes.isDeviceCasting { flags.insert(.deviceCastsVote) }
      return QuorumStatus(
        nodeID: UInt32(node + 1), nodeVotes: 1, expectedVotes: votes.expected,
        highestExpectedVotes: votes.expected, totalVotes: votes.total, quorum: votes.needed,
        flags: flags, deviceVotes: votes.deviceVotes, deviceName: hasDevice ? "Qdevice" : nil)
    }
  }

  func setExpectedVotes(_ votes: UInt32, within limit: Duration) throws(RuntimeError) -> Bool {
    world.state.withLock { state in
      guard let own = state.votequorum(of: node), votes / 2 + 1 <= own.total else { return false }
      for member in state.nodes[node].corosync.members {
        state.site?.votequorums?[member]?.expect(votes)
      }
      state.noteChange()
      return true
    }
  }
}
