import CorosyncConf
import CorosyncStore

/// Makes the plan for a surveyed cluster; it asks no machine, and does not know where it runs.
///
/// It is the only judge of which files and keys are right, and of which daemons have to load them.
struct RepairPlanner {
  private let survey: Survey
  private let goal: RepairGoal
  private let contents: KnownContents
  private let running: RunningContents
  private var plan = RepairPlan()

  static func plan(for survey: Survey, _ goal: RepairGoal = RepairGoal()) -> RepairPlan {
    let contents = KnownContents(survey)
    var planner = RepairPlanner(
      survey: survey, goal: goal, contents: contents, running: contents.running())
    planner.makePlan()
    return planner.plan
  }

  private mutating func makePlan() {
    // A corosync that this build of the program can't ask may have quorum.
    if survey.machines.contains(where: \.state.isUnasked) { return }
    plan.awaitedChange = survey.changeInProgress
    if plan.awaitedChange != nil { return }

    switch chooseTarget() {
    case .target(let target): chooseKeyAndPlanSteps(for: target)
    case .ambiguous(let candidates, let reason):
      plan.question = .init(among: candidates, reason: reason, in: survey)
    case .incomplete(let member, let file): plan.incomplete = (member, file)
    case .none: break
    }
    if plan.target == nil {
      for machine in survey.machines {
        plan.exclusions[machine.label] = machine.separation(from: nil)
      }
    }
    if plan.question == nil {
      plan.staleRecords = survey.machines.filter(hasStaleRecord).map(\.label)
    }
    let hasWorkingPartition = plan.target?.working != nil
    let startsProxmoxNode = plan.machines.contains { steps in
      steps.startsCorosync && survey[steps.label]?.sharedFile != nil
    }
    plan.joinsPmxcfs = hasWorkingPartition && startsProxmoxNode
  }

  /// True if the machine has the record of an earlier repair, which no later one will need.
  private func hasStaleRecord(_ machine: SurveyedMachine) -> Bool {
    guard machine.repairRecord != nil else { return false }
    // What an ended repair has recorded about the network is needed until corosync starts again.
    if machine.recalledFault != nil, !machine.hasInterruptedRepair {
      return plan[machine.label]?.daemon == .start
    }
    guard machine.isPacemakerHeldBack else { return true }
    // The record of a held-back Pacemaker is needed until a repair starts that Pacemaker.
    return plan[machine.label]?.startedServices.contains(.pacemaker) == true
  }

  // MARK: The file and the key

  private func chooseTarget() -> RepairTargetChooser.Answer {
    if let file = goal.file {
      let working = survey.quoratePartitions.first { partition in
        partition.machines.contains { $0.label == goal.member }
      }
      return .target(
        RepairTarget(
          file: file, source: goal.choice ?? "", reason: "as requested", working: working))
    }
    var chooser = RepairTargetChooser(survey: survey, contents: contents, running: running)
    let evident = chooser.choose()
    guard let choice = goal.choice else { return evident }
    // If the file is evident and the key is not, `--from` chooses only the key.
    if case .target(let target) = evident, KeyChoice.candidates(for: target, in: survey).count > 1 {
      return evident
    }
    chooser.choice = choice
    return chooser.choose()
  }

  /// Plans the steps, unless a node has to be asked first or the user has to choose the key.
  private mutating func chooseKeyAndPlanSteps(for chosen: RepairTarget) {
    var target = chosen
    plan.builds = ClusterBuilds(
      survey, file: target.file, working: target.working, startsCold: goal.startsCold)
    // The build of the machines that will run decides if the file needs a key.
    if let builds = plan.builds { target.file = builds.file }
    var keys = KeyChoice.candidates(for: target, in: survey)
    if let (member, cause) = survey.memberThatMustBeAsked(for: target, keys.first) {
      plan.obstacles[member] = cause
      return
    }
    if !goal.startsCold, !goal.forced.contains(.members) {
      plan.obstacles = survey.outsidersThatMustBeAsked(for: target)
      guard plan.obstacles.isEmpty else { return }
    }
    keys.prefer { $0.isHeld(by: goal.choice) }
    guard keys.count > 1 else { return planSteps(towards: target, keys.first) }
    // `--from` names one node. If the choice of the file has used it up, any of these keys will do.
    if target.isChosenByUser || isSplitBrain {
      plan.warnings.append(
        "nothing shows which key is current, so one is taken; replace it afterwards: "
          + "\(here: "corosync-edit key renew")")
      return planSteps(towards: target, keys.first)
    }
    let candidates = keys.map(\.holder).sorted().map { holder in
      var candidate = target
      candidate.source = holder
      return candidate
    }
    plan.question = .init(
      subject: .key, candidates: candidates,
      reason: "the nodes have different key files, and nothing shows which one is current")
  }

