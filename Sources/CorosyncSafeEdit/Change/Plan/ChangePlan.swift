import CorosyncConf
import CorosyncStore

/// The phases that bring a change into effect; the dry run, the question and the run all follow it.
struct ChangePlan {
  enum Phase: Equatable {
    /// The edits on disk are saved, and replaced with the file that the cluster runs.
    case restoreRunningFile

    /// The daemons load a change that the file has already.
    case reload

    /// One write and one reload, by ``Commit``.
    case write

    /// Several writes and reloads, by ``ChangeInSteps``.
    case series(SeriesKind)

    /// corosync stops on nodes outside of the quorate partition, so that they can't disturb its steps.
    case stop([String])

    /// A repair starts corosync on these nodes with the new file.
    case rejoin([String])

    /// A job stops all nodes, writes the file, and starts them.
    case stopAll

    /// A job restarts the nodes that need it to use the new values.
    case restart
  }

  /// The reason why a change takes steps, which also decides what happens if one of them fails.
  enum SeriesKind: Equatable {
    /// A reload refuses to change a running link. After a failure the series pauses.
    case links(Migration)

    /// One reload could let two partitions be quorate. After a failure all steps are rolled back.
    case votes

    /// One reload could take a link down. After a failure all steps are rolled back.
    case pingTimers

    /// Slow nodes need ``ShortTimers``. If these can't be removed again, that is only a warning.
    case encryption
  }

  /// The change as a whole, with its steps.
  var edit: PreparedEdit

  /// The phases in their order; empty if there is nothing to do.
  var phases: [Phase] = []

  /// Nil unless a job starts corosync-qdevice once the file has the device.
  var deviceStart: ChangeReview.DeviceStart?

  /// What the checks have found so far.
  var checks = NodeChecks()

  /// False if the file has the change and the cluster has loaded it; a restart may still be due.
  var changesFile: Bool { phases.contains { $0 != .restart } }

  /// The steps that ``ChangeMethods/steps`` has allowed; nil if the plan has none.
  var linkSteps: Migration? {
    for case .series(.links(let migration)) in phases { return migration }
    return nil
  }

  /// Returns the plan with more problems that don't stop it, one clause each.
  func warning(_ warnings: [String]) -> ChangePlan {
    var plan = self
    plan.checks.warn(warnings)
    return plan
  }

  /// Puts what the checks have found into the ``edit``, which is all that an observer gets.
  mutating func completeEdit(
    with presentation: PreparedEdit.Presentation?, confirmWithin seconds: Int?
  ) {
    edit.checks = checks
    edit.presentation = presentation
    edit.secondsToConfirm = seconds
  }

  /// Returns the outcome of a dry run, which is also that of a plan without work.
  func preview(of request: EditRequest, in context: EditContext) throws(SafeEditError)
    -> FileOutcome
  {
    let warnings =
      (checks.warnings + edit.delivery.warnings + edit.handEdits.rebuildWarnings).uniqued()
    guard linkSteps != nil else {
      let result: EditOutcome.Result = changesFile ? .dryRun : .unchanged
      return .single(EditOutcome(result, edit, state: edit.state, warnings: warnings))
    }
    let discarded = edit.handEdits.replaced.filter(\.isDiscarded)
      .map { "the edit of \($0.place) would be saved and replaced" }
    var outcome = SeriesOutcome(
      try ChangeSeries.Plan(edit, request, context.options), at: 0, .dryRun, of: context.localNode,
      warnings: warnings + discarded)
    outcome.checkedEdit = edit
    return .series(outcome)
  }
}

// MARK: The choice

extension ChangePlan {
  /// The options on which the choice depends.
  struct Options {
    let perChange: PerChangeOptions

    /// True if the other nodes may be reached with ssh.
    let reachesOthers: Bool

    /// True if the other nodes have their own files, which stay as they are.
    let leavesOthers: Bool
  }

  /// Chooses the phases, without reading or asking anything; throws if the change is refused.
  init(for situation: Situation, allowing methods: ChangeMethods, _ options: Options)
    throws(SafeEditError)
  {
    self = try Self.choose(situation, methods, options)
    checks.warn(situation.warnings + (changesFile ? edit.warningsOfSingleReload : []))
    // A job stops the nodes that it removes.
    if case .command = options.perChange.role, !phases.contains(.stopAll) {
      try WritePreflight.refuseToDropMulticastMember(edit)
    }
    guard isAccepted else {
      var refused = edit
      refused.missingMethod = Self.missingMethod(in: situation, besides: methods, options)
      throw .refused(refused)
    }
    if situation.work == .write {
      try WritePreflight.refuseToCutOff(edit, leavingOthers: options.leavesOthers)
    }
  }

  /// True if nothing objects to the plan; objections don't count if it leaves the file as it is.
  private var isAccepted: Bool { !changesFile || edit.objections.isEmpty }

  /// Returns the plan for a situation, even if there are objections to it.
  private static func choose(
    _ situation: Situation, _ methods: ChangeMethods, _ options: Options
  ) throws(SafeEditError) -> ChangePlan {
    if let renumbering = situation.renumbering {
      return try finishing(renumbering, situation, methods, options)
    }
    var plan =
      switch situation.work {
      case .nothing: ChangePlan(edit: situation.edit)
      case .reload: ChangePlan(edit: situation.edit, phases: [.reload])
      case .write: try writing(situation, methods, options)
      }
    if let transition = situation.transition { plan.start(with: transition) }
    if methods.contains(.restart), plan.phases.last != .stopAll {
      plan.phases.append(.restart)
      plan.edit.objections.hazards.removeAll { Hazard.ID.avoidedByRestart.contains($0.id) }
    }
    return plan
  }

