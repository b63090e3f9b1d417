import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// The machines of a cluster that has lost members because they have new addresses already.
///
/// The move is on record on all machines from its first step, so `recover` or the same command
/// finishes it on any of them. It only goes forward, because the old addresses are gone.
struct ObservedRenumbering: UsesEditContext {
  let context: EditContext
  let situation: Situation
  private var move: RepairRecord.Move
  private let runner: JobRunner
  private let surveyor: Surveyor
  private let survey: Survey

  /// The repair that restarts nodes; nil before the check.
  private var repair: PreparedRepair?

  /// The state of the members' change at the check; it has no steps if the plan has no such change.
  private var progress = MemberChange.Progress()

  init(
    context: EditContext, situation: Situation, move: RepairRecord.Move, runner: JobRunner,
    surveyor: Surveyor, survey: Survey
  ) {
    self.context = context
    self.situation = situation
    self.move = move
    self.runner = runner
    self.surveyor = surveyor
    self.survey = survey
  }

  private var nodes: [String] { situation.renumbering?.nodes ?? [] }

  // MARK: Checking

  /// Lets every machine check what a plan means for it, and returns the plan with their answers.
  mutating func check(_ draft: ChangePlan) throws(SafeEditError) -> ChangePlan {
    var plan = draft
    guard case .rejoin(let outsiders) = plan.phases.last else { return plan }
    let findings = try checkLinks(of: plan.edit.candidate)
    plan.checks.newLinks = findings.links
    // In a cold start all nodes restart, so no member makes a change.
    let isColdStart = outsiders == nodes
    if isColdStart { move.member = nil }
    // Any phases before the rejoin belong to the members' change.
    let changesMembers = plan.phases.count > 1
    if changesMembers {
      progress = askMember(to: options.isDryRun ? .dryRun : .settleAndCheck)
      guard progress.failures.isEmpty else { throw .objected(progress.failures) }
    }
    var goal = goal(for: plan.edit.candidate)
    goal.awaitsMembers = changesMembers
    let repair = try PreparedRepair.prepare(runner, goal)
    // A node that is left out would keep the dead addresses.
    let excluded = nodes.filter { !repair.plan.expectedMembers.contains($0) }
    guard excluded.isEmpty else { throw .objected(repair.reasons(forLeavingOut: excluded)) }
    if changesMembers { try refuseToStopMembers(in: repair) }
    self.repair = repair

    let effects =
      situation.warnings + effects(ofRestarting: outsiders)
      + replacedSettings(on: outsiders, by: plan.edit) + repair.plan.warnings
      + progress.warnings + findings.warnings
    // Without steps of the members, those of the repair are all that happens.
    let steps =
      changesMembers ? titles(around: outsiders) : repair.plan.phases.map(repair.plan.title)
    plan.edit.delivery =
      isColdStart
      ? .coldStart(effects: effects, steps: steps) : .rejoin(effects: effects, steps: steps)
    plan.checks.daemonsOfRejoin = repair.plan.daemons
    plan.checks.nodes = nodes
    return plan
  }

  /// Throws if the repair, which has looked at the machines anew, no longer keeps the members running.
  private func refuseToStopMembers(in repair: PreparedRepair) throws(SafeEditError) {
    let members = situation.renumbering?.members ?? []
    guard members.contains(where: repair.plan.stopsCorosync(on:)) else { return }
    throw .objected([
      Objection(
        message: "the cluster has changed during the checks",
        referral: Referral("to see its state"))
    ])
  }

  private func checkLinks(of file: Configuration) throws(SafeEditError) -> LinkPreflight.Findings {
    guard let renumbering = situation.renumbering else { return LinkPreflight.Findings() }
    let check = RenumberedPathCheck(
      former: situation.edit.live, file: file, renumbering: renumbering, survey: survey)
    if !perChange.checks.forcedByCaller.contains(.links) {
      let objections = check.objections(surveyor)
      guard objections.isEmpty else { throw .objected(objections) }
    }
    return check.findings(surveyor, isOfProxmox: store.isOfProxmox)
  }

  private func goal(for file: Configuration) -> RepairGoal {
    RepairGoal(file: file, member: move.member, move: move)
  }

  /// Returns the titles of the members' remaining steps, between the stop and the start of the others.
  private func titles(around outsiders: [String]) -> [String] {
    let ofMembers = progress.titles.dropFirst(progress.position)
    if outsiders.isEmpty { return ["record the move"] + ofMembers + ["verify the cluster"] }
    let names = list(outsiders.map { escaped($0) })
    return ["stop corosync on \(names)"] + ofMembers + [
      "start corosync on \(names) with the new file"
    ]
  }

  private func effects(ofRestarting outsiders: [String]) -> [String] {
    if outsiders.isEmpty { return [] }
    let restart =
      if outsiders == nodes, move.absent == nil {
        "the old network is gone, so corosync restarts on all nodes"
      } else {
        "corosync restarts on \(list(outsiders.map { escaped($0) })) to rejoin the cluster"
      }
    return ["\(restart), as does Pacemaker if it is running or enabled"]
  }

