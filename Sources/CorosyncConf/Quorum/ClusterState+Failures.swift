extension ClusterState {
  /// The number of members that can fail at once, whichever they are, without a loss of quorum.
  ///
  /// A quorum device is assumed to keep its vote. Nil without quorum or without a quorum provider.
  package func toleratedFailures(with configuration: Configuration) -> Int? {
    guard quorum?.isQuorate == true else { return nil }
    let settings = runningSettings(of: configuration)
    var surveyor = QuorumSurveyor(
      QuorumCluster(settings, seen: self), roles: settings.roles(among: joinedIDs))
    return surveyor.survivedAtOnce() ?? 0
  }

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
