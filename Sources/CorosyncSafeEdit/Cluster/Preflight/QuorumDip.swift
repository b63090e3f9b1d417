import CorosyncConf

/// The loss of quorum for an instant, in a reload that changes the votes of a member.
///
/// Each member announces its own votes and expected votes. Until a node has heard from all of them,
/// it can compare the lower votes of one file with the higher quorum of the other.
/// Source: votequorum.c `votequorum_refresh_config`.
enum QuorumDip {
  /// Returns a warning if a dip is possible on the way through `contents`, of which the first runs.
  static func warnings(through contents: [Configuration], in state: ClusterState?) -> [String] {
    guard let state, state.quorum?.isQuorate == true else { return [] }
    let settings = contents.map { QuorumSettings($0) }
    let hasDip = zip(settings, settings.dropFirst()).contains { old, new in
      isPossible(from: old, to: new, in: state)
    }
    guard hasDip else { return [] }
    return [
      "the members have no votes to spare, so they may lose quorum for an instant while they "
        + "exchange their new votes; Pacemaker or HA may react to that"
    ]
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
