import CorosyncConf
import CorosyncReport
import CorosyncRuntime

/// The check of a new number of expected votes against the running cluster.
package struct ExpectedVotesPreflight {
  /// The names with which `--force` overrides the objections about absent nodes.
  package static let otherPartition = "other-partition"
  package static let workloadsElsewhere = "workloads-elsewhere"

  package let objections: [Objection]

  /// The steps that have to come first, one line each; empty if none help.
  package let advice: [String]

  /// The number of needed votes afterwards, as votequorum stores it in 8 bits.
  let shownQuorum: UInt32

  package let plan: ShownPlan

  /// The consequences that the change has even if there are no objections, one clause each.
  package var risks: [String] {
    plan.changes + plan.effects.map(\.text) + plan.warnings.map(\.message) + plan.notes
  }

  /// `manager` names the program that starts the workloads of absent nodes; nil if there is none.
  init(
    _ votes: UInt32, status: QuorumStatus, members: Set<NodeID>, settings: QuorumSettings,
    manager: String?
  ) {
    let names = NodeAndRoleLabels(settings)
    let away = settings.ids.subtracting(members).sorted()
    // With `two_node` one vote is enough; otherwise votequorum needs a majority, and never expects
    // fewer votes than are present.
    let isTwoNode = status.flags.contains(.twoNode) && members.count <= 2
    let needed = isTwoNode ? 1 : QuorumCount.majority(of: max(votes, status.totalVotes))
    shownQuorum = UInt32(UInt8(truncatingIfNeeded: needed))
    let isWaiting = !status.isQuorate && status.flags.contains(.waitForAll)
    let isBlocked = !status.isQuorate && status.rescue.isBlockedByDevice(isWaiting: isWaiting)
    advice = isBlocked ? Self.adviceOnDevice(status.rescue, names.list(members.sorted())) : []
    let refusal = Self.refusal(
      of: votes, needed: needed, status, isWaiting: isWaiting, isBlockedByDevice: isBlocked)
    // With quorum, the resource manager has already acted on the absent nodes.
    let forcible = Self.objections(
      ofAbsentFrom: members, settings, manager: status.isQuorate ? nil : manager)
    if let refusal {
      objections = [Objection(message: refusal)] + forcible
    } else {
      objections = forcible
    }
    plan = Self.plan(votes, needed: needed, away: away.map { names.name($0) }, status)
  }

  /// Returns the reason why a number of expected votes is impossible or useless; nil if it is not.
  ///
  /// `needed` is the quorum that `votes` would give. `isWaiting` is true if `wait_for_all`
  /// withholds quorum, and `isBlockedByDevice` if a quorum device that does not vote makes any
  /// number useless.
  private static func refusal(
    of votes: UInt32, needed: UInt32, _ status: QuorumStatus, isWaiting: Bool,
    isBlockedByDevice: Bool
  ) -> String? {
    let total = status.totalVotes
    if isBlockedByDevice {
      return "corosync always expects the \(counted(status.deviceVotes, "vote")) of the quorum "
        + "device, which is not voting, so no value restores quorum"
    }
    if isWaiting, votes > total {
      return "wait_for_all withholds quorum until all expected votes are present, and the "
        + "running members have \(total)"
    }
    if votes < total {
      return "the running members have \(counted(total, "vote")), and expected votes can't be lower"
    }
    if needed > total {
      let effect = status.isQuorate ? "quorum would be lost" : "that changes nothing"
      return "\(counted(needed, "vote")) would be needed, and the running members have \(total): "
        + effect
    }
    return nil
  }

  /// Returns the objections for the nodes that are not members; `--force` overrides all of them.
  ///
  /// `manager` names the program that starts their workloads once there is quorum.
  static func objections(
    ofAbsentFrom members: Set<NodeID>, _ settings: QuorumSettings, manager: String?
  ) -> [Objection] {
    let names = NodeAndRoleLabels(settings)
    let away = settings.ids.subtracting(members).sorted()
    var objections: [Objection] = []
    if let other = Self.competingPartition(of: members, away: away, settings) {
      objections.append(
        Objection(
          id: Self.otherPartition,
          message: "\(names.list(away)) can be quorate without this partition: they have "
            + "\(counted(other.votes, "vote")) and need \(other.quorum), so this is a split brain "
            + "if they are still running",
          isForcible: true))
    }
    if let manager, !away.isEmpty {
      objections.append(
        Objection(
          id: Self.workloadsElsewhere,
          message:
            "with quorum, \(manager) starts resources here that may still be running on "
            + "\(names.list(away))",
          isForcible: true))
    }
    return objections
  }

  /// Returns the command that gives quorum to the members, for advice about a refused change.
  ///
  /// The `condition` is what makes that command safe, with each `--force` that it has. Nil if an
  /// absent node answers, because it may be in another partition, and if the command alone is not
  /// enough.
  static func advice(for state: ClusterState, _ file: Configuration, _ host: HostReader?)
    -> (condition: String, command: ShellCommand)?
  {
    // The name may lead to a management network, which can outlive the links.
    let absent = file.nodes(awayFrom: state).flatMap { node in
      node.addresses.texts + [node.name?.value].compactMap(\.self)
    }
    if host?.isAnyAnswering(absent) == true { return nil }
    let manager = host?.resourceManager()
    let ids = objections(ofAbsentFrom: state.joinedIDs, QuorumSettings(file), manager: manager)
      .map(\.id)
    var condition = "if no other partition is running"
    if ids.contains(workloadsElsewhere) { condition += ", and the offline nodes run no resources" }
    let uncastVotes = state.hasDeviceVote ? 0 : QuorumSettings(file).votesOfDevice ?? 0
    let way = WayToRegainQuorum(votes: state.quorum?.totalVotes ?? 1, uncastVotes: uncastVotes)
    if way.isBlockedByDevice(isWaiting: state.quorum?.isWaitingForAll ?? false) { return nil }
    return (condition, way.command.forcing(ids))
  }

  private static func adviceOnDevice(_ rescue: WayToRegainQuorum, _ members: String) -> [String] {
    [
      "first remove the device's votes, on \(members): \(WayToRegainQuorum.silencingDevice)",
      "then, on one node: \(rescue.command)",
      "when the others and the device are back, and doctor reports no edited file, on one node: "
        + "corosync-cfgtool -R",
      "and then on every node: systemctl restart corosync-qdevice",
    ]
  }

  /// The verdict for a partition of only the absent nodes; nil if that partition can't be quorate.
  private static func competingPartition(
    of members: Set<NodeID>, away: [NodeID], _ settings: QuorumSettings
  ) -> QuorumVerdict? {
    guard !away.isEmpty, settings.isVoting else { return nil }
    let absent = Set(away)
    let present = settings.ids.intersection(members)
    // The absent nodes may have split off with the quorum device, or have started on their own. In
    // both cases the first verdict is theirs.
    let afterSplit = settings.verdicts(of: [absent, present], device: absent).first
    let afterColdStart = settings.verdicts(of: [absent], after: .coldStart).first
    return [afterSplit, afterColdStart].compactMap(\.self).first { !$0.quorate.isEmpty }
  }

  private static func plan(
    _ votes: UInt32, needed: UInt32, away: [String], _ status: QuorumStatus
  ) -> ShownPlan {
    var plan = ShownPlan()
    plan.heading = "change of the running cluster"
    plan.changes = [
      "expected votes: \(status.highestExpectedVotes) -> \(votes); needed: \(status.quorum) -> \(needed)"
    ]
    if !status.isQuorate && needed <= status.totalVotes {
      let text =
        "this partition becomes quorate, and services that wait for quorum start immediately"
      plan.effects = [ShownPlan.Effect("quorum", text)]
    }
    if !away.isEmpty {
      plan.warn([
        "\(away.joined(separator: ", ")) must be powered off, or both partitions write to the "
          + "same data and corrupt it"
      ])
    }
    plan.notes = [
      "the file does not change; the expected votes rise again as nodes join, and a reload resets them"
    ]
    return plan
  }
}

extension QuorumStatus {
  /// The way to give quorum to the present members.
  var rescue: WayToRegainQuorum {
    WayToRegainQuorum(
      votes: totalVotes, uncastVotes: flags.contains(.deviceCastsVote) ? 0 : deviceVotes)
  }
}
