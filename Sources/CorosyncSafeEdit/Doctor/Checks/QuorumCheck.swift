import CorosyncConf
import CorosyncReport

/// The check of the votes that the machine sees.
enum QuorumCheck: MachineCheck {
  static let subject = "quorum"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard machine.diagnostics != nil, machine.state.cluster != nil else { return .skipped }
    guard let quorum = machine.state.quorum else { return .found([missingProvider(machine)]) }
    guard quorum.isQuorate else { return .found([lackOfQuorum(quorum, on: machine)]) }
    let cause = staleMembership(machine) ?? forcedQuorum(machine) ?? secondQuorum(machine)
    return cause.map { .found([$0]) } ?? .sound
  }

  /// Returns the cause if both halves of a split would go on, unless a comment accepts that.
  private static func secondQuorum(_ machine: MachineCheckInput) -> Cause? {
    guard machine.isUpToDate, let file = machine.configuration, let key = file.quorum.twoNode,
      let objection = machine.state.unfencedSplit(with: file)?.objection,
      !file.document.suppresses(RuleID(rawValue: objection.id), at: key.range)
    else { return nil }
    return Cause(
      kind: .secondQuorum, message: objection.message,
      advice: "\(objection.advice); or to accept the risk, put this line above two_node: "
        + "# corosync-edit: ignore \(objection.id)")
  }

  private static func forcedQuorum(_ machine: MachineCheckInput) -> Cause? {
    guard machine.isUpToDate, let file = machine.configuration, let state = machine.clusterState,
      let warning = ForcedQuorumWarning(running: file, in: state)
    else { return nil }
    return Cause(
      kind: .quorumForced, message: warning.message,
      advice: "don't reload corosync before the absent machines are back, or removed")
  }

  private static func lackOfQuorum(
    _ quorum: ClusterState.QuorumState, on machine: MachineCheckInput
  ) -> Cause {
    let againstForcing = adviceAgainstForcing(machine)
    let mayForceQuorum = againstForcing == nil
    let unasked = machine.unreachableAbsentNodes
    let addressHint =
      unasked.isEmpty ? "" : "; if they are up, add \(unasked.optionsForOtherAddresses)"
    let proxmoxClause = machine.diagnostics?.proxmox == nil ? "" : ", and /etc/pve is read-only"
    if quorum.isWaitingForAll, quorum.totalVotes >= quorum.quorum {
      return Cause(
        kind: .waitsForAll,
        message: "not quorate until all nodes have joined (wait_for_all)\(proxmoxClause)",
        advice: againstForcing ?? "start the other nodes\(addressHint)",
        lastResort: mayForceQuorum ? .cancelWaitForAll(on: machine.place) : nil)
    }
    let quorateOthers = machine.others.filter { other in
      let hasSameName = other.state.cluster?.name == machine.state.cluster?.name
      return hasSameName && other.reportsQuorum && !other.runsExample
    }
    let votes =
      "\(counted(quorum.totalVotes, "vote")) of \(quorum.expectedVotes), and needs \(quorum.quorum)"
    let isBesideQuorateMember = quorateOthers.contains { other in
      other.state.cluster?.members == machine.state.cluster?.members
    }
    if isBesideQuorateMember, quorum.device != .cast, machine.configuration?.quorum.device != nil {
      return Cause(
        kind: .notQuorate,
        message: "without the vote of the quorum device, it has \(votes)\(proxmoxClause)",
        advice: "restore the vote of the quorum device")
    }
    if !quorateOthers.isEmpty {
      return Cause(
        kind: .notQuorate, message: "\(machine.own) partition has \(votes)\(proxmoxClause)",
        advice:
          "get it to rejoin the quorate partition (\(list(quorateOthers.map { escaped($0.label) })))"
      )
    }
    let advice =
      machine.lacksOnlyDevice
      ? "restore the vote of the quorum device" : "bring the other nodes back online\(addressHint)"
    return Cause(
      kind: .notQuorate, message: "the cluster has \(votes)\(proxmoxClause)",
      advice: againstForcing ?? advice,
      lastResort: mayForceQuorum ? lowering(quorum, on: machine) : nil)
  }

  /// Returns the cure that gives quorum to the members alone.
  private static func lowering(_ quorum: ClusterState.QuorumState, on machine: MachineCheckInput)
    -> Cure
  {
    let settings = machine.configuration.map { QuorumSettings($0) }
    let isCounted = quorum.device == .cast || machine.hasSilencedDevice
    let way = WayToRegainQuorum(
      votes: quorum.totalVotes, uncastVotes: isCounted ? 0 : settings?.votesOfDevice ?? 0)
    let forcing = Cure.ForcedQuorum(
      command: way.command,
      silencesDevice: way.isBlockedByDevice(isWaiting: settings?.isWaitingForAll ?? false),
      lacksOnlyDevice: machine.lacksOnlyDevice, objections: objectionsToLowerVotes(machine))
    return .lowerExpectedVotes(forcing, on: machine.place)
  }

  /// True if a node that is not a member shows signs of life.
  static func seesAbsentNode(_ machine: MachineCheckInput) -> Bool {
    adviceAgainstForcing(machine) != nil
  }

  /// Returns the advice if an absent node shows signs of life, and so may have quorum itself.
  private static func adviceAgainstForcing(_ machine: MachineCheckInput) -> String? {
    if machine.isAnsweredByAbsentNode {
      return "an absent node is reachable, so get it to rejoin instead of forcing quorum"
    }
    let answersARP = machine.pathsToAbsentNodes.contains(where: \.answersARP)
    guard answersARP || machine.unreachableAbsentNodes.contains(where: \.showsLife) else {
      return nil
    }
    return "another node is up and may be quorate, so run doctor there instead of forcing quorum"
  }

  /// Returns the cause if corosync counts the votes of nodes that have dropped it.
  private static func staleMembership(_ machine: MachineCheckInput) -> Cause? {
    let former = machine.target?.working?.members(thatDropped: machine.state) ?? []
    guard !former.isEmpty else { return nil }
    let message =
      "\(machine.own) corosync still counts \(list(former.map { escaped($0.label) })), which "
      + "\(former.count == 1 ? "has" : "have") dropped it, so the quorum that it reports is stale"
    if machine.steps.startsCorosync { return .repairable(.membersDiffer, message) }
    return Cause(kind: .membersDiffer, message: message)
  }

  private static func objectionsToLowerVotes(_ machine: MachineCheckInput) -> [Objection] {
    guard let file = machine.configuration, let cluster = machine.state.cluster else { return [] }
    return ExpectedVotesPreflight.objections(
      ofAbsentFrom: Set(cluster.members.map { NodeID(rawValue: $0) }), QuorumSettings(file),
      manager: machine.diagnostics?.resourceManager)
  }

  private static func missingProvider(_ machine: MachineCheckInput) -> Cause {
    let name = "corosync_votequorum"
    let written = machine.configuration?.quorum.provider?.value
    let problem =
      if written == nil {
        "the file has no quorum provider, or misspells \"quorum\" or \"provider\""
      } else {
        "corosync was started without a quorum provider"
      }
    let cure: Cure =
      if written == name {
        .restart(.ifNeeded, on: machine.place)
      } else {
        .set(key: "quorum.provider", value: name, on: machine.place)
      }
    return Cause(
      kind: .noQuorumProvider,
      message:
        "\(problem), so every partition acts as if it were quorate, and Pacemaker does not start",
      cure: cure)
  }
}