  private var isSplitBrain: Bool { survey.quoratePartitions.count > 1 }

  // MARK: The steps

  private mutating func planSteps(towards chosen: RepairTarget, _ key: KeyChoice?) {
    let repairable = RepairableMachines(
      survey, target: chosen, key: key, builds: plan.builds, forced: goal.forced)
    // The machines get `target`. Their present files are compared with `chosen`, whose
    // config_version is not raised.
    let target = finalTarget(from: chosen)
    plan.target = target
    plan.keyHolder = key?.holder
    plan.exclusions = repairable.exclusions
    plan.obstacles = repairable.obstacles

    let daemons = DaemonPlanner(
      survey: survey, contents: running, target: target, key: key, goal: goal,
      machines: repairable.machines, builds: plan.builds)
    let steps = MachineStepPlanner(daemons: daemons, isSplitBrain: isSplitBrain)
    steps.addSteps(to: &plan)
    for machine in repairable.waiting {
      plan.postponed[machine.label] = steps.faultsOfFiles(on: machine)
    }
    planSharedFile(target, plan.expectedMembers.compactMap { survey[$0] })
    plan.edits = unloadedEdits(besides: chosen.file)
    plan.warnings += warningsOfRebuiltFiles(besides: chosen.file)
    if target.working == nil { plan.objections += lossOfEncryption(with: chosen.file) }
    if let refusal = chosen.refusal { plan.objections.append(refusal) }
    RepairRisks(survey: survey, target: target, goal: goal).assess(&plan)
    removeOverriddenObjections()
  }

  /// Returns the chosen target as the machines get it, with a raised `config_version` if necessary.
  private func finalTarget(from chosen: RepairTarget) -> RepairTarget {
    var target = chosen
    if goal.restartsAll { target.working = nil }
    if let raised = raisingVersion(of: target) {
      target.original = target.file
      target.file = pinningMovedNames(in: raised, of: target)
    }
    return target
  }

  private mutating func removeOverriddenObjections() {
    // Whoever allows resources to stop must still learn which ones will, so those become warnings.
    let allowedStops = goal.forced.intersection([.resourcesDisrupted])
    plan.warnings += plan.objections.filter(allowedStops.overrides).map(\.description)
    plan.objections.removeAll(where: goal.forced.overrides)
  }

  /// Returns warnings about daemons that run a file of which no copy is left.
  ///
  /// A comparison of the files on disk does not show what the repair changes for them.
  private func warningsOfRebuiltFiles(besides target: Configuration) -> [String] {
    running.all.flatMap { content -> [String] in
      guard let reconstruction = content.reconstruction else { return [] }
      if content.file.runsLike(target) {
        return reconstruction.isComplete ? reconstruction.warnings : [reconstruction.problem]
      }
      let ofLostSettings = reconstruction.isComplete ? [] : [reconstruction.problem]
      let names = list(content.daemons.map { escaped($0.label) })
      let changes = reconstruction.draft.describedChanges(to: target).joined(separator: "; ")
      if changes.isEmpty { return ofLostSettings }
      return ofLostSettings + ["the file changes what corosync runs on \(names): \(changes)"]
    }
  }

  /// Returns an objection if the daemons run with encryption, and would restart without it.
  ///
  /// That happens if their file was replaced by an edit which they have refused to reload.
  private func lossOfEncryption(with target: Configuration) -> [Objection] {
    let hazards = running.all.filter { $0.reconstruction != nil }
      .flatMap { Plan(from: $0.file, to: target).hazards }
    return hazards.filter { $0.id == .encryptionSwitchedOff }.prefix(1).map { Objection($0) }
  }

  /// Returns the file with a `config_version` above all others; nil unless another content could
  /// displace it.
  ///
  /// pmxcfs overwrites a node's file with any shared file that is not older, and a joining node
  /// exits if a member runs a higher version.
  private func raisingVersion(of target: RepairTarget) -> Configuration? {
    let file = target.file
    let machines = survey.possibleNodes
    let otherSharedFiles = machines.compactMap(\.sharedFile)
      .filter { $0.document.bytes != file.document.bytes }
    // pmxcfs may read another config_version from a file than corosync does.
    let sharedVersions = otherSharedFiles.map { shared in
      max(shared.version, ProxmoxVersion(firstIn: shared.document.bytes)?.value ?? 0)
    }
    let versionOfMembers = target.working?.version ?? 0

    let wouldBeOverwritten = sharedVersions.contains { $0 >= file.version }
    let isBehindMembers = versionOfMembers > file.version
    let mustOutrankRivals = target.isContested && file.configVersion != nil
    guard wouldBeOverwritten || isBehindMembers || mustOutrankRivals else { return nil }

    let runningVersions = machines.filter(\.runsOwnCluster).compactMap(\.state.cluster?.version)
    let inUse =
      sharedVersions + runningVersions + contents.ofFiles.map(\.file.version) + [file.version]
    return (try? SetConfigVersion.after(inUse).apply(to: file.document)).map { Configuration($0) }
  }

