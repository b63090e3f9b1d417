import CorosyncConf

/// A quorum that rests on votes which were set at run time, and that a reload resets.
package struct ForcedQuorumWarning {
  package let message: String

  /// The removal that makes the quorum last; nil if none would be accepted.
  package let removal: LostNodeRemoval?

  /// Returns nil if the members have no quorum, or keep it when they load their file again.
  init?(running file: Configuration, in state: ClusterState) {
    guard let quorum = state.quorum, quorum.isQuorate else { return nil }
    let settings = QuorumSettings(file)
    if settings.canBeQuorate(state.joinedIDs, withDevice: state.hasDeviceVote) { return nil }
    // With `last_man_standing`, corosync may have lowered the expected votes by itself.
    let cause = file.quorum.lastManStanding?.value == true ? "rests on lowered votes" : "is forced"
    message = "quorum \(cause), and ends with the next reload or restart of corosync"
    let removal = LostNodeRemoval(ofOfflineNodesIn: state, from: file)
    self.removal = removal?.isAccepted == true ? removal : nil
  }
}
