import CorosyncConf

/// The loss of quorum for an instant, in a reload that changes the votes of a member or the device.
///
/// Each member announces its own votes and expected votes. Until a node has heard from all of them,
/// it can compare the lower votes of one file with the higher quorum of the other. The device's new
/// votes count at once, and so always meet the old quorum.
/// Source: votequorum.c `votequorum_refresh_config`.
enum QuorumDip {
  /// Returns a warning if a dip is possible on the way through `contents`, of which the first runs.
  static func warnings(through contents: [Configuration], in state: ClusterState?) -> [String] {
    guard let state, let seen = state.quorum, seen.isQuorate else { return [] }
    let settings = contents.map { QuorumSettings($0) }
    var needed = seen.quorum
    for (old, new) in zip(settings, settings.dropFirst()) {
      if isPossible(from: old, to: new, in: state) {
        return [warning("while they exchange their new votes")]
      }
      let votes = Int(new.votes(of: state.joinedIDs)) + deviceVotes(new)
      if state.hasDeviceVote, deviceVotes(new) < deviceVotes(old), votes < needed {
        return [warning("when the votes of the quorum device fall")]
      }
      needed = new.count.quorum
    }
    return []
  }

  private static func warning(_ moment: String) -> String {
    "the members have no votes to spare, so they may lose quorum for an instant \(moment); "
      + "Pacemaker or HA may react to that"
  }

  private static func isPossible(
    from old: QuorumSettings, to new: QuorumSettings, in state: ClusterState
  ) -> Bool {
    let joined = state.joinedIDs
    let before = Dictionary(keepingFirst: old.members.map { ($0.id, $0.votes) })
    let members = new.members.filter { joined.contains($0.id) }
    guard members.count > 1, members.contains(where: { $0.votes != before[$0.id] }) else {
      return false
    }
    var fewestVotes = members.map { Int(min($0.votes, before[$0.id] ?? 0)) }.reduce(0, +)
    if state.quorum?.device == .cast { fewestVotes += min(deviceVotes(old), deviceVotes(new)) }
    return fewestVotes < max(old.count.quorum, new.count.quorum)
  }

  private static func deviceVotes(_ settings: QuorumSettings) -> Int {
    Int(settings.count.votes) - Int(settings.votes(of: settings.ids))
  }
}