  /// Returns the file that settles a dispute among members, with the addresses in use in place of
  /// host names that have moved.
  ///
  /// The members would refuse those names, and the move that corrects them needs members that agree.
  private func pinningMovedNames(in file: Configuration, of target: RepairTarget) -> Configuration {
    guard target.isChosenByUser, let members = target.working else { return file }
    // Pacemaker knows a node without `name` by its `ring0_addr`.
    guard file.nodes.allSatisfy({ $0.name != nil }) else { return file }
    // A name that does not resolve has not moved; its name server may only be down.
    let moved = survey.locations(in: file, runBy: members).filter { name in
      name.isOutdated && name.agreedAddress != nil && name.inUse.count == 1
    }
    return file.pinning(moved)
  }

  /// Plans to write the shared file of Proxmox VE if it is outdated, and the nodes will have quorum.
  private mutating func planSharedFile(_ target: RepairTarget, _ machines: [SurveyedMachine]) {
    var ids = Set(machines.compactMap { $0.node(in: target.file)?.id?.value })
    // A node that starts may find quorum with nodes that ssh does not reach.
    if plan.machines.contains(where: \.startsCorosync) {
      ids.formUnion(survey.absentNodes(of: target.file).compactMap(\.id?.value))
    }
    let willHaveQuorum =
      target.working != nil || QuorumSettings(target.file).canBeQuorate(ids, withDevice: true)
    guard willHaveQuorum else { return }
    let mounted = machines.filter { $0.sharedFile != nil }
    let members = mounted.filter(target.hasMember)
    let possibleWriters = members.isEmpty ? mounted : members
    let outdated = possibleWriters.first {
      $0.sharedFile?.document.bytes != target.file.document.bytes
    }
    guard let outdated, let shared = outdated.sharedFile else { return }
    // Without a peer, nothing shows that the local copy is the right one.
    if machines.count == 1, outdated.contradictsSharedFile { return }
    plan.sharedFile = (outdated.label, shared.document.bytes)
    // A running file that no journal has verified was written by hand.
    let chosenFile = target.original ?? target.file
    let runsManualEdit = target.isRunning && !contents.isVerified(chosenFile)
    plan.keepsEditOfCopies =
      runsManualEdit && chosenFile.hasLeftBehind(sharedFile: shared, in: members.compactMap(\.file))
  }

  /// Returns the replaced contents that are edits of the base, and with which the cluster could work.
  private func unloadedEdits(besides base: Configuration) -> [RepairPlan.UnloadedEdit] {
    guard goal.file == nil else { return [] }
    let connected = contents.machinesConnected(by: base)
    let removed = survey.machines.filter { plan.exclusions[$0.label]?.kind == .nodeRemoved }
    return contents.ofFiles.compactMap { content in
      let file = content.file
      // A file from before the removal of a node would undo that; only its backup is kept.
      if removed.contains(where: { $0.node(in: file) != nil }) { return nil }
      guard let holder = machineThatReplaces(content) else { return nil }

      let isEditOfBase = file.version >= base.version && !file.runsLike(base)
      guard isEditOfBase, !contents.isConfirmed(base, over: file) else { return nil }
      // If somebody has edited only the local copies, the shared file is outdated, and no edit.
      let isSharedFile = plan.sharedFile?.bytes == content.bytes
      if isSharedFile, plan.keepsEditOfCopies { return nil }
      // In a split brain, another partition has loaded this file.
      if isSplitBrain, survey.isRunWithQuorum(file) { return nil }
      let couldWork =
        !contents.wasRolledBack(file) && contents.machinesConnected(by: file) >= connected
      guard couldWork else { return nil }
      return RepairPlan.UnloadedEdit(holder: holder, file: file)
    }
  }

  /// Returns a machine on which the plan replaces a content, as its own file or as the shared one.
  private func machineThatReplaces(_ content: KnownContents.Content) -> String? {
    let holder = content.holders.first { plan[$0]?.replacedFile == content.bytes }
    if let holder { return holder }
    guard let shared = plan.sharedFile, shared.bytes == content.bytes else { return nil }
    return shared.writer
  }
}
