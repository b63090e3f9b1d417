extension ClusterState {
  /// The number of members that can fail at once, whichever they are, without a loss of quorum.
  ///
  /// A quorum device that votes is assumed to go on doing so. Nil without quorum or without a quorum
  /// provider.
  package func toleratedFailures(with configuration: Configuration) -> Int? {
    guard quorum?.isQuorate == true else { return nil }
    let settings = runningSettings(of: configuration)
    var surveyor = QuorumSurveyor(
      QuorumCluster(settings, seen: self), roles: settings.roles(among: joinedIDs))
    surveyor.isDeviceDead = isDeviceDead
    return surveyor.survivedAtOnce() ?? 0
  }

  /// True if a quorum device, should the cluster have one, is seen to give no votes.
  var isDeviceDead: Bool { quorum?.device == .withheld || quorum?.device == .missing }

  /// The settings of the file, completed with the members that it doesn't list.
  private func runningSettings(of configuration: Configuration) -> QuorumSettings {
    var settings = QuorumSettings(configuration)
    settings.isVoting = true
    if !settings.hasNodeList { settings.members = [] }
    settings.members += joinedIDs.subtracting(settings.ids).map { QuorumMember($0) }
    settings.members.sort { $0.id < $1.id }
    return settings
  }
}
