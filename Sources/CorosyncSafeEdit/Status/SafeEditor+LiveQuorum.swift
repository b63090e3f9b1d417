package import CorosyncConf

extension SafeEditor {
  /// Returns the quorum as the daemons run it, even if the file has been edited since they loaded it.
  ///
  /// Returns nil if no running daemon uses the file, and throws if that daemon can't be asked.
  package func liveQuorum() throws(SafeEditError) -> LiveQuorum? {
    guard let state = try clusterState() else { return nil }
    let file = try liveConfiguration()
    // The daemon reports its votes and options even if the running file can't be established.
    let loaded = (try? silentFinder.ownContent())?.file ?? file
    var votes = RunningVotes(of: loaded.withoutSecrets, in: state)
    try rethrowing(votes.addVotes(from: cluster), as: SafeEditError.cluster)
    return votes.live
  }
}
