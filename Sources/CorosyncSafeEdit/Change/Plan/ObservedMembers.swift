import CorosyncConf
import CorosyncStore

/// Checks and carries out the plan of a change, for this node's file and the members that get it.
struct ObservedMembers: UsesEditContext {
  let context: EditContext

  /// The ways of making the change that the user has allowed.
  let methods: ChangeMethods

  /// The writer of the files through which the change reaches the nodes.
  let commit: Commit
  private(set) var situation: Situation
  private let attempt: ChangeAttempt
  private let scope: ChangeAttempt.Scope

  /// The files that the plan replaces; nil before the check, and if it replaces none.
  private(set) var files: (any FilesToChange)?

  /// Reads the situation; returns nil if that takes all members, and the attempt has a smaller scope.
  static func read(
    for request: EditRequest, allowing methods: ChangeMethods, _ attempt: ChangeAttempt,
    _ context: EditContext
  ) throws(SafeEditError) -> ObservedMembers? {
    let reader = SituationReader(
      context: context.waiving(request.waivedChecks).refusingTypos(of: request), request: request,
      methods: methods)
    let scope = reader.scope(for: attempt.scope)
    guard let (situation, commit) = try reader.read(scope) else { return nil }
    if situation.work != .nothing, !context.perChange.role.isPreview {
      try commit.context.nameLookupCheck
        .refuseUnansweredNames(of: situation.edit.live, keptIn: situation.edit.candidate)
    }
    var perChange = commit.perChange
    perChange.unplannedRequest = nil
    // The context of `commit` may plan from the running file, and then must not be used to write.
    return ObservedMembers(
      context: context.with(perChange), methods: methods, commit: commit, situation: situation,
      attempt: attempt, scope: scope)
  }

  /// Returns the plan for the situation, without asking any node; throws if the change is refused.
  func plan() throws(SafeEditError) -> ChangePlan {
    try ChangePlan(for: situation, allowing: methods, context.planOptions)
  }

  /// Returns the end of the attempt, given the result of running its plan.
  func end<Outcome>(with outcome: Outcome?) -> ChangeAttempt.End<Outcome> {
    outcome.map { .ended($0) } ?? .overtaken(hadEdits: situation.transition != nil)
  }

  // MARK: Checking

  /// Returns the plan with the results of the nodes' checks.
  ///
  /// Returns nil if the members turn out to have different files, so that the situation has to be
  /// read again from all of them.
  mutating func check(_ draft: ChangePlan, announcingNodes: Bool = false) throws(SafeEditError)
    -> ChangePlan?
  {
    var plan = draft.warning(commit.warningsOfCopies)
    if role.isPreview || !plan.changesFile { return plan }
    if plan.phases.contains(.stopAll) {
      // Daemons that are stopped for a change don't reload it.
      return plan.warning(try checkNameLookups(for: plan, loading: []))
    }
    if plan.phases.contains(.reload) {
      let check = try reloader.check()?.edit
      plan.edit.pendingKeys = check?.pendingKeys
      plan.checks.risks = check?.checks.risks ?? []
      plan.checks.notes += check?.checks.notes ?? []
      return plan.warning(check?.checks.warnings ?? [])
    }

    let files = try commit.reachFiles(for: plan.edit, situation.request, in: attempt)
    self.files = files
    // If there are unloaded edits, the files are known to differ, so they are not compared again.
    let hasUnloadedEdits = situation.transition != nil
    if !hasUnloadedEdits {
      let haveSameFiles = try refine(&plan, with: files)
      guard haveSameFiles else { return nil }
      guard plan.changesFile else { return plan }
      if announcingNodes, !attempt.isRepeated { files.announce(plan.edit) }
    }
    plan.edit.delivery = commit.delivery(of: plan.edit)
    plan.checks = try check(plan, on: files)
    return plan
  }

