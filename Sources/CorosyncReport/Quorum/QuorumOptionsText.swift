package import CorosyncConf

/// The nodes, votes and options of quorum in words.
package struct QuorumOptionsText {
  private let settings: QuorumSettings
  private let names: NodeAndRoleLabels

  package init(_ settings: QuorumSettings) {
    self.settings = settings
    names = NodeAndRoleLabels(settings)
  }

  /// Returns the lines `nodes:`, `votes:` and `device:`; `whole` is the verdict on the whole
  /// cluster.
  func head(_ whole: QuorumVerdict) -> [String] {
    let expected = "\(whole.expectedVotes) expected, \(whole.quorum) needed"
    var lines = nodes + ["votes:   \(expected)"]
    if settings.device != nil { lines.append(device) }
    return lines
  }

  /// The number of nodes and their votes, in several lines if needed.
  private var nodes: [String] {
    let lines = "\(settings.members.count), \(votesOfNodes)".wrapped(68)
    return lines.enumerated().map { index, line in
      index == 0 ? "nodes:   \(line)" : "       \(line)"
    }
  }

  /// The line about the device.
  package var device: String { "device:  \(settings.device.map { text($0) } ?? "none")" }

  private var votesOfNodes: String {
    let votes = Set(settings.members.map(\.votes))
    if votes.count == 1, let each = votes.first {
      return "\(counted(each, "vote")) each"
    }
    return settings.members.map { "\(escaped($0.label)) \($0.votes)" }.joined(separator: ", ")
      + " votes"
  }

  private func text(_ device: QuorumDeviceSettings) -> String {
    let votes = settings.votesOfDevice.map { counted($0, "vote") } ?? "no votes"
    guard let algorithm = device.algorithm else { return "\(votes), not cast by any known device" }
    let breaker =
      switch device.tieBreaker {
      case .lowest: "lowest nodeid"
      case .highest: "highest nodeid"
      case .node(let id): names.name(id)
      }
    return "\(votes), \(algorithm.rawValue), tie breaker \(breaker)"
  }

  /// The meaning of each option that is in effect, a paragraph each.
  var explanations: [String] {
    guard settings.isVoting else { return [] }
    var texts: [String] = []
    if settings.isTwoNodeInEffect {
      texts.append(
        "two_node: one vote is enough while at most two nodes are online. If they lose contact, "
          + "both stay quorate, and fencing has to stop one of them.")
    }
    if settings.isWaitingForAll {
      let isSetInFile = settings.waitForAll != nil
      let cause = isSetInFile ? "" : " (enabled by two_node)"
      texts.append(
        "wait_for_all\(cause): a node that starts or has lost quorum becomes quorate only together "
          + "with all others, or when it joins a quorate partition.")
    }
    texts += tieBreaker
    if settings.isLastManStandingInEffect {
      texts.append(
        "last_man_standing: \(settings.lastManStandingWindow.rawValue) ms after a failure, "
          + "expected votes are recalculated from the remaining nodes, so that more can fail one "
          + "after another.")
    }
    if settings.allowDownscale || settings.expectedVotesTracking {
      let option = settings.allowDownscale ? "allow_downscale" : "expected_votes_tracking"
      texts.append(
        "\(option): corosync then ignores expected_votes in the file, and never expects fewer "
          + "votes than the nodelist has.")
    }
    return texts + algorithm
  }

  private var tieBreaker: [String] {
    let winner: String
    switch settings.effectiveTieBreaker {
    case .off: return []
    case .lowest: winner = "the half with the lowest nodeid"
    case .highest: winner = "the half with the highest nodeid"
    case .nodes(let ids):
      winner =
        "the half with the first previous member among \(names.list(ids))"
    }
    return ["auto_tie_breaker: if exactly half of the votes are left, \(winner) is quorate."]
  }

  private var algorithm: [String] {
    switch settings.device?.algorithm {
    case nil: []
    case .ffsplit:
      [
        "ffsplit: the device votes for the majority. In an even split it prefers the partition "
          + "with more nodes connected to it, then the one it voted for before, then the one with "
          + "the tie breaker."
      ]
    case .lms:
      [
        "lms: the device votes for the partition with the most nodes connected to it, so a single "
          + "node can stay quorate. The tie breaker decides between equal partitions."
      ]
    case .twoNodeLMS: ["2nodelms: as lms, for two nodes."]
    case .test: ["test: the device votes for every partition, which leads to split brain."]
    }
  }
}
