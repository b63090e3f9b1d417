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

extension SimulatedProgram {
  func quorumStatus(within limit: Duration) throws(RuntimeError) -> QuorumStatus? {
    guard let file = try corosync(.votequorumInitialize, within: limit).loaded else { return nil }
    return world.state.withLock { state in
      guard let quorum = state.clusterState(seenBy: node).quorum else { return nil }
      let hasDevice = state.nodes[node].device.isRunning
      var flags: QuorumStatus.Flags = hasDevice ? [.deviceRegistered, .deviceAlive] : []
      if quorum.isQuorate { flags.insert(.quorate) }
      if quorum.hasTwoNode == true { flags.insert([.twoNode, .waitForAll]) }
      if quorum.device == .cast { flags.insert(.deviceCastsVote) }
      let place = state.place(of: node)
      return QuorumStatus(
        nodeID: UInt32(place + 1), nodeVotes: file.votes[place] ?? 0,
        expectedVotes: quorum.expectedVotes, highestExpectedVotes: quorum.expectedVotes,
        totalVotes: quorum.totalVotes, quorum: quorum.quorum, flags: flags,
        deviceVotes: state.votequorum(of: node)?.deviceVotes ?? file.deviceVotes,
        deviceName: hasDevice ? "Qdevice" : nil)
    }
  }

  func setExpectedVotes(_ votes: UInt32, within limit: Duration) throws(RuntimeError) -> Bool {
    guard let own = try quorumStatus(within: limit), votes / 2 + 1 <= own.totalVotes else {
      return false
    }
    world.state.withLock { state in
      for member in state.nodes[node].corosync.members {
        state.nodes[member].corosync.expectedVotes = votes
        state.site?.votequorums?[member]?.expect(votes)
      }
      state.noteChange()
    }
    return true
  }

  /// A simulated corosync-qdevice always unregisters as it ends, so only a running one is there.
  func unregisterDevice(named name: String, within limit: Duration) throws(RuntimeError) -> Bool {
    guard try quorumStatus(within: limit)?.deviceName == name else { return false }
    world.state.withLock { $0.nodes[node].device.isRunning = false }
    return true
  }
}