  /// Returns what the nodes have found, after the warnings that the plan has already.
  private func check(_ plan: ChangePlan, on files: any FilesToChange) throws(SafeEditError)
    -> NodeChecks
  {
    let edit = plan.edit
    let contents = edit.intermediateContents.map(configuration) + [edit.candidate]
    // This comes first, because slow lookups also hold up the nodes' own checks.
    let ofLookups = try checkNameLookups(for: plan, loading: contents)
    var checks = try commit.check(edit, on: files)
    checks.problems = plan.warning(ofLookups).checks.problems + checks.problems
    checks.warn(QuorumDip.warnings(through: [edit.live] + contents, in: edit.state))
    return checks
  }

  /// Throws if a member can't safely reload the contents of a plan; returns warnings.
  private func checkNameLookups(for plan: ChangePlan, loading contents: [Configuration])
    throws(SafeEditError) -> [String]
  {
    let live = plan.edit.live
    let restored = plan.phases.contains(.restoreRunningFile) ? [live] : []
    return try commit.context.nameLookupCheck.run(loading: restored + contents, over: live)
  }

  /// Plans again if the other nodes know more than this one; returns false if their files differ.
  private mutating func refine(_ plan: inout ChangePlan, with files: any FilesToChange)
    throws(SafeEditError) -> Bool
  {
    switch try files.compare(with: situation.edit) {
    case .asExpected: return true
    // Only this node was read so far, so another attempt can read all members.
    case .different where scope == .thisNode: return false
    case .different(let files): throw .differentFiles(files)
    case .revised(let edit): situation.edit = edit
    case .unchanged(let edit):
      situation.edit = edit
      situation.work = .nothing
    }
    plan = try self.plan().warning(commit.warningsOfCopies)
    return true
  }

  /// Checks the plan and completes it for work to which the user has agreed.
  ///
  /// Returns nil if the members have different files.
  mutating func planWithoutReview() throws(SafeEditError) -> ChangePlan? {
    var plan = try check(plan())
    plan?.completeEdit(with: nil, confirmWithin: perChange.confirmWithin)
    return plan
  }

  // MARK: Running

  /// Carries out a checked plan for files without edits by hand; returns nil if the change has to
  /// start over.
  func bringIntoEffect(_ plan: ChangePlan) throws(SafeEditError) -> FileOutcome? {
    switch (plan.phases.first, files) {
    case (.reload, _): .single(try reload(plan.edit))
    case (.write, let files?):
      try commit.write(plan.edit, to: files, situation.request)
        .map { .single(commit.finish($0.adding(plan.checks.warnings))) }
    case (.series(let kind), let files?): try runSeries(of: plan, kind, on: files)
    // The plan is empty, or has only phases that a job carries out later.
    default: try plan.preview(of: situation.request, in: context)
    }
  }

  private func runSeries(
    of plan: ChangePlan, _ kind: ChangePlan.SeriesKind, on files: any FilesToChange
  ) throws(SafeEditError) -> FileOutcome? {
    // This also leaves the connections to the nodes for the first step.
    try files.waitForOtherChange()
    do {
      let outcome = try ChangeInSteps(context: context)
        .run(plan.edit, kind, situation.request)
      switch outcome.adding(plan.checks.warnings) {
      case .single(let whole): return .single(commit.finish(whole))
      case .series(var series):
        series.checkedEdit = plan.edit
        return .series(series)
      }
    } catch .staleCandidate, .store(.changedMeanwhile) {
      // A complete content would overwrite the other program's change.
      guard case .operations = situation.request.content else {
        throw .changedMeanwhile(base: plan.edit.snapshot.bytes, live: try rethrowing(store.read()))
      }
      observer.report(.startingOver)
      return nil
    }
  }

  private var reloader: ReloadWithoutChange {
    ReloadWithoutChange(context: context)
  }

  /// Makes the cluster load a change that the file already has.
  private func reload(_ edit: PreparedEdit) throws(SafeEditError) -> EditOutcome {
    guard let reloaded = try reloader.run(showingPlan: false) else {
      return EditOutcome(.unchanged, edit, state: edit.state)
    }
    return EditOutcome(
      reloaded.reasons.isEmpty ? .verified : .uncertain(reasons: reloaded.reasons), edit,
      state: reloaded.state,
      warnings: reloaded.warnings + [
        "the file already had this change, and the cluster has now loaded it"
      ])
  }
}
