package import CorosyncConf

/// The result of checking that a cluster runs a configuration: the differences between them.
package struct Verification: Sendable, Hashable {
  /// A difference between the cluster and the configuration.
  package enum Failure: Sendable, Hashable {
    /// A member reports another `config_version`; `found` is nil if it reports none.
    case memberVersion(NodeID, found: UInt64?)
    /// A node that was a member before the change is not one any more.
    case memberLost(NodeID)
    /// A member left the cluster and rejoined during the change.
    case memberRejoined(NodeID)
    /// A link of the file is missing or not connected to a member.
    case linkDown(LinkNumber, to: NodeID)
    /// The cluster has lost its quorum.
    case notQuorate
    /// The quorum device does not vote for the local node.
    case deviceSilent(ClusterState.DeviceVote)
    /// A key of the daemon's map differs from the file.
    case keyDiffers(CmapKey)
    /// corosync or corosync-qdevice will read the file's value of a key only when it starts again.
    case keyWaits(CmapKey)
    /// The daemon's map has a key that the file does not have.
    case keyNotInFile(CmapKey)
    /// The pings of a link use timers that differ from the file.
    case pingsDiffer(LinkNumber)
    /// The daemon accepted the file but could not apply all of it; the text is the daemon's
    /// message.
    case notApplied(String)
  }

  /// The `config_version` that every member must report.
  package let version: UInt64

  /// The differences, in the order of the cases; empty if the cluster runs the configuration.
  package let failures: [Failure]

  /// True if there are no differences.
  package var isComplete: Bool { failures.isEmpty }

  /// Returns the members, other than the local node, that report another `config_version` or none.
  func outdated(besides local: NodeID) -> [NodeID] {
    failures.compactMap { failure in
      if case .memberVersion(let id, _) = failure, id != local { id } else { nil }
    }
  }

  /// Returns the differences between the cluster, as a node sees it, and a configuration.
  ///
  /// `before` is the state before a change; nil to check only the present state.
  static func failures(
    of configuration: Configuration, version: UInt64, in state: ClusterState,
    before: ClusterState?
  ) -> [Failure] {
    let versions = state.joined.filter { $0.configVersion != version }.map {
      Failure.memberVersion($0.id, found: $0.configVersion)
    }
    // A cluster without a quorum provider counts as quorate, and so does an unknown earlier state.
    let quorate = state.quorum?.isQuorate ?? true
    let wasQuorate = before?.quorum?.isQuorate ?? true
    var found = versions + lostMembers(configuration, state, before: before)
    found += brokenLinks(configuration, state, before: before)
    if wasQuorate && !quorate { found.append(.notQuorate) }
    let followsChange = before != nil
    if !followsChange { found += silentDevice(configuration, state) }
    return found
  }

  /// Returns a failure if the quorum device does not vote.
  ///
  /// Changes do not check this, because the device votes only after corosync-qdevice has started.
  private static func silentDevice(
    _ configuration: Configuration, _ state: ClusterState
  ) -> [Failure] {
    guard configuration.quorum.device != nil, let vote = state.quorum?.device, vote != .cast
    else { return [] }
    return [.deviceSilent(vote)]
  }

  /// Returns the members that have left or rejoined since `before`, except those that the new
  /// configuration removes.
  private static func lostMembers(
    _ configuration: Configuration, _ state: ClusterState, before: ClusterState?
  ) -> [Failure] {
    guard let before else { return [] }
    let kept = configuration.nodeIDs
    let now = state.members.keyed(by: \.id)
    return before.joined.filter { kept.contains($0.id) }.compactMap { member in
      guard let current = now[member.id], current.isJoined else { return .memberLost(member.id) }
      let hasStayed = member.joinCount == nil || current.joinCount == member.joinCount
      return hasStayed ? nil : .memberRejoined(member.id)
    }
  }

  /// Returns the links of the file that are not connected to a member.
  ///
  /// Links that were already down are left out, so that a forced change of a broken cluster can
  /// succeed.
  private static func brokenLinks(
    _ configuration: Configuration, _ state: ClusterState, before: ClusterState?
  ) -> [Failure] {
    guard configuration.totem.transport == .knet else { return [] }
    var connectedOrExcused = state.connectedLinks
    for link in before?.links ?? [] where !link.isConnected {
      connectedOrExcused[link.peer, default: []].insert(link.number)
    }
    let joined = state.joinedIDs
    var failures: [Failure] = []
    for node in configuration.nodes {
      guard let id = node.id?.value, id != state.localNode, joined.contains(id) else { continue }
      let missing = Set(node.addresses.keys).subtracting(connectedOrExcused[id] ?? [])
      failures += missing.sorted().map { .linkDown($0, to: id) }
    }
    return failures
  }
}

extension Verification.Failure {
  /// Returns the difference as one clause, with the names of the configuration's nodes.
  ///
  /// `version` is the `config_version` that every member must report.
  package func message(in configuration: Configuration, version: UInt64) -> String {
    func name(_ key: some CustomStringConvertible) -> String {
      configuration.secrets.redacted(key.description)
    }
    return switch self {
    case .memberVersion(let id, let found):
      "\(configuration.label(of: id)) runs config_version \(versionText(found)), not \(version)"
    case .memberLost(let id): "\(configuration.label(of: id)) is no longer a member"
    case .memberRejoined(let id): "\(configuration.label(of: id)) left the cluster and rejoined"
    case .linkDown(let link, let id):
      "link \(link) to \(configuration.label(of: id)) is not connected"
    case .notQuorate: "the cluster is no longer quorate"
    case .deviceSilent(.missing):
      "the quorum device is not voting: corosync-qdevice is not running on this node"
    case .deviceSilent:
      "the quorum device is not voting for this node; for details, run \"corosync-edit qdevice "
        + "show\""
    case .keyDiffers(let key):
      "the running value of \"\(name(key))\" differs from the file"
    case .keyWaits(let key): "\"\(name(key))\" takes effect only after a restart"
    case .keyNotInFile(let key):
      "\"\(name(key))\" is set in the running corosync, but not in the file"
    case .pingsDiffer(let link):
      "link \(link) still uses the previous ping timers; run \"corosync-edit reload\""
    case .notApplied(let message):
      "corosync could not apply everything: \"\(configuration.secrets.hidden(in: escaped(message)))\""
    }
  }
}

extension Verification.Failure {
  /// True if a link is not connected or the quorum device does not vote, which no content can
  /// correct.
  var isDeadLink: Bool {
    switch self {
    case .linkDown, .deviceSilent: true
    default: false
    }
  }
}

extension Configuration {
  /// The longest time that a working link takes to connect.
  ///
  /// knet first waits for several answers to its pings, which takes about one token timeout.
  var timeToConnect: Duration { .milliseconds(max(5000, Int(timers.token.rawValue))) }

  /// The value of `config_version`; nil if there is none.
  var configVersion: UInt64? { totem.configVersion?.value }

  /// The `config_version` as text for the journal.
  var versionText: String? { configVersion.map { String($0) } }
}

/// Returns a `config_version` as it is printed.
package func versionText(_ version: UInt64?) -> String { version?.description ?? "none" }