extension MachineCheckInput {
  /// True if the file has a quorum device, and all of its nodes are members.
  fileprivate var lacksOnlyDevice: Bool {
    guard let configuration, configuration.quorum.device != nil, let cluster = state.cluster else {
      return false
    }
    return configuration.nodeIDs.allSatisfy { cluster.members.contains($0.rawValue) }
  }

  fileprivate var pathsToAbsentNodes: [PathSample] {
    guard let members = state.cluster?.members else { return [] }
    return diagnostics?.watch?.paths.filter { !members.contains($0.peer) } ?? []
  }

  fileprivate var unreachableAbsentNodes: [UnreachableNode] {
    guard let members = state.cluster?.members, let configuration else { return [] }
    let absent = configuration.nodeIDs.subtracting(members.map { NodeID(rawValue: $0) })
    let labels = Set(configuration.nodes(in: absent).map(\.label))
    return unreachable.filter { labels.contains($0.label) }
  }

  /// True if the machine of a node that is not a member has answered, or is heard on a link.
  fileprivate var isAnsweredByAbsentNode: Bool {
    guard let members = state.cluster?.members else { return false }
    let hasReportOfAbsentNode = others.contains { other in
      // A machine whose corosync reports no cluster is not a member.
      guard let cluster = other.state.cluster else { return true }
      return !members.contains(cluster.node)
    }
    return hasReportOfAbsentNode || pathsToAbsentNodes.contains { $0.isHeard || $0.isAnswered }
  }
}
