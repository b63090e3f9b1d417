package import CorosyncConf

extension Configuration {
  /// The findings of the rules about quorum and its device, one clause each.
  package var quorumWarnings: [String] {
    RuleSet.quorumOnly.check(self).map {
      ($0.severity == .error ? "corosync does not start: " : "") + $0.message
    }
  }
}

extension QuorumSettings {
  /// The quorum device as JSON; nil if there is none.
  package var deviceJSON: JSONObject? {
    device.map { device in
      [
        // Left out if the file gives no votes and they can't be computed.
        "votes": votesOfDevice,
        // Left out if no corosync-qdevice casts the votes, because nothing else has a tie breaker.
        "algorithm": device.algorithm?.rawValue,
        "tieBreaker": device.algorithm.map { _ in device.tieBreaker.description },
      ]
    }
  }

  /// The options that are on, without those that corosync switches off by itself.
  package var optionsInEffect: [String] {
    guard isVoting else { return [] }
    var options: [String] = []
    if isTwoNodeInEffect { options.append("two_node") }
    if isWaitingForAll { options.append("wait_for_all") }
    switch effectiveTieBreaker {
    case .off: break
    case .lowest: options.append("auto_tie_breaker lowest")
    case .highest: options.append("auto_tie_breaker highest")
    case .nodes(let ids):
      options.append("auto_tie_breaker \(ids.map(\.description).joined(separator: " "))")
    }
    if isLastManStandingInEffect {
      options.append("last_man_standing \(lastManStandingWindow.rawValue) ms")
    }
    if allowDownscale { options.append("allow_downscale") }
    if expectedVotesTracking || allowDownscale { options.append("expected_votes_tracking") }
    return options
  }
}
