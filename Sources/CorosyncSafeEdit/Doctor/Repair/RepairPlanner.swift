import CorosyncConf
import CorosyncStore

/// What the user wants of a repair besides a whole cluster.
struct RepairGoal {
  /// The label of the machine whose configuration wins; nil to find that out.
  var choice: String?

  /// The file that all nodes should start with; nil to choose one of theirs.
  var file: Configuration?

  /// True to restart corosync on all nodes.
  var restartsAll = false

  /// The names of the objections that the user overrides.
  var forced: Set<String> = []
}

/// Makes the plan for a surveyed cluster; it asks no machine, and does not know where it runs.
struct RepairPlanner {
  private let survey: Survey
  private let goal: RepairGoal
  private let contents: KnownContents
  private var plan = RepairPlan()

  static func plan(for survey: Survey, _ goal: RepairGoal = RepairGoal()) -> RepairPlan {
    var planner = RepairPlanner(survey: survey, goal: goal, contents: KnownContents(survey))
    planner.makePlan()
    planner.plan.causes.sort { $0.cause.kind < $1.cause.kind }
    return planner.plan
  }

  private mutating func makePlan() {
    if let finding = survey.unaskedDaemon ?? survey.workInProgress {
      plan.causes = [finding]
      return
    }
    switch chooseTarget() {
    case .target(let target): planSteps(towards: target)
    case .ambiguous(let candidates, let reason): plan.question = (candidates, reason)
    case .none: plan.causes = survey.causesWithoutFile
    }
    if plan.question == nil {
      plan.staleRecords = survey.machines.filter(hasStaleRecord).map(\.label)
    }
  }

  /// True if the machine has the record of an earlier repair, which no later one will need.
  private func hasStaleRecord(_ machine: SurveyedMachine) -> Bool {
    let startsPacemaker = plan[machine.label]?.startedServices.contains(.pacemaker) == true
    return machine.repairRecord != nil && (startsPacemaker || !machine.isPacemakerHeldBack)
  }

  private func chooseTarget() -> RepairTargetChooser.Answer {
    guard let file = goal.file else {
      return RepairTargetChooser(survey: survey, contents: contents, choice: goal.choice).choose()
    }
    return .target(RepairTarget(file: file, source: goal.choice ?? "", reason: "as requested"))
  }

  private mutating func planSteps(towards chosen: RepairTarget) {
    var target = chosen
    if goal.restartsAll { target.working = nil }
    let key = KeyChoice(for: target, in: survey)
    if let finding = survey.memberThatMustBeAsked(for: target, key) {
      plan.causes = [finding]
      return
    }
    let sorting = RepairableMachines(survey, target: chosen, key: key, forced: goal.forced)
    let machines = sorting.machines
    target.file = raisingVersion(of: target)
    target.isRaised = target.file.version != chosen.file.version
    plan.target = target
    plan.keyHolder = key?.holder
    plan.causes = sorting.causes
    plan.expectedMembers = machines.map(\.label)

    let stepPlanner = MachineStepPlanner(
      target: target, key: key, machines: machines,
      restartsAll: goal.restartsAll || goal.file != nil,
      isSplitBrain: survey.quoratePartitions.count > 1)
    plan.machines = stepPlanner.steps.filter { !$0.isEmpty }
    planSharedFile(target, machines)
    plan.edits = unloadedEdits(besides: chosen.file)
    plan.causes += survey.remainingCauses(after: plan, target, machines)
    if contents.mayLackKeys(chosen) { plan.warnings.append(UnloadedEdit.warningOfLostKeys) }
    RepairRisks(survey: survey, target: target).assess(&plan)
    plan.objections.removeAll { $0.isOverridden(by: goal.forced) }
  }

  /// Returns the file with a `config_version` above all others if another content could displace it.
  ///
  /// pmxcfs overwrites a node's file with any shared file that is not older, and a joining node
  /// exits if a member runs a higher version.
  private func raisingVersion(of target: RepairTarget) -> Configuration {
    let file = target.file
    let own = survey.possibleNodes
    let shared = own.compactMap(\.sharedFile).filter { $0.document.bytes != file.document.bytes }
      .map { max($0.version, ProxmoxVersion(firstIn: $0.document.bytes)?.value ?? 0) }
    let isDisplaced =
      shared.contains { $0 >= file.version } || target.working?.version ?? 0 > file.version
    guard isDisplaced || target.isContested && file.configVersion != nil else { return file }
    let inUse =
      shared + own.filter(\.runsOwnCluster).compactMap(\.state.cluster?.version)
      + contents.ofFiles.map(\.file.version) + [file.version]
    return (try? SetConfigVersion.after(inUse).apply(to: file.document)).map { Configuration($0) }
      ?? file
  }

  private mutating func planSharedFile(_ target: RepairTarget, _ machines: [SurveyedMachine]) {
    var ids = Set(machines.compactMap { $0.node(in: target.file)?.id?.value })
    // A node that starts may find quorum with nodes that ssh does not reach.
    if plan.machines.contains(where: \.startsCorosync) {
      ids.formUnion(survey.absentNodes(of: target.file).compactMap(\.id?.value))
    }
    guard target.working != nil || QuorumSettings(target.file).canBeQuorate(ids, withDevice: true)
    else { return }
    let mounted = machines.filter { $0.sharedFile != nil }
    let members = mounted.filter(target.hasMember)
    let outdated = (members.isEmpty ? mounted : members).first {
      $0.sharedFile?.document.bytes != target.file.document.bytes
    }
    guard let outdated, let bytes = outdated.sharedFile?.document.bytes else { return }
    plan.sharedFile = (outdated.label, bytes)
  }

  /// Returns the replaced contents that are edits of the base, and with which the cluster could work.
  private func unloadedEdits(besides base: Configuration) -> [RepairPlan.UnloadedEdit] {
    let connected = contents.machinesConnected(by: base)
    return contents.ofFiles.compactMap { content in
      let file = content.file
      let isShared = plan.sharedFile?.bytes == content.bytes
      let holder = content.holders.first { plan[$0]?.replacedFile == content.bytes }
      guard let holder = holder ?? (isShared ? plan.sharedFile?.writer : nil), goal.file == nil,
        file.version >= base.version, !file.runsLike(base), !survey.isRunWithQuorum(file),
        !contents.wasRolledBack(file), contents.machinesConnected(by: file) >= connected
      else { return nil }
      return RepairPlan.UnloadedEdit(holder: holder, file: file)
    }
  }
}

extension QuorumSettings {
  /// True if these nodes have quorum without the others.
  func canBeQuorate(_ ids: Set<NodeID>, withDevice: Bool, after history: History = .running) -> Bool
  {
    verdicts(of: [ids], device: withDevice ? nil : [], after: history).contains(where: \.isQuorate)
  }
}
