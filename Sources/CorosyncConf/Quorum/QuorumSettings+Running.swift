/// The settings that daemons run, which can differ from those of their file.
extension QuorumSettings {
  /// Returns the settings with the options that a daemon reports; unchanged if it reports none.
  package func withOptions(of daemon: ClusterState.QuorumState?) -> QuorumSettings {
    var settings = self
    // The order matters: a tie breaker disables `two_node`, which enables `wait_for_all`.
    if let isOn = daemon?.hasTieBreaker, isOn != (effectiveTieBreaker != .off) {
      if !isOn {
        settings.tieBreaker = .off
      } else if tieBreaker == .off {
        settings.tieBreaker = .lowest
      }
    }
    if let isOn = daemon?.hasTwoNode, isOn != settings.isTwoNodeInEffect {
      settings.twoNode = isOn
      if isOn { settings.tieBreaker = .off }
    }
    if let isOn = daemon?.hasWaitForAll, isOn != settings.isWaitingForAll {
      settings.waitForAll = isOn
    }
    return settings
  }

  /// Returns the settings with those options of `other` that corosync reads only at its start.
  func withStartOptions(of other: QuorumSettings) -> QuorumSettings {
    var settings = self
    settings.waitForAll = other.waitForAll
    settings.tieBreaker = other.tieBreaker
    settings.allowDownscale = other.allowDownscale
    settings.expectedVotesTracking = other.expectedVotesTracking
    return settings
  }

  /// Returns the keys whose values a daemon that has loaded these settings is seen not to use.
  ///
  /// Only a restart brings them into effect. For `expected_votes`, all nodes have to stop at once.
  package func keysNotInUse(by daemon: ClusterState.QuorumState) -> [String] {
    // With another `two_node`, the daemon has not loaded these settings.
    guard isVoting, daemon.hasTwoNode ?? isTwoNodeInEffect == isTwoNodeInEffect else { return [] }
    var keys: [String] = []
    if daemon.hasWaitForAll == !isWaitingForAll { keys.append("quorum.wait_for_all") }
    if daemon.hasTieBreaker == (effectiveTieBreaker == .off) {
      keys.append("quorum.auto_tie_breaker")
    }
    if tracksExpectedVotes, daemon.expectedVotes > count.expectedVotes {
      keys.append(Self.expectedVotesKey)
    }
    return keys
  }

  package static let expectedVotesKey = "quorum.expected_votes"

  /// Returns the names of the settings that would change if the daemons reloaded `file`.
  package func changesAtReload(of file: QuorumSettings) -> [String] {
    let loaded = file.withStartOptions(of: self)
    let common = ids.intersection(loaded.ids)
    func votes(in settings: QuorumSettings) -> [UInt32] {
      settings.members.filter { common.contains($0.id) }.map(\.votes)
    }
    var names: [String] = []
    if isTwoNodeInEffect != loaded.isTwoNodeInEffect { names.append("two_node") }
    if expectedVotes != loaded.expectedVotes { names.append("expected_votes") }
    if hasNodeList, votes(in: self) != votes(in: loaded) { names.append("quorum_votes") }
    if hasNodeList, ids != loaded.ids { names.append("the nodelist") }
    if device?.votes != loaded.device?.votes || (device == nil) != (loaded.device == nil) {
      names.append("the quorum device")
    }
    return names
  }
}
