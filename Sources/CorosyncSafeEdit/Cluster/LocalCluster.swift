public import CorosyncConf
public import CorosyncRuntime
import CorosyncStore

/// The cluster as the corosync of this machine sees it.
///
/// It implements ``ClusterRuntime`` with `CorosyncDaemon`, the client of
/// corosync's C libraries.
public struct LocalCluster: ClusterRuntime {
  /// The start of the keys about members, such as `runtime.members.2.status`.
  private static let memberPrefix = "runtime.members."

  private let daemon: any DaemonClient

  private init(client: any DaemonClient) { daemon = client }

  #if Runtime
  /// Creates the cluster for a daemon, by default this machine's; the first call opens the
  /// connection.
  public init(_ daemon: CorosyncDaemon = CorosyncDaemon()) { self.init(client: daemon) }
  #endif

  /// Returns the cluster with a connection of its own, which the first call opens; nil in a build
  /// that can't connect to corosync.
  package static func ofThisMachine() -> LocalCluster? {
    RuntimeTrait.daemon().map(LocalCluster.init(client:))
  }

  public func state(within limit: Duration) throws(RuntimeError) -> ClusterState {
    let deadline = ContinuousClock.now + limit
    let local = try localNode(within: limit)
    let members = try members(until: deadline)
    var links: [ClusterState.Link] = []
    for member in members where member.id != local && member.isJoined {
      do {
        links += try self.links(to: member.id, within: deadline.remaining)
      } catch {
        // A reload has removed this member and its links, and the token has yet to time out.
        guard error.code == .failedOperation else { throw error }
      }
    }
    let loaded = try value(of: "totem.config_version", within: deadline.remaining)
    let quorum = try quorumStatus(within: deadline.remaining).map { status in
      var state = ClusterState.QuorumState(
        isQuorate: status.isQuorate, totalVotes: status.totalVotes,
        expectedVotes: status.highestExpectedVotes, quorum: status.quorum,
        device: ClusterState.DeviceVote(status.flags))
      state.hasTieBreaker = status.flags.contains(.autoTieBreaker)
      state.hasTwoNode = status.flags.contains(.twoNode)
      state.hasWaitForAll = status.flags.contains(.waitForAll)
      return state
    }
    return ClusterState(
      localNode: local, loadedVersion: loaded?.unsigned, members: members, links: links,
      quorum: quorum)
  }

  public func configuration(within limit: Duration) throws(RuntimeError) -> [CmapKey: CmapValue] {
    let deadline = ContinuousClock.now + limit
    var map: [CmapKey: CmapValue] = [:]
    for section in ExpectedCmap.sections {
      for entry in try entries(prefix: section, until: deadline) {
        map[entry.key] = entry.value
      }
    }
    return map
  }

  public func reloadErrorMessage(within limit: Duration) throws(RuntimeError) -> String? {
    try value(of: "config.reload_error_message", within: limit)?.text
  }

  public func value(of key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue? {
    try daemon.value(of: key, in: .configuration, within: limit)
  }

  public func reload(within limit: Duration) throws(RuntimeError) -> ReloadVerdict {
    try daemon.reload(within: limit)
  }

  public func wait(
    within limit: Duration, until condition: (ClusterState) throws(RuntimeError) -> Bool
  ) throws(RuntimeError) -> Bool {
    let deadline = ContinuousClock.now + limit
    return try daemon.wait(
      forChangesUnder: [Self.memberPrefix], in: .configuration, recheckingEvery: .milliseconds(500),
      within: limit
    ) { () throws(RuntimeError) in
      try condition(try state(within: max(deadline.remaining, .seconds(1))))
    }
  }

  public func rest(for time: Duration) { SystemClock().sleep(for: time) }

  private func entries(
    prefix: String, until deadline: ContinuousClock.Instant
  ) throws(RuntimeError) -> [CmapEntry] {
    try daemon.entries(prefix: prefix, in: .configuration, within: deadline.remaining)
  }

  private func members(
    until deadline: ContinuousClock.Instant
  ) throws(RuntimeError) -> [ClusterState.Member] {
    var facts: [NodeID: [String: CmapValue]] = [:]
    for entry in try entries(prefix: Self.memberPrefix, until: deadline) {
      let parts = entry.key.description.dropFirst(Self.memberPrefix.count).split(separator: ".")
      guard parts.count == 2, let id = UInt32(parts[0]) else { continue }
      facts[NodeID(rawValue: id), default: [:]][String(parts[1])] = entry.value
    }
    return facts.map { id, facts in
      ClusterState.Member(
        id: id, isJoined: facts["status"] == .text("joined"),
        configVersion: facts["config_version"]?.unsigned,
        joinCount: facts["join_count"]?.unsigned.flatMap { UInt32(exactly: $0) },
        addresses: facts["ip"]?.text)
    }
  }

  public func localNode(within limit: Duration) throws(RuntimeError) -> NodeID {
    NodeID(rawValue: try daemon.localNodeID(within: limit))
  }

  public func links(
    to id: NodeID, within limit: Duration
  ) throws(RuntimeError) -> [ClusterState.Link] {
    let status = try daemon.nodeStatus(of: id.rawValue, within: limit)
    return status.links.compactMap { link in
      // With udp and udpu, corosync reports only the peer's address, and as the source.
      let isDatagram = link.remoteAddress.isEmpty
      return UInt8(exactly: link.number).map { number in
        ClusterState.Link(
          peer: id, number: LinkNumber(rawValue: number),
          isConnected: link.isEnabled && link.isConnected,
          localAddress: isDatagram ? nil : IPAddress(link.localAddress),
          remoteAddress: IPAddress(isDatagram ? link.localAddress : link.remoteAddress))
      }
    }
  }

  public func statistic(_ key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue? {
    try daemon.value(of: key, in: .statistics, within: limit)
  }

  public func statistics(
    prefix: String, within limit: Duration
  ) throws(RuntimeError) -> [CmapEntry]? {
    try daemon.entries(prefix: prefix, in: .statistics, within: limit)
  }

  public func quorumStatus(within limit: Duration) throws(RuntimeError) -> QuorumStatus? {
    do {
      return try daemon.quorum(within: limit)
    } catch RuntimeError.noQuorumProvider {
      return nil
    }
  }

  public func setExpectedVotes(
    _ votes: UInt32, within limit: Duration
  ) throws(RuntimeError) -> Bool {
    try daemon.setExpectedVotes(votes, within: limit)
  }

  public func votes(of node: NodeID, within limit: Duration) throws(RuntimeError) -> NodeVotes? {
    try daemon.votes(of: node.rawValue, within: limit)
  }

  public func unregisterDevice(
    named name: String, within limit: Duration
  ) throws(RuntimeError) -> Bool {
    try daemon.unregisterDevice(named: name, within: limit)
  }
}

extension ClusterState.DeviceVote {
  init(_ flags: QuorumStatus.Flags) {
    self =
      if !flags.isSuperset(of: [.deviceRegistered, .deviceAlive]) {
        .missing
      } else if flags.contains(.deviceCastsVote) {
        .cast
      } else {
        .withheld
      }
  }
}