  /// Returns a warning for each restarting node that runs other settings than the plan starts from.
  private func replacedSettings(on outsiders: [String], by edit: PreparedEdit) -> [String] {
    let running = KnownContents(survey).running()
    return outsiders.compactMap { label in
      guard let own = running.content(runBy: label)?.file ?? survey[label]?.file,
        own.describesCluster
      else { return nil }
      // The plan has a table of the addresses, and lists what the request itself changes.
      let requested = Set(edit.live.changes(to: edit.candidate).map(\.name))
      let changes = own.changes(to: edit.candidate).filter { change in
        let isAddress = change.name.hasSuffix("_addr")
        let isVersion = change.name == ConfigurationPath.configVersion.names
        return !isAddress && !isVersion && !requested.contains(change.name)
      }
      if changes.isEmpty { return nil }
      return "\(escaped(label)) has other settings, which are replaced: "
        + changes.map(PlanText.text).joined(separator: ", ")
    }
  }

  // MARK: Running

  func run(_ plan: ChangePlan) throws(SafeEditError) -> FileOutcome {
    // The check has prepared no repair if the plan lets no node rejoin.
    guard let repair else { return try plan.preview(of: situation.request, in: context) }
    guard case .stop(let outsiders) = plan.phases.first else {
      // The members have no steps to make, so the repair is the whole move.
      return outcome(of: plan, after: try repair.run())
    }
    // The first step stops the outsiders, the last one starts them, and the members make the
    // others.
    let titles = titles(around: outsiders)
    var steps = ArraySlice(
      titles.indices.map { SeriesStep(number: $0 + 1, of: titles, isReversible: false) })

    let stop = steps.removeFirst()
    observer.report(.step(stop))
    let failures = try repair.stopDaemons()
    observer.report(.stepEnded(stop, succeeded: failures.isEmpty))
    do throws(SafeEditError) {
      guard failures.isEmpty else { throw .objected(failures) }
      let start = steps.removeLast()
      let fileOfMembers = try makeStepsOfMembers(steps)
      try begin(start)
      let outcome = outcome(of: plan, after: try rejoinOutsiders(with: fileOfMembers))
      observer.report(.stepEnded(start, succeeded: outcome.isSuccess))
      return outcome
    } catch {
      let version = (try? liveConfiguration())?.configVersion
      return .single(unfinished(plan, error.reasons, version: version))
    }
  }

  /// Lets the members make their remaining steps; returns the file that they have afterwards.
  private func makeStepsOfMembers(_ steps: ArraySlice<SeriesStep>) throws(SafeEditError) -> Data {
    var current = progress
    for step in steps {
      guard current.position < current.titles.count else { break }
      try begin(step)
      current = try makeStep(current.position + 1)
      observer.report(.stepEnded(step, succeeded: true))
    }
    return current.file
  }

  /// Starts the stopped nodes with a file, by a new repair about which the user is not asked again.
  private func rejoinOutsiders(with file: Data) throws(SafeEditError) -> RepairOutcome {
    var confirmedRunner = runner
    confirmedRunner.observer = ConfirmedObserver(forPartOfMove: observer)
    return try PreparedRepair.prepare(confirmedRunner, goal(for: configuration(Array(file)))).run()
  }

  private static let unconfirmedStep = Objection(message: "the next step was not confirmed")

  private func begin(_ step: SeriesStep) throws(SafeEditError) {
    if let reason = observer.interruption { throw .objected([Objection(message: reason)]) }
    guard observer.goOn(with: step) else {
      throw .objected([Self.unconfirmedStep])
    }
    observer.report(.step(step))
  }

  private func makeStep(_ number: Int) throws(SafeEditError) -> MemberChange.Progress {
    let progress = askMember(to: .step(number))
    guard progress.failures.isEmpty else { throw .objected(progress.failures) }
    guard progress.position >= min(number, progress.titles.count) else {
      let reason = observer.interruption ?? "the members have not made the step"
      throw .objected([Objection(message: reason)])
    }
    return progress
  }

  private func memberChange(for task: MemberChange.Task) -> MemberChange {
    let request = situation.request
    // The members must keep quorum in any case. The stopped nodes are missing, and until the last
    // step one of them may be listed with an address that another node has taken.
    let forced = perChange.checks.forcedByCaller.subtracting([.quorum]).union([
      .members, .duplicateAddress,
    ])
    let disputed = situation.renumbering?.disputedNodes.map(\.rawValue).sorted() ?? []
    return MemberChange(
      task: task, content: move.wanted, base: Data(situation.edit.snapshot.bytes),
      command: request.command, user: request.user, login: request.login,
      forced: perChange.checks.encodedNames(forcing: forced),
      targets: runner.reach.targets.mapValues(\.description),
      verificationSeconds: Int(options.verificationLimit.components.seconds),
      disputedNodes: disputed.isEmpty ? nil : disputed)
  }

