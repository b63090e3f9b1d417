import CorosyncConf

/// The dangers of a repair's steps for quorum and for workloads.
struct RepairRisks {
  let survey: Survey
  let target: RepairTarget
  let goal: RepairGoal

  private var settings: QuorumSettings { QuorumSettings(target.file) }

  /// Adds the warnings and objections to a plan, and chooses the order in which daemons start.
  func assess(_ plan: inout RepairPlan) {
    assessStops(&plan)
    assessReload(&plan)
    assessNameLookups(&plan)
    assessStarts(&plan)
    assessUntouchedQuorum(&plan)
    assessReturnOfAbsentNodes(&plan)
    assessStartOfPacemaker(&plan)
  }

  private func ids(_ steps: [RepairPlan.MachineSteps]) -> Set<NodeID> {
    Set(steps.compactMap { survey[$0.label]?.node(in: target.file)?.id?.value })
  }

  private func assessStops(_ plan: inout RepairPlan) {
    let stopped = plan.machines.filter(\.stopsCorosync).compactMap { survey[$0.label] }
    let costsQuorum = costsQuorum(stopping: stopped)
    for machine in stopped {
      let isNode = machine.runsOwnCluster || machine.hasStaleCopy
      let hasResources = !machine.activeResources.isEmpty
      guard isNode || hasResources else { continue }
      let restarts = plan[machine.label]?.daemon == .restart
      plan.objections += objections(toStopping: machine, restarts: restarts, costsQuorum)
        .map { $0.on(machine.label) }
    }
    let stopsOtherPartition = stopped.contains { $0.hasQuorumToLose && !target.hasMember($0) }
    let isRequested = goal.startsCold || goal.keepsOnlyPartition(of: target)
    let stopsOtherPartitionUnasked = stopsOtherPartition && !isRequested
    if costsQuorum || stopsOtherPartitionUnasked {
      plan.objections.append(
        Objection(
          forcedBy: Preflight.Check.quorum,
          "a partition loses quorum while its members restart to load this configuration",
          advice: "choose a time at which it may be down for a moment"))
    }
    let quorate = stopped.filter { $0.hasQuorumToLose || target.hasMember($0) }
    guard !quorate.isEmpty else { return }
    plan.interruptsQuorum = true
    plan.warnings += warnings(ofStopping: quorate, in: plan)
    if plan.machines.contains(where: \.savesDatabase) {
      // A command that supplies its own file has no `--from`.
      let choice = goal.file == nil ? "--from" : "the choice of a partition"
      plan.warnings.append(
        "\(choice) does not apply to /etc/pve: pmxcfs keeps the database with more writes, and the "
          + "changes of the other partition remain only in the backup of config.db")
    }
  }

  /// Returns the warnings that name every node which loses quorum when these machines stop.
  private func warnings(ofStopping quorate: [SurveyedMachine], in plan: RepairPlan) -> [String] {
    let stayingStopped = quorate.map(\.label).filter { plan[$0]?.daemon == .stop }
    let partitions = quorate.uniqued(on: \.memberIDs).map(survey.partition(of:))
    let leftBehind = partitions.filter { losesQuorum($0, without: quorate) }
      .flatMap { $0.machines.map(\.label) + $0.unreachedMembers }
    let losers = (quorate.map(\.label) + leftBehind).uniqued()
      .filter { !stayingStopped.contains($0) }

    var warnings = stayingStopped.map { label in
      let faults = survey.faultsOfNetwork(keepingOut: [label], with: target.file)
      let isFiltered = faults.contains { $0.cause.kind == .portFiltered }
      let cure = isFiltered ? "the port is open" : "it can reach the other nodes"
      return "\(escaped(label)) will lose quorum, and stays stopped until \(cure)"
    }
    if !losers.isEmpty {
      let restarts = quorate.count > stayingStopped.count
      let names = list(losers.map { escaped($0) })
      warnings.append("\(names) will lose quorum\(restarts ? " while corosync restarts" : "")")
    }
    return warnings
  }

  /// True if the rest of the working partition has no quorum without these machines.
  private func costsQuorum(stopping stopped: [SurveyedMachine]) -> Bool {
    guard let working = target.working, stopped.contains(where: working.contains) else {
      return false
    }
    return losesQuorum(working, without: stopped)
  }

  private func losesQuorum(_ partition: Partition, without stopped: [SurveyedMachine]) -> Bool {
    let leaving = stopped.filter(partition.contains).compactMap(\.state.nodeID)
    let rest = partition.ids.subtracting(leaving)
    return partition.machines.contains { member in
      let votes = QuorumSettings(member.running?.configuration ?? target.file)
      return !votes.canBeQuorate(rest, withDevice: member.state.quorum?.device == .cast)
    }
  }