  /// Begins the plan with the phase that deals with unloaded edits on disk.
  ///
  /// A rollback restores what was on disk before the change, so that has to be the running file.
  private mutating func start(with transition: Transition) {
    if phases == [.write], transition.needsOnlyReload(for: edit) {
      phases = [.reload]
    } else if edit.isUnchanged {
      phases = [.restoreRunningFile]
    } else {
      phases.insert(.restoreRunningFile, at: 0)
    }
  }

  /// Returns the method that would make a refused change acceptable; nil if there is none.
  private static func missingMethod(
    in situation: Situation, besides allowed: ChangeMethods, _ options: Options
  ) -> ChangeMethods? {
    for method in methodsToOffer(in: situation, options) where !allowed.contains(method) {
      let plan = try? choose(situation, allowed.union(method), options)
      if let plan, plan.isAccepted { return method }
    }
    return nil
  }

  /// Returns the methods that the user could allow, the preferred one first.
  private static func methodsToOffer(in situation: Situation, _ options: Options)
    -> [ChangeMethods]
  {
    if let renumbering = situation.renumbering {
      // Steps need members that keep running.
      return renumbering.members.isEmpty ? [.restart] : [.steps, .restart]
    }
    let edit = situation.edit
    let hasRunningCluster = edit.state != nil
    guard hasRunningCluster else { return [] }
    if options.perChange.role.isPreview { return [.steps] }
    // `/etc/pve` can't be written while all nodes are stopped.
    if edit.live.document.isOfProxmox == true, edit.plan.needsFullStop { return [.steps] }
    let canRestart = options.reachesOthers && options.perChange.confirmWithin == nil
    return canRestart ? [.steps, .restart] : [.steps]
  }

  /// Returns the plan for a change that has to be written: with all nodes stopped, in steps, or at
  /// once.
  private static func writing(
    _ situation: Situation, _ methods: ChangeMethods, _ options: Options
  ) throws(SafeEditError) -> ChangePlan {
    var edit = situation.edit
    if methods.contains(.restart), edit.plan.needsFullStop {
      return ChangePlan(edit: edit.whileStopped, phases: [.stopAll])
    }
    edit.usesShortTimers = needsShortTimers(edit, options)
    if methods.contains(.steps), !movesLinkUnasked(situation),
      let migration = try linkSteps(of: edit)
    {
      // A preview only makes the final content, which a later change puts in place with these steps.
      let phase: Phase = options.perChange.role.isPreview ? .write : .series(.links(migration))
      return ChangePlan(edit: edit.inSteps(of: migration), phases: [phase])
    }
    // Another node's file must arrive byte for byte, and steps would raise its `config_version`.
    if case .copy = situation.request.content { return ChangePlan(edit: edit, phases: [.write]) }
    // Steps for votes and timers need all nodes to start from the same file, and to get each step.
    if !situation.filesMayDiffer, !options.leavesOthers, let migration = ownSteps(of: edit) {
      edit.steps = migration.steps
      let changesVotes = edit.plan.hazards.contains { $0.id == .votesJump }
      return ChangePlan(edit: edit, phases: [.series(changesVotes ? .votes : .pingTimers)])
    }
    return ChangePlan(edit: edit, phases: [edit.usesShortTimers ? .series(.encryption) : .write])
  }

  /// True if operations change no address, but a host name now resolves to another one.
  private static func movesLinkUnasked(_ situation: Situation) -> Bool {
    let edit = situation.edit
    guard case .operations = situation.request.content, edit.live.hasHostNames else { return false }
    let keepsWrittenAddresses = edit.live.links(movedIn: edit.candidate).isEmpty
    return keepsWrittenAddresses && edit.plan.hazards.contains { $0.id == .linkAddressChanged }
  }

  /// Returns the steps of a change that one reload can't make; nil for other changes.
  static func linkSteps(of edit: PreparedEdit) throws(SafeEditError) -> Migration? {
    guard edit.plan.isImpossibleInOneReload, let planned = edit.plan.migration else { return nil }
    // An error in the new file is the better reason: a failed step may name a temporary link.
    let hasError = !edit.objections.findings.isEmpty || edit.objections.hazards.hasWrongAddress
    if case .failure = planned, hasError { return nil }
    let migration = try rethrowing(planned.get(), as: SafeEditError.migration)
    return migration.steps.count > 1 ? migration : nil
  }

  /// Returns the steps that votes or ping timers need; nil if they need none, or can't take them.
  private static func ownSteps(of edit: PreparedEdit) -> Migration? {
    let daemonRunsFile = edit.state != nil && !edit.preflight.contains { $0.check == .version }
    guard daemonRunsFile, !edit.plan.isImpossibleInOneReload else { return nil }
    // Temporary timers begin with a reload of the old nodes, which would end a forced quorum.
    let changesVotes = edit.plan.hazards.contains { $0.id == .votesJump }
    if !changesVotes, hasForcedQuorum(before: edit) { return nil }
    return try? edit.plan.migration?.get()
  }

  /// True if the members are quorate, but would not be after a reload of the current file.
  private static func hasForcedQuorum(before edit: PreparedEdit) -> Bool {
    guard let state = edit.state, let quorum = state.quorum, quorum.isQuorate else { return false }
    return !QuorumSettings(edit.live).canBeQuorate(
      state.joinedIDs, withDevice: quorum.device == .cast)
  }

  private static func needsShortTimers(_ edit: PreparedEdit, _ options: Options) -> Bool {
    guard options.perChange.role.managesShortTimers, edit.changesEncryptionOfMembers else {
      return false
    }
    let seconds = options.perChange.confirmWithin
    return ShortTimers(from: edit.live, to: edit.candidate, confirmWithin: seconds) != nil
  }
}
