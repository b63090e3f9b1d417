import CorosyncConf

/// The keys of `quorum`.
extension KeyRecovery {
  /// The options that are on. One that is off proves nothing: votequorum turns some off by itself.
  var quorumOptions: [Correction] {
    guard let seen = observed.quorum else { return [] }
    let written = QuorumSettings(file)
    let options: [(key: CmapKey, isInUse: Bool, isWritten: Bool)] = [
      ("quorum.two_node", seen.twoNode, written.twoNode),
      ("quorum.last_man_standing", seen.lastManStanding, written.lastManStanding),
      ("quorum.allow_downscale", seen.allowDownscale, written.allowDownscale),
      ("quorum.auto_tie_breaker", seen.tieBreaker != .off, written.tieBreaker != .off),
    ]
    return options.filter { $0.isInUse && !$0.isWritten }.map { Correction($0.key, 1) }
      + tieBreakerNode(for: seen.tieBreaker)
  }

  private func tieBreakerNode(for type: ObservedSettings.Quorum.TieBreaker) -> [Correction] {
    guard file.quorum.autoTieBreakerNode == nil else { return [] }
    let key: CmapKey = "quorum.auto_tie_breaker_node"
    return switch type {
    case .off, .lowest: []
    case .highest: [Correction(key, "highest")]
    case .nodes: [Correction([key: MissingSetting.placeholder], standingFor: .tieBreakerNodes)]
    }
  }

  var waitForAll: [Correction] {
    guard let isInUse = observed.quorum?.waitForAll, isInUse != QuorumSettings(file).isWaitingForAll
    else { return [] }
    return [Correction("quorum.wait_for_all", isInUse ? 1 : 0)]
  }

  /// votequorum knows only the votes of the device; its other keys are those of corosync-qdevice.
  var device: [Correction] {
    guard let votes = observed.quorum?.deviceVotes, votes > 0 else { return [] }
    let written = file.quorum.device
    var values: [CmapKey: String] = [:]
    if written == nil { values["quorum.device.model"] = "net" }
    if written == nil || written?.model.value == "net", written?.net.host == nil {
      values["quorum.device.net.host"] = MissingSetting.placeholder
    }
    // Only `lms` works with more than one vote, and `ffsplit` needs its one vote spelled out.
    let isFFSplit = (written?.net.effectiveAlgorithm ?? "ffsplit") == "ffsplit"
    if isFFSplit, votes > 1 { values["quorum.device.net.algorithm"] = "lms" }
    if QuorumSettings(file).votesOfDevice != votes || isFFSplit && written?.votes == nil {
      values["quorum.device.votes"] = "\(votes)"
    }
    let lacksHost = values["quorum.device.net.host"] != nil && map["quorum.device.net.host"] == nil
    return [Correction(values, standingFor: lacksHost ? .device : nil)]
  }

  /// Fewer votes than the file's prove nothing, because operators lower them to regain quorum.
  var expectedVotes: [Correction] {
    guard let expected = observed.quorum?.expectedVotes,
      expected > QuorumSettings(file).count.expectedVotes
    else { return [] }
    let hasUnknownVotes = file.nodes.contains { node in
      node.votes == nil && node.id.flatMap { observed.nodes[$0.value.rawValue]?.votes } == nil
    }
    var correction = Correction("quorum.expected_votes", expected)
    if observed.usesKnet != true {
      correction.missing = .offlineNode(expected: expected)
    } else if hasUnknownVotes {
      correction.missing = .votes(expected: expected)
    }
    return [correction]
  }
}
