import CorosyncConf
import CorosyncStore

/// Finds what only a user has to know about a plan, and what refuses only work that has not begun.
struct PlanReviewer: UsesEditContext {
  struct Review {
    /// The part of the plan that follows from a ``ChangeReview``.
    let shown: ShownPlan

    /// The warnings about the pmxcfs of the members, one clause each.
    let warningsOfMembers: [String]
    let deviceStart: ChangeReview.DeviceStart?

    /// False if the change only lets nodes catch up, so that its meaning does not refuse it.
    let isNew: Bool
  }

  let context: EditContext
  let request: EditRequest
  let methods: ChangeMethods

  /// True if the machines were renumbered first, so that the change must not be refused for its meaning.
  var isOfRenumbering = false

  /// The notes with which the plan of a copy explains why it takes the place of the user's request.
  var notesOfCopy: [String] = []

  /// Throws if the meaning of a change refuses it, or if the members are in no state for new work.
  func review(_ plan: ChangePlan, in situation: Situation) throws(SafeEditError) -> Review {
    let isNew = situation.isNew && !isOfRenumbering && !isCopy
    let warningOfAge = try checkAge(of: situation.request, in: plan)
    var meaning = try reviewMeaning(of: plan, isNew: isNew)
    meaning.shown.warn([warningOfAge].compactMap(\.self))
    return Review(
      shown: meaning.shown, warningsOfMembers: try checkMembers(for: plan),
      deviceStart: meaning.deviceStart, isNew: isNew)
  }

  /// Returns a checked plan as the observer gets it; throws if a risk refuses it.
  func completing(_ checked: ChangePlan, _ review: Review) throws(SafeEditError) -> ChangePlan {
    var plan = checked.warning(try checkRisks(of: checked, isNew: review.isNew))
    if plan.changesFile { plan.deviceStart = review.deviceStart }
    plan.completeEdit(with: presentation(of: plan, review), confirmWithin: perChange.confirmWithin)
    return plan
  }

  /// Throws if the nodes' checks of a plan have found a risk that refuses it; returns warnings.
  private func checkRisks(of plan: ChangePlan, isNew: Bool) throws(SafeEditError) -> [String] {
    guard plan.changesFile else { return [] }
    if isLoaded, isNew {
      let ofRollback =
        writesOwnContent(plan)
        ? SharedFileRollbackCheck(localNode: localNode).objection(to: plan.edit) : nil
      try ChangeReview(objections: plan.checks.risks + [ofRollback].compactMap(\.self))
        .refuseObjections(except: perChange.forced)
    }
    return plan.checks.risks.map(\.headline)
  }

  /// Returns the keys that will wait for a restart after a checked plan; nil if there is nothing to
  /// find out.
  func pendingKeys(after plan: ChangePlan) -> PendingKeys? {
    let isDaemonRunning = plan.edit.state != nil
    guard plan.changesFile, isDaemonRunning, plan.edit.pendingKeys == nil else { return nil }
    return context.restartForecast.keys(after: plan.edit)
  }

  /// Returns what the screen needs besides a checked plan; nil if that leaves the file as it is.
  private func presentation(of plan: ChangePlan, _ review: Review) -> PreparedEdit.Presentation? {
    guard plan.changesFile else { return nil }
    let concernsCluster = cluster != nil || isOfRenumbering
    return PreparedEdit.Presentation(
      review: review.shown, workloads: concernsCluster ? localNode.setup.machine?.workloads() : nil,
      isOfWholeFile: request.isOfWholeFile)
  }

  /// Returns the review of a change that it does not refuse, with its objections as warnings.
  private func reviewMeaning(of plan: ChangePlan, isNew: Bool) throws(SafeEditError)
    -> ChangeReview
  {
    if isCopy {
      var shown = ShownPlan()
      shown.notes = notesOfCopy
      return ChangeReview(shown: shown)
    }
    guard plan.changesFile else { return ChangeReview() }
    var change = ReviewedChange(plan.edit, besides: request.work, context)
    change.restartsCorosync = methods.contains(.restart)
    change.isRestoring = request.isRestoring
    change.mayStartDevice = isLoaded && !isOfRenumbering
    // The nodes of a machine's first file are not added to a cluster, nor is the example's removed.
    let isFirstFile = plan.edit.isForNextStart && plan.edit.live.isExample
    let review = isFirstFile ? DeviceReview(change).review : ChangeReview(of: change)
    if isLoaded, isNew {
      try review.refuseObjections(except: perChange.forced.union(request.waivedChecks))
    }
    var shown = review.withoutRefusal
    if isLoaded, !isOfRenumbering { shown.afterwards += plan.edit.tasksForAbsentNodes }
    return ChangeReview(shown: shown, deviceStart: review.deviceStart)
  }

  /// Throws if a file of unknown origin seems to be an older copy; returns a warning if it is accepted.
  ///
  /// `planned` is the request from which the plan was made, which knows the origin of an edit on disk.
  private func checkAge(of planned: EditRequest, in plan: ChangePlan) throws(SafeEditError)
    -> String?
  {
    guard plan.changesFile, case .candidate(let bytes, base: nil) = planned.content,
      request.versionRole != .ignored,
      let sign = OutdatedBaseCheck(localNode: localNode)
        .signOfAge(in: configuration(bytes), plan.edit.live, plan.edit.snapshot)
    else { return nil }
    guard writesOwnContent(plan), !perChange.forced.contains(.base) else { return sign.reason }
    throw .staleCandidate(base: sign.base, live: plan.edit.snapshot, reason: sign.reason)
  }

  /// True if a running cluster loads the new file.
  private var isLoaded: Bool { cluster != nil && !role.isPreview }

  /// The copy of another node's file only catches up with changes that the cluster has made.
  private var isCopy: Bool { if case .copy = request.content { true } else { false } }

  /// True if a plan writes a content that is neither in the journal nor on a node.
  private func writesOwnContent(_ plan: ChangePlan) -> Bool {
    let isOnNode =
      isCopy || isOfRenumbering || options.unifiesFiles || plan.phases.contains(.reload)
    return !isOnNode && !request.isRestoring
  }

  /// Throws if the pmxcfs of a Proxmox VE member is in no state for a change; returns warnings.
  private func checkMembers(for plan: ChangePlan) throws(SafeEditError) -> [String] {
    guard store.backend.distributes, !role.isPreview, !plan.phases.isEmpty else { return [] }
    // A record that can't be read is reported with those of other jobs.
    let isMoveUnfinished = (try? jobFolder.record())?.repair?.move != nil
    // Only new work is checked; a move that has begun must go on whatever pmxcfs does.
    if isMoveUnfinished { return [] }
    return try context.pmxcfsMemberCheck.run(keeping: plan.edit.candidate.nodeIDs)
  }
}
