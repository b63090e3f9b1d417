import CorosyncConf

/// The dangers of a repair's steps for quorum and for workloads.
struct RepairRisks {
  let survey: Survey
  let target: RepairTarget

  private var settings: QuorumSettings { QuorumSettings(target.file) }

  /// Adds the warnings and objections to a plan, and chooses the order in which daemons start.
  func assess(_ plan: inout RepairPlan) {
    assessStops(&plan)
    assessReload(&plan)
    assessStarts(&plan)
    assessUntouchedQuorum(&plan)
  }

  private func ids(_ steps: [RepairPlan.MachineSteps]) -> Set<NodeID> {
    Set(steps.compactMap { survey[$0.label]?.node(in: target.file)?.id?.value })
  }

  private func assessStops(_ plan: inout RepairPlan) {
    let stopped = plan.machines.filter { $0.daemon == .restart }
      .compactMap { survey[$0.label] }
      .filter { $0.isQuorate || target.hasMember($0) }
    guard !stopped.isEmpty else { return }
    plan.interruptsQuorum = true
    plan.warnings.append(
      "\(list(stopped.map { escaped($0.label) })) will lose quorum while corosync restarts")
    for machine in stopped {
      let workloads =
        machine.state.workloads.value
        ?? Workloads(readFailures: machine.state.workloads.failure.map { [$0.message] })
      var objections = workloads.objectionsToStop(costsQuorum: false)
      // Only in a split brain has the user already given up the resources of a partition.
      if target.working?.contains(machine) != false, machine.state[.pacemaker].isRunning {
        objections.append(
          Objection(
            forcedBy: Workloads.CheckID.resourcesDisrupted,
            "corosync has to restart on this member, which stops Pacemaker and its resources",
            advice: "move the resources away first"))
      }
      plan.objections += objections.map { $0.on(machine.label) }
    }
    if plan.machines.contains(where: \.savesDatabase) {
      plan.warnings.append(
        "--from does not apply to /etc/pve: pmxcfs keeps the database with more writes, and the "
          + "changes of the other partition remain only in the backup of config.db")
    }
  }

  /// A member that the repair does not touch would load whatever file and key it has.
  private func assessReload(_ plan: inout RepairPlan) {
    guard let working = target.working, plan.machines.contains(where: { $0.daemon == .reload })
    else { return }
    let untouched = working.machines.map(\.label).filter { !plan.expectedMembers.contains($0) }
    let names = (working.unreachedMembers + untouched).map { escaped($0) }
    guard !names.isEmpty else { return }
    let checked = ids(plan.machines.filter { $0.daemon == .reload })
    if !settings.canBeQuorate(checked, withDevice: false) {
      plan.interruptsQuorum = true
      plan.warnings.append("quorum is lost if the reload gives \(list(names)) another file or key")
    }
    plan.objections.append(
      Objection(
        forcedBy: Preflight.Check.members,
        "the members have to reload, and the files of \(list(names)) can't be checked or repaired",
        advice: "make ssh work there, or give the address with --ssh NODE=HOST"))
  }

  /// A daemon that starts may fail to reach the others, and form a second quorate partition.
  private func assessStarts(_ plan: inout RepairPlan) {
    let starting = ids(plan.machines.filter(\.startsCorosync))
    guard !starting.isEmpty else { return }
    let settings = settings
    func becomeQuorate(_ ids: Set<NodeID>) -> Bool {
      settings.canBeQuorate(ids, withDevice: false, after: .coldStart)
    }
    let kept = target.working?.ids.subtracting(starting) ?? []
    let absent = Set(survey.absentNodes(of: target.file).compactMap(\.id?.value))
    let stopped = survey.machines.filter { !$0.runsOwnCluster }
      .compactMap { $0.node(in: target.file)?.id?.value }
    let bystanders = settings.ids.subtracting(kept).subtracting(starting).subtracting(stopped)
    let keepsPacemaker = survey.machines.contains { machine in
      machine.runsOwnCluster && machine.state[.pacemaker].isRunning
        && plan[machine.label]?.daemon != .restart
    }
    if kept.isEmpty, keepsPacemaker {
      plan.warnings.append("once there is quorum, Pacemaker will fence nodes that have not joined")
    }
    let isRisky: Bool
    if kept.isEmpty {
      let mayHaveQuorum = settings.canBeQuorate(absent, withDevice: false)
      let reached = settings.ids.subtracting(absent)
      isRisky =
        mayHaveQuorum && becomeQuorate(reached)
        || reached.count > 1 && reached.count { becomeQuorate([$0]) } > 1
    } else {
      plan.startsOneByOne = becomeQuorate(bystanders.union(starting))
      isRisky = starting.contains { becomeQuorate(bystanders.union([$0])) }
      // A joining node brings back the expected votes that were lowered by hand.
      if !settings.canBeQuorate(kept, withDevice: true), !plan.interruptsQuorum {
        plan.interruptsQuorum = true
        plan.warnings.append("quorum is lost until enough nodes have joined")
      }
    }
    guard isRisky else { return }
    plan.objections.append(
      Objection(
        forcedBy: Preflight.Check.members,
        "a node that starts and does not reach all others would form a second quorate partition",
        advice: "first make sure that the cluster network works, or that the other nodes are down"))
  }

  /// Machines that the repair does not touch may have quorum, although no repairable one has.
  private func assessUntouchedQuorum(_ plan: inout RepairPlan) {
    guard target.working == nil, plan.machines.contains(where: \.startsCorosync) else { return }
    let absent = survey.absentNodes(of: target.file)
    if settings.canBeQuorate(Set(absent.compactMap(\.id?.value)), withDevice: true) {
      plan.interruptsQuorum = true
      plan.warnings.append(
        "if corosync runs an older config_version on \(list(absent.map { escaped($0.label) })), "
          + "it may exit there")
    }
    // To regain quorum, people delete all other nodes from the file of the last one.
    for machine in survey.machines where machine.kinship == .foreign {
      guard let cluster = machine.state.cluster, cluster.isQuorate == true,
        cluster.name == target.file.totem.clusterName?.value, machine.node(in: target.file) != nil
      else { continue }
      let objection = Objection(
        forcedBy: Preflight.Check.members,
        "it has quorum in a cluster of the same name, so starting the others risks a split brain",
        advice: "stop corosync there, or leave the other nodes stopped")
      plan.objections.append(objection.on(machine.label))
    }
  }
}
