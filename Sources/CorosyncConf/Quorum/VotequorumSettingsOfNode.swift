/// The rules that the votequorum of a node follows after it has read its configuration.
///
/// Source: the daemon's `votequorum_readconfig`.
struct VotequorumSettingsOfNode: Sendable, Hashable {
  let expected: UInt32
  let deviceVotes: UInt32
  let twoNode: Bool
  let waitsForAll: Bool
  let tieBreaker: AutoTieBreaker
  let allowsDownscale: Bool
  let tracksExpectedVotes: Bool

  /// The places of the nodes in `auto_tie_breaker_node`; nil for an id that no node has.
  let listed: [Int?]

  /// Reads the settings at a start, or at a reload of a `running` node that started among `places`.
  init(_ settings: QuorumSettings, places: [QuorumMember]? = nil, running: Votequorum? = nil) {
    waitsForAll = settings.isWaitingForAll
    allowsDownscale = settings.allowDownscale
    tracksExpectedVotes = settings.tracksExpectedVotes
    twoNode = settings.isTwoNodeInEffect
    tieBreaker = settings.effectiveTieBreaker
    if case .nodes(let ids) = tieBreaker {
      listed = ids.map { id in (places ?? settings.members).firstIndex { $0.id == id } }
    } else {
      listed = []
    }
    if settings.device == nil {
      deviceVotes = 0
    } else {
      // A daemon that can't compute the votes keeps those that it has.
      let kept = settings.canComputeDeviceVotes ? nil : running?.deviceVotes
      deviceVotes = settings.votesOfDevice ?? kept ?? 0
    }
    // With tracking, the highest expected votes so far take the place of `expected_votes`.
    let preset = tracksExpectedVotes ? running?.trackingBarrier : settings.expectedVotes
    if let preset, preset != 0 {
      expected = preset
    } else {
      expected = settings.votesOfNodes &+ settings.deviceVotesAdded
    }
  }
}
