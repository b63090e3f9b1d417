import CorosyncConf

/// The objections that a restart of corosync would meet, as far as a ``Survey`` has their facts.
///
/// They protect watchdogs, lockspaces and resources, so no advice overrides them.
struct AdvisedRestartCheck {
  let survey: Survey

  /// The machine on which the command would run.
  let machine: SurveyedMachine

  private var members: [SurveyedMachine] { survey.partition(of: machine).machines }

  /// Returns the objections to a restart; `overridden` are the checks that the command overrides.
  func objections(to restart: AdvisedStep.Restart, besides overridden: Set<CheckName>)
    -> [Objection]
  {
    guard let file = machine.loaded, let state = machine.clusterState else { return [] }
    if restart == .allAtOnce, state.isSplit(from: file) {
      // A repair takes the place of the job, which reaches only members.
      let plan = RepairPlanner.plan(for: survey, RepairGoal(restartsAll: true, forced: overridden))
      return plan.objections + (plan.question.map { [Objection(message: $0.reason)] } ?? [])
    }
    let objections = objectionsOfWorkloads(to: restart, file, state) + objectionsOfPacemaker
    return objections.uniqued().filter { !overridden.overrides($0) }
  }

  private func objectionsOfWorkloads(
    to restart: AdvisedStep.Restart, _ running: Configuration, _ state: ClusterState
  ) -> [Objection] {
    let file = machine.file ?? running
    let quorum = RollingRestartQuorum(
      from: running, to: file, reloadsFirst: false, restarted: [], seen: state)
    let isRolling = restart == .oneByOne
    let order = quorum.ordered(members.compactMap(\.state.nodeID), id: \.self)
    let costsQuorum = isRolling && !quorum.losers(in: order).isEmpty
    let leavesPeer = isRolling && file.quorum.twoNode?.value == true
    return members.compactMap(\.state.workloads.value).flatMap { workloads in
      workloads.objectionsToStop(costsQuorum: costsQuorum, leavesTwoNodePeer: leavesPeer)
    }
  }

  private var objectionsOfPacemaker: [Objection] {
    guard let status = members.compactMap(\.workloads.pacemaker).first else { return [] }
    // Pacemaker can't settle until the restart has given corosync a quorum provider.
    let hasProvider = machine.state.cluster?.isQuorate != nil
    let ofResources = members.flatMap { member in
      (member.state.dependents.value?.objectionsToStop ?? []).map { $0.on(member.label) }
    }
    return (hasProvider ? status.objections : []) + ofResources
  }
}

extension DependentUnits {
  /// An objection for each resource that systemd would stop with corosync, maintenance mode or not.
  var objectionsToStop: [Objection] {
    resources.map { unit in
      Objection(
        forcedBy: Workloads.CheckID.resourcesDisrupted,
        "Pacemaker's resource systemd:\(escaped(unit.name)) depends on corosync, and would stop with it",
        advice: "first disable the resource, or remove the dependency from its unit")
    }
  }
}

extension ClusterState {
  /// True if nodes of the file are missing, and this node is alone or has no quorum.
  func isSplit(from file: Configuration) -> Bool {
    if file.nodes(awayFrom: self).isEmpty { return false }
    let lacksQuorum = quorum?.isQuorate == false
    return joined.count == 1 || lacksQuorum
  }
}
