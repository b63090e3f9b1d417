extension ClusterState {
  /// The number of members that can fail at once, whichever they are, without a loss of quorum.
  ///
  /// `running` has the settings that the daemons run. A quorum device that votes is assumed to go on
  /// doing so, unless `countsDevice` is false. Nil without quorum or without a quorum provider.
  package func toleratedFailures(with running: QuorumSettings, countsDevice: Bool = true) -> Int? {
    guard quorum?.isQuorate == true else { return nil }
    let settings = addingMembers(to: running)
    var surveyor = QuorumSurveyor(
      QuorumCluster(settings, seen: self, countsDevice: countsDevice),
      roles: settings.roles(among: joinedIDs))
    surveyor.isDeviceDead = isDeviceDead
    return surveyor.survivedAtOnce() ?? 0
  }

  /// True if a quorum device, should the cluster have one, is seen to give no votes.
  var isDeviceDead: Bool { quorum?.device == .withheld || quorum?.device == .missing }

  /// Returns the settings, completed with the members that they don't list.
  private func addingMembers(to running: QuorumSettings) -> QuorumSettings {
    var settings = running
    settings.isVoting = true
    if !settings.hasNodeList { settings.members = [] }
    settings.members += joinedIDs.subtracting(settings.ids).map { QuorumMember($0) }
    settings.members.sort { $0.id < $1.id }
    return settings
  }
}
