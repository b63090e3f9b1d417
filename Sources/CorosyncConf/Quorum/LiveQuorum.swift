/// The quorum of a running cluster as one member sees it, without what has failed already.
///
/// Every view of the failures that a running cluster survives starts here.
package struct LiveQuorum: Sendable, Hashable {
  /// The settings that the daemons run, with the offline nodes too.
  package let settings: QuorumSettings
  package let state: ClusterState

  /// True if a quorum device votes for all members.
  package let hasDeviceVote: Bool

  /// `running` has the settings that the daemons run.
  ///
  /// `allHaveDeviceVote` is false if the quorum device is known not to vote for some member.
  package init(_ state: ClusterState, running: QuorumSettings, allHaveDeviceVote: Bool = true) {
    var settings = running
    settings.isVoting = state.quorum != nil
    if !settings.hasNodeList { settings.members = [] }
    settings.members += state.joinedIDs.subtracting(settings.ids).map { QuorumMember($0) }
    settings.members.sort { $0.id < $1.id }
    self.settings = settings
    self.state = state
    let countsDevice = (state.quorum?.totalVotes ?? 0) > settings.votes(of: state.joinedIDs)
    hasDeviceVote = countsDevice && allHaveDeviceVote && !state.isDeviceDead
  }

  /// The nodes that are not members, sorted by id.
  package var offline: [NodeID] { settings.ids.subtracting(state.joinedIDs).sorted() }

  /// True if the cluster has a quorum device, and can't count on its votes.
  package var lacksDeviceVote: Bool { settings.device != nil && !hasDeviceVote }

  /// A simulated cluster in this state; a device that votes goes on deciding by its algorithm.
  package var cluster: QuorumCluster {
    QuorumCluster(settings, continuing: state, hasDeviceVote: hasDeviceVote)
  }

  /// The number of members that can fail at once, whichever they are, without a loss of quorum.
  ///
  /// Nil without quorum or without a quorum provider.
  package var toleratedFailures: Int? {
    guard state.quorum?.isQuorate == true else { return nil }
    var surveyor = surveyor
    return surveyor.survivedAtOnce() ?? 0
  }

  /// The members of which any one can fail without a loss of quorum, sorted by id.
  package var dispensableNodes: [QuorumMember] {
    surveyor.dispensableRoles().flatMap(\.nodes).sorted { $0.id < $1.id }
  }

  var surveyor: QuorumSurveyor {
    var surveyor = QuorumSurveyor(cluster, roles: settings.roles(among: state.joinedIDs))
    surveyor.isDeviceDead = !hasDeviceVote
    return surveyor
  }
}

extension ClusterState {
  /// True if a quorum device, should the cluster have one, is seen to give no votes.
  var isDeviceDead: Bool { quorum?.device == .withheld || quorum?.device == .missing }

  /// True if a quorum device is seen to give its votes.
  package var hasDeviceVote: Bool { quorum?.device == .cast }

  /// True if the other members stay quorate when one fails; `file` is the one that they run.
  package func keepsQuorum(without node: NodeID, running file: Configuration) -> Bool {
    let others = joinedIDs.subtracting([node])
    return QuorumSettings(file)
      .verdicts(of: [others], device: hasDeviceVote ? nil : [], after: .running)
      .contains(where: \.isQuorate)
  }
}
