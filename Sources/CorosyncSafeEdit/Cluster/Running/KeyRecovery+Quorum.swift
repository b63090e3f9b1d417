import CorosyncConf

/// The keys of `quorum`.
extension KeyRecovery {
  /// The options that are on.
  ///
  /// One that is off proves nothing: votequorum turns some off by itself.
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

  /// The keys of corosync-qdevice that don't have their defaults.
  var device: [Correction] {
    guard observed.hasQuorumDevice else { return [] }
    if observed.device.isEmpty { return unknownDevice }
    return observed.device.compactMap { name, value in
      let key: CmapKey = "quorum.device.\(name)"
      let usual = Catalogue.key(for: key)?.defaultValue(in: file.document.release)
      // All tools write the algorithm of a device, even the default one.
      let isCustomary = name == "net.algorithm" && file.quorum.device == nil
      guard file.projection[key] == nil, isCustomary || usual != .literal(value) else { return nil }
      // The commands of the heuristics are not reported.
      let commands = file.quorum.device?.heuristics.commands ?? [:]
      let lacksCommands = name == "heuristics.mode" && commands.isEmpty
      return Correction([key: value], standingFor: lacksCommands ? .device : nil)
    }
  }

  private var unknownDevice: [Correction] {
    let written = file.quorum.device
    let model = written?.model.value ?? "net"
    guard model == "net", written?.net.host == nil else { return [] }
    let standIns: [CmapKey: String] = [
      "quorum.device.model": "net", "quorum.device.net.host": MissingSetting.placeholder,
    ]
    return [Correction(standIns, standingFor: .device)]
  }

  var deviceVotes: [Correction] {
    guard let votes = observed.quorum?.deviceVotes, votes > 0, let device = file.quorum.device
    else {
      return []
    }
    // corosync-qdevice demands that the one vote of `ffsplit` is written.
    let isImplied = device.votes != nil || device.net.effectiveAlgorithm != "ffsplit"
    if isImplied, QuorumSettings(file).votesOfDevice == votes { return [] }
    return [Correction("quorum.device.votes", votes)]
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