  private func objections(toStopping machine: SurveyedMachine, restarts: Bool, _ costsQuorum: Bool)
    -> [Objection]
  {
    let workloads = machine.workloads
    // Without quorum, a watchdog or DLM has nothing left to lose. Resources may still be running.
    var objections =
      machine.hasQuorumToLose
      ? workloads.objectionsToStop(costsQuorum: costsQuorum) : workloads.readObjections
    let resources = machine.activeResources.sorted().map { escaped($0) }
    guard !resources.isEmpty else { return objections }
    objections.append(
      Objection(
        forcedBy: Workloads.CheckID.resourcesDisrupted,
        "corosync has to \(restarts ? "restart" : "stop"), which stops Pacemaker and "
          + list(resources),
        advice: "move or stop the resources first"))
    return objections
  }

  /// Objects to a reload that a member would refuse, or that reaches members outside of the repair.
  ///
  /// Those members would load whatever file and key they have.
  private func assessReload(_ plan: inout RepairPlan) {
    guard let working = target.working, plan.machines.contains(where: { $0.daemon == .reload })
    else { return }
    for member in working.machines {
      guard let name = member.locations(in: target.file).first(where: \.isOutdated) else {
        continue
      }
      plan.objections.append(
        Objection(outdated: name, so: "it would refuse the reload").on(member.label))
    }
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

  /// Members that stay in the cluster must not be blocked for long by a reload.
  private func assessNameLookups(_ plan: inout RepairPlan) {
    // pmxcfs reloads when its file changes.
    let reloads =
      plan.machines.contains { $0.daemon == .reload } || !plan.mayReloadKey.isEmpty
      || plan.sharedFile != nil
    guard reloads, let working = target.working, !goal.alreadyChecked.contains(.nameLookups) else {
      return
    }
    let staying = working.machines.filter { plan[$0.label]?.daemon != .restart }
    let members = staying.compactMap(\.memberLookups)
    let running = staying.first?.running?.configuration ?? target.file
    let pauses = members.compactMap { ReloadPause(of: $0, loading: [target.file], over: running) }
    if pauses.isEmpty { return }
    let locations = survey.locations(in: target.file, runBy: working)
    let hosts = HostsFileAdvice(for: locations, among: members)
    plan.objections += pauses.map { $0.objection(hosts) }
  }

  /// A daemon that starts may fail to reach the others, and form a second quorate partition.
  private func assessStarts(_ plan: inout RepairPlan) {
    let starting = ids(plan.machines.filter(\.startsCorosync))
    guard !starting.isEmpty else { return }
    let stayingMembers = target.working?.ids.subtracting(starting) ?? []
    let risksSplitBrain: Bool
    if stayingMembers.isEmpty {
      warnOfFencing(&plan)
      risksSplitBrain = coldStartRisksSplitBrain
    } else {
      let bystanders = bystanders(besides: stayingMembers.union(starting))
      // Daemons that start together could have quorum with the bystanders, and without the members.
      plan.startsOneByOne = becomeQuorate(bystanders.union(starting))
      warnOfLoweredVotes(with: stayingMembers.union(starting), &plan)
      risksSplitBrain = starting.contains { becomeQuorate(bystanders.union([$0])) }
    }
    guard risksSplitBrain else { return }
    plan.objections.append(
      Objection(
        forcedBy: Preflight.Check.members,
        "a node that starts and does not reach all others would form a second quorate partition",
        advice: "first make sure that the cluster network works, or that the other nodes are down"))
  }

  /// True if these nodes have quorum when they start without the others, and without the device.
  private func becomeQuorate(_ ids: Set<NodeID>) -> Bool {
    settings.canBeQuorate(ids, withDevice: false, after: .coldStart)
  }

  /// Warns if a Pacemaker keeps running through a cold start.
  private func warnOfFencing(_ plan: inout RepairPlan) {
    let running = survey.machines.filter { $0.runsOwnCluster && !plan.stopsCorosync(on: $0.label) }
    if running.contains(where: { $0.state[.pacemaker].isRunning }) {
      plan.warnings.append("once there is quorum, Pacemaker will fence nodes that have not joined")
    }
  }

  /// The repair does not start a Pacemaker that would be the first one, and fence absent nodes.
  private func assessStartOfPacemaker(_ plan: inout RepairPlan) {
    let starting = plan.machines.filter { $0.startedServices.contains(.pacemaker) }.map(\.label)
    let staying = plan.expectedMembers.filter { plan[$0]?.daemon != .restart }
    let keepsRunning = staying.contains { survey[$0]?.state[.pacemaker].isRunning == true }
    let absent = target.file.nodes.filter { node in
      let staysMember = node.id.map { target.working?.ids.contains($0.value) ?? false } ?? false
      return !staysMember && !plan.expectedMembers.contains(node.label)
    }
    guard !starting.isEmpty, !keepsRunning, !absent.isEmpty else { return }
    plan.heldPacemakers = Set(starting)
    plan.warnings.append(
      "Pacemaker stays stopped while it would fence \(list(absent.map { escaped($0.label) })); it "
        + "starts only if all nodes join")
  }

  /// True if two partitions could become quorate: the absent and the reached nodes, or two single
  /// ones.
  private var coldStartRisksSplitBrain: Bool {
    let absent = Set(survey.absentNodes(of: target.file).compactMap(\.id?.value))
    let reached = settings.ids.subtracting(absent)
    if settings.canBeQuorate(absent, withDevice: false), becomeQuorate(reached) { return true }
    let quorateAlone = reached.filter { becomeQuorate([$0]) }
    return quorateAlone.count > 1
  }

  /// Returns the nodes that may be running the cluster, besides those that the repair brings
  /// together.
  private func bystanders(besides futureMembers: Set<NodeID>) -> Set<NodeID> {
    let stopped = survey.machines.filter { !$0.runsOwnCluster }
      .compactMap { $0.node(in: target.file)?.id?.value }
    return settings.ids.subtracting(futureMembers).subtracting(stopped)
  }

  /// Warns if the members will have quorum only because somebody has lowered the expected votes.
  ///
  /// A joining node takes the lowered value over.
  private func warnOfLoweredVotes(with futureMembers: Set<NodeID>, _ plan: inout RepairPlan) {
    if settings.canBeQuorate(futureMembers, withDevice: true) { return }
    plan.warnings.append(
      "quorum still rests on lowered expected votes; the absent nodes could form a second "
        + "quorate partition")
  }

  /// A node that is only unplugged may still run a nodelist that the repair replaces on the others.
  private func assessReturnOfAbsentNodes(_ plan: inout RepairPlan) {
    let absent = survey.absentNodes(of: target.file).filter { !survey.isMember($0) }
    let replacesNodelist = survey.machines.contains { machine in
      guard machine.kinship == .own, plan[machine.label] != nil else { return false }
      return machine.configurations.contains(where: hasOtherNodelist)
    }
    // A move prints its own warning about the nodes that it leaves out.
    guard !absent.isEmpty, replacesNodelist, goal.move == nil else { return }
    plan.warnings.append(
      "\(list(absent.map { escaped($0.label) })) may still run another nodelist; if so, "
        + AbsentNodes.precaution)
  }

  /// True if a file of this cluster lacks nodes of the target's file, or has other addresses.
  private func hasOtherNodelist(_ file: Configuration) -> Bool {
    // Either file may have been cut down to a single node.
    let isOurs = file.isOfSameCluster(as: target.file) || target.file.isOfSameCluster(as: file)
    guard file.isUsable, isOurs else { return false }
    let lacksNodes = !file.nodeIDs.isSuperset(of: target.file.nodeIDs)
    return lacksNodes || !file.links(movedIn: target.file).isEmpty
  }

  /// Machines that the repair does not touch may have quorum, although no repairable one has.
  private func assessUntouchedQuorum(_ plan: inout RepairPlan) {
    guard target.working == nil, plan.machines.contains(where: \.startsCorosync) else { return }
    let hasConfigVersion = target.file.version > 0
    if hasConfigVersion { objectToEndingLoneNodes(&plan) }
    objectToClustersOfSameName(&plan)
  }

  /// A daemon that has been alone since its start exits when it meets a higher `config_version`.
  private func objectToEndingLoneNodes(_ plan: inout RepairPlan) {
    for node in survey.absentNodes(of: target.file) {
      guard let id = node.id?.value else { continue }
      let mayRunAlone = !survey.isSilent(node) && !survey.isMember(node)
      guard mayRunAlone, settings.canBeQuorate([id], withDevice: true, after: .coldStart) else {
        continue
      }
      let objection = Objection(
        forcedBy: Preflight.Check.quorum,
        "it can't be checked and may have quorum alone; if it runs an older config_version, its "
          + "corosync exits when another node starts",
        advice: "make ssh work there, or give the address with --ssh NODE=HOST")
      plan.objections.append(objection.on(node.label))
    }
  }

  /// Objects to starting nodes while one of them has quorum in another cluster of the same name.
  ///
  /// That happens if somebody has deleted all other nodes from its file, to regain quorum.
  private func objectToClustersOfSameName(_ plan: inout RepairPlan) {
    for machine in survey.machines where [.foreign, .clone].contains(machine.kinship) {
      guard let cluster = machine.state.cluster, cluster.isQuorate == true else { continue }
      let hasSameClusterName = cluster.name == target.file.totem.clusterName?.value
      guard hasSameClusterName, machine.node(in: target.file) != nil else { continue }
      let objection = Objection(
        forcedBy: Preflight.Check.members,
        "it has quorum in a cluster of the same name, so starting the others risks a split brain",
        advice: "leave the other nodes stopped, and add them to its cluster with \"node add\"")
      plan.objections.append(objection.on(machine.label))
    }
  }
}
