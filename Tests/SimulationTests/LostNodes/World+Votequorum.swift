import CorosyncConf
import Synchronization

@testable import CorosyncRuntime
@testable import CorosyncSafeEdit

/// The daemons of a ``Site`` that has a ``SimulatedVotequorum`` for each.
extension World.State {
  /// Lets each daemon count what has happened since the last call.
  mutating func countVotes() {
    let running = nodes.indices.filter { nodes[$0].corosync.isRunning }
    let announcements = running.map { (sender: $0, expected: readSettings(on: $0)) }
    let voters = machinesWithDeviceVote()
    site?.deviceChoice = voters
    let states = nodes.indices.map(votequorum(of:))
    for node in running {
      let daemon = nodes[node].corosync
      // A reload takes the links to a removed node away, so no later message counts it.
      let listed = daemon.members.sorted().filter { daemon.loaded?.votes[place(of: $0)] != nil }
      let peers = listed.compactMap { states[$0] ?? site?.votequorums?[$0] }
      site?.votequorums?[node]?.see(peers, isDeviceCasting: voters.contains(node))
    }
    for case (let sender, let expected?) in announcements {
      for member in nodes[sender].corosync.members where areConnected(sender, member) {
        site?.votequorums?[member]?.expect(expected)
      }
    }
  }

  /// Lets votequorum and corosync-qdevice read what is new; returns expected votes to announce.
  private mutating func readSettings(on node: Int) -> UInt32? {
    let daemon = nodes[node].corosync
    guard let file = daemon.loaded else { return nil }
    var votes =
      votequorum(of: node)
      ?? SimulatedVotequorum(start: daemon.start, place: daemon.place, with: file)
    let announced = votes.reloads == daemon.reloads ? nil : votes.reload(file)
    votes.reloads = daemon.reloads
    if nodes[node].device.isRunning {
      let client = votes.deviceClient ?? SimulatedDeviceClient(startingAt: now, with: file)
      // With ffsplit, corosync-qdevice exits unless the device has one vote.
      nodes[node].device.isRunning = votes.acceptsDevice && (client.isLMS || votes.deviceVotes == 1)
      votes.deviceClient = client
    }
    if !nodes[node].device.isRunning { votes.deviceClient = nil }
    site?.votequorums?[node] = votes
    return announced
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
    quorum.hasWaitForAll = votes.hasWaitForAll
    quorum.hasTieBreaker = votes.tieBreaker != .off
    return quorum
  }

  /// Returns a key of `runtime.votequorum`; nil for any other key.
  func votequorumValue(of key: CmapKey, on node: Int) -> CmapValue? {
    guard let votes = votequorum(of: node) else { return nil }
    return switch key.description {
    case "runtime.votequorum.atb_type": .uint32(votes.tieBreaker.type)
    case "runtime.votequorum.ev_barrier": .uint32(votes.barrier)
    case "runtime.votequorum.ev_tracking_barrier": votes.trackedVotes.map(CmapValue.uint32)
    case "runtime.votequorum.two_node": .uint8(votes.hasTwoNode ? 1 : 0)
    case "runtime.votequorum.wait_for_all_status": .uint8(votes.isWaiting ? 1 : 0)
    default: nil
    }
  }

  /// Does what `corosync-cmapctl` does with these arguments; returns false if they are unknown.
  mutating func setKey(_ arguments: [String], on node: Int) -> Bool {
    guard let file = nodes[node].corosync.loaded else { return false }
    switch arguments {
    case ["-s", "quorum.device.votes", "u32", "0"]:
      site?.votequorums?[node]?.silenceDevice(of: file)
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
      if quorum.hasTwoNode == true { flags.insert(.twoNode) }
      if (quorum.hasWaitForAll ?? quorum.hasTwoNode) == true { flags.insert(.waitForAll) }
      if quorum.hasTieBreaker == true { flags.insert(.autoTieBreaker) }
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
