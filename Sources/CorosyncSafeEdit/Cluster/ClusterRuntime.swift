public import CorosyncConf
public import CorosyncRuntime
public import CorosyncStore

/// The running daemon of one node, with the state of the cluster as it reports it.
///
/// Calls throw `RuntimeError.deadlinePassed` if the daemon has not answered within `limit`. The
/// requirements after ``rest(for:)`` have defaults; a check that needs one of them is left out for a
/// runtime that does not implement it.
public protocol ClusterRuntime: Sendable {
  /// Returns the members, links and quorum as this node sees them.
  func state(within limit: Duration) throws(RuntimeError) -> ClusterState

  /// Returns the keys of the configuration that the daemon has loaded, with their values.
  func configuration(within limit: Duration) throws(RuntimeError) -> [CmapKey: CmapValue]

  /// Returns the daemon's message about settings of the last file that it could not apply; nil if
  /// there is none.
  ///
  /// Source: the key `config.reload_error_message`.
  func reloadErrorMessage(within limit: Duration) throws(RuntimeError) -> String?

  /// Returns the value of one key; nil if the daemon's map does not have it.
  func value(of key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue?

  /// Makes all members read their files again, and returns the result on this node.
  func reload(within limit: Duration) throws(RuntimeError) -> ReloadVerdict

  /// Waits until `condition` is true for the state of the cluster; returns false if `limit` passes
  /// first.
  ///
  /// The condition is checked at once, after each change of the members, and at least every second.
  /// The last check may take a second longer than `limit`.
  func wait(
    within limit: Duration, until condition: (ClusterState) throws(RuntimeError) -> Bool
  ) throws(RuntimeError) -> Bool

  /// Waits for a fixed time, for changes on other nodes that this node can't see.
  func rest(for time: Duration)

  /// The clock for time limits that span several calls; by default that of this machine.
  var clock: any StoreClock { get }

  /// Returns the nodeid of this node; by default the one in ``state(within:)``.
  func localNode(within limit: Duration) throws(RuntimeError) -> NodeID

  /// Returns the links to a node, whether it is a member or not; throws if the daemon does not know
  /// the node.
  ///
  /// The default returns no links.
  func links(to node: NodeID, within limit: Duration) throws(RuntimeError) -> [ClusterState.Link]

  /// Returns the value of one key `stats.*`; nil if the daemon does not have it, and by default.
  ///
  /// Source: cmap_keys(7).
  func statistic(_ key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue?

  /// Returns the keys `stats.*` that begin with a prefix; nil if the runtime has no statistics at
  /// all, which is the default.
  func statistics(prefix: String, within limit: Duration) throws(RuntimeError) -> [CmapEntry]?

  /// Returns the quorum as the node sees it; nil if no quorum provider is loaded, and by default.
  func quorumStatus(within limit: Duration) throws(RuntimeError) -> QuorumStatus?

  /// Returns the votes of a node that is or was a member; nil for any other node, and by default.
  func votes(of node: NodeID, within limit: Duration) throws(RuntimeError) -> NodeVotes?

  /// Sets the expected votes on all members of the node's partition; returns false if the daemon
  /// refuses, as the default does.
  func setExpectedVotes(_ votes: UInt32, within limit: Duration) throws(RuntimeError) -> Bool

  /// Unregisters this node's quorum device; returns false if none has this name, and by default.
  func unregisterDevice(named name: String, within limit: Duration) throws(RuntimeError) -> Bool
}

// MARK: Defaults

extension ClusterRuntime {
  /// The clock of this machine.
  public var clock: any StoreClock { SystemClock() }

  /// Returns the nodeid in ``state(within:)``.
  public func localNode(within limit: Duration) throws(RuntimeError) -> NodeID {
    try state(within: limit).localNode
  }

  /// Returns no links.
  public func links(to node: NodeID, within limit: Duration) throws(RuntimeError)
    -> [ClusterState.Link]
  {
    []
  }

  /// Returns nil: this runtime has no statistics.
  public func statistic(_ key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue? {
    nil
  }

  /// Returns nil: this runtime has no statistics.
  public func statistics(prefix: String, within limit: Duration) throws(RuntimeError)
    -> [CmapEntry]?
  {
    nil
  }

  /// Returns nil, as a daemon without a quorum provider does.
  public func quorumStatus(within limit: Duration) throws(RuntimeError) -> QuorumStatus? { nil }

  /// Returns nil, so that the votes in the file count.
  public func votes(of node: NodeID, within limit: Duration) throws(RuntimeError) -> NodeVotes? {
    nil
  }

  /// Refuses.
  public func setExpectedVotes(_ votes: UInt32, within limit: Duration) throws(RuntimeError) -> Bool
  {
    false
  }

  /// Returns false: this runtime has no quorum device.
  public func unregisterDevice(named name: String, within limit: Duration) throws(RuntimeError)
    -> Bool
  {
    false
  }
}

extension ClusterRuntime {
  /// Returns the daemon's quorum status; nil if it has no quorum provider.
  package func runningQuorum() throws(RuntimeError) -> QuorumStatus? {
    try quorumStatus(within: LocalDaemonProcess.askLimit)
  }

  /// The daemon's working directory, which no reload changes; nil if the daemon does not answer.
  var stateDirectory: String? {
    do {
      let written = try value(of: "system.state_dir", within: LocalDaemonProcess.askLimit)
      return written?.text ?? Configuration.usualStateDirectory
    } catch {
      return nil
    }
  }
}

/// Parts of the state that a change or its rollback compares.
extension ClusterState {
  /// The number of times that a member has joined; nil if the node is not a member.
  func joining(of node: NodeID) -> UInt32? {
    joined.first { $0.id == node }.map { $0.joinCount ?? 0 }
  }

  /// True if a member other than this node has loaded the `config_version` of `configuration`.
  func isFollowed(_ configuration: Configuration) -> Bool {
    let version = configuration.configVersion
    return joined.contains { $0.id != localNode && $0.configVersion == version }
  }

  /// Returns the state with these nodes as members too, because they were members before the
  /// change.
  func expecting(_ members: [UInt32]) -> ClusterState {
    let ids = Set(members.map { NodeID(rawValue: $0) }).subtracting(joinedIDs)
    return with(
      members: self.members.filter { !ids.contains($0.id) }
        + ids.map { Member(id: $0, isJoined: true, configVersion: nil) })
  }

  /// Returns the state with only the nodes that are still members in `now`.
  func keepingMembers(of now: ClusterState) -> ClusterState {
    with(members: members.filter { now.joinedIDs.contains($0.id) })
  }

  /// The state without join counts, which a rollback does not have to restore.
  var withoutJoinCounts: ClusterState {
    with(
      members: members.map {
        Member(
          id: $0.id, isJoined: $0.isJoined, configVersion: $0.configVersion,
          addresses: $0.addresses)
      })
  }

  func with(members: [Member]? = nil, links: [Link]? = nil) -> ClusterState {
    ClusterState(
      localNode: localNode, loadedVersion: loadedVersion, members: members ?? self.members,
      links: links ?? self.links, quorum: quorum)
  }
}
