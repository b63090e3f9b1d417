public import CorosyncConf
public import CorosyncRuntime

/// The running daemon of one node, with the state of the cluster as it reports it.
///
/// Calls throw `RuntimeError.deadlinePassed` if the daemon has not answered within `limit`.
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
}

/// A running daemon that reports its quorum and can change the expected votes.
public protocol QuorumRuntime: Sendable {
  /// Returns the quorum as the node sees it; nil if no quorum provider is loaded.
  func quorumStatus(within limit: Duration) throws(RuntimeError) -> QuorumStatus?

  /// Sets the expected votes on all members of the node's partition; returns false if the daemon
  /// refuses.
  func setExpectedVotes(_ votes: UInt32, within limit: Duration) throws(RuntimeError) -> Bool
}

extension ClusterRuntime {
  /// Returns the daemon's quorum status; nil if it has no quorum provider or can't report on it.
  package func runningQuorum() throws(RuntimeError) -> QuorumStatus? {
    try (self as? any QuorumRuntime)?.quorumStatus(within: LocalDaemonProcess.askLimit)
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