  /// Lets the chosen member of the quorate partition carry out a task; that may be this node.
  private func askMember(to task: MemberChange.Task) -> MemberChange.Progress {
    let change = memberChange(for: task)
    guard let member = move.member, member != surveyor.here else {
      return SafeEditor(context).perform(change)
    }
    let answer = surveyor[member].flatMap { machine in
      [machine].ask(change).first
    }
    switch answer {
    case .success(var progress):
      progress.failures = progress.failures.map { $0.node.isEmpty ? $0.on(member) : $0 }
      return progress
    case .failure(let failure): return MemberChange.Progress(failures: [failure.on(member)])
    case nil:
      let failure = Objection(node: member, message: "the connection broke")
      return MemberChange.Progress(failures: [failure])
    }
  }

  // MARK: The outcome

  private func outcome(of plan: ChangePlan, after repair: RepairOutcome) -> FileOutcome {
    let version = repair.plan.target?.file.configVersion
    let absent = move.absent ?? []
    let ofAbsent = repair.remaining.filter { finding in
      guard let node = finding.node else { return false }
      return absent.contains(node)
    }
    // Another link or the quorum device may have been renumbered too; the next command corrects that.
    let ofNextCommand = repair.remaining.filter { finding in
      guard repair.isWhole else { return false }
      return finding.cause.has(.ofAddress) || finding.cause.has(.costsDeviceVote)
    }
    let leftForLater = ofNextCommand.map { Objection($0) } + repair.deferredStarts
    let excused = leftForLater + ofAbsent.map { Objection($0) }
    var failures = repair.objections.filter { !excused.contains($0) }
    // That this move is unfinished is given as a reason only if there is no other.
    let ofThisMove = repair.remaining.filter(\.cause.isOfRecordedMove).map { Objection($0) }
    failures.prefer { !ofThisMove.contains($0) }
    if failures.isEmpty, !repair.isWhole {
      failures = [Objection(message: "not all nodes are members with the new file")]
    }
    guard failures.isEmpty else {
      return .single(unfinished(plan, failures, version: version))
    }
    let warnings =
      plan.edit.delivery.warnings + leftForLater.map(\.descriptionWithAdvice)
      + absent.map(adviceToRejoin)
    return .single(
      EditOutcome(
        .verified, plan.edit, version: version, nodes: nodes,
        state: try? cluster?.state(within: .seconds(5)),
        warnings: warnings + outdatedManagementAddresses(after: repair)))
  }

  private func adviceToRejoin(_ label: String) -> String {
    let link = situation.renumbering?.links.first ?? .lowest
    let move: ShellCommand = "corosync-edit link move \(link) --addr \(label + "=ADDRESS")"
    return
      "\(escaped(label)) was left out; \(AbsentNodes.precaution); when it is up again, run "
      + "\(here: Cause.repair), or if it has a new address by then: \(here: move)"
  }

  private func unfinished(_ plan: ChangePlan, _ failures: [Objection], version: UInt64?)
    -> EditOutcome
  {
    var reasons = failures.map(\.descriptionWithAdvice)
    var account = FailureAccount(causes: failures.uniqued(), nextStep: .doctor)
    let isMoveOnRecord = (try? jobFolder.record())?.repair?.move != nil
    if isMoveOnRecord {
      account.nextStep = .continueMove
      account.isInterruption = observer.interruption != nil || failures == [Self.unconfirmedStep]
      reasons.append("the move is not finished; to continue it: \(here: "corosync-edit recover")")
    }
    let outcome = EditOutcome(
      .uncertain(reasons: reasons), plan.edit, version: version, nodes: nodes,
      state: try? cluster?.state(within: .seconds(5)), warnings: plan.edit.delivery.warnings)
    return outcome.explained(by: account)
  }

  /// A warning if Proxmox VE still manages nodes at addresses that they have lost.
  private func outdatedManagementAddresses(after repair: RepairOutcome) -> [String] {
    let outdated = repair.remaining.filter { $0.cause.kind == .managementAddressMissing }
      .compactMap(\.node)
    if outdated.isEmpty { return [] }
    let names = list(outdated.map { escaped($0) })
    return [
      "Proxmox VE still uses the old address of \(names): correct /etc/hosts on all nodes, then "
        + "run on each: systemctl restart pve-cluster"
    ]
  }
}

extension PreparedRepair {
  /// Returns at least one reason why the plan has no steps for some machines.
  fileprivate func reasons(forLeavingOut labels: [String]) -> [Objection] {
    // The move itself corrects the addresses.
    let findings =
      plan.awaitedChange.map { [$0] }
      ?? diagnosis.faults(on: labels).filter { $0.cause.cure != .move }
    guard findings.isEmpty else { return findings.map { Objection($0) } }
    return [
      Objection(
        message: "corosync can't be restarted safely on \(list(labels.map { escaped($0) }))",
        referral: Referral("to find out why"))
    ]
  }
}

extension Objection {
  fileprivate var descriptionWithAdvice: String {
    advice.isEmpty ? description : "\(description); \(advice)"
  }
}
