import CorosyncConf
import CorosyncStore

/// Finds what only a user has to know about a plan, and what refuses only work that has not begun.
struct PlanReviewer: UsesEditContext {
  struct Review {
    /// The part of the plan that follows from a ``ChangeReview``.
    let shown: ShownPlan

    /// The warnings about the pmxcfs of the members, one clause each.
    let warningsOfMembers: [String]
  }

  let context: EditContext
  let request: EditRequest
  let methods: ChangeMethods

  /// True if the machines were renumbered first, so that the change must not be refused for its meaning.
  let isOfRenumbering: Bool

  /// See ``ChangePipeline/notesOfCopy``.
  let notesOfCopy: [String]

  /// Throws if the meaning of a change refuses it, or if the members are in no state for new work.
  func review(_ plan: ChangePlan) throws(SafeEditError) -> Review {
    Review(shown: try reviewMeaning(of: plan), warningsOfMembers: try checkMembers(for: plan))
  }

  /// Returns the keys that will wait for a restart after a checked plan; nil if there is nothing to
  /// find out.
  func pendingKeys(after plan: ChangePlan) -> PendingKeys? {
    let isDaemonRunning = plan.edit.state != nil
    guard plan.changesFile, isDaemonRunning, plan.edit.pendingKeys == nil else { return nil }
    return context.restartForecast.keys(after: plan.edit)
  }

  /// Returns what the screen needs besides a checked plan; nil if that leaves the file as it is.
  func presentation(of plan: ChangePlan, _ review: Review?) -> PreparedEdit.Presentation? {
    guard plan.changesFile, let review else { return nil }
    let concernsCluster = cluster != nil || isOfRenumbering
    return PreparedEdit.Presentation(
      review: review.shown, workloads: concernsCluster ? localNode.setup.machine?.workloads() : nil,
      isOfWholeFile: request.isOfWholeFile)
  }

  private func reviewMeaning(of plan: ChangePlan) throws(SafeEditError) -> ShownPlan {
    // The copy of another node's file only catches up with changes that the cluster has made.
    if case .copy = request.content {
      var shown = ShownPlan()
      shown.notes = notesOfCopy
      return shown
    }
    guard plan.changesFile else { return ShownPlan() }
    var change = ReviewedChange(plan.edit, besides: request.work, context)
    change.restartsCorosync = methods.contains(.restart)
    // The nodes of a machine's first file are not added to a cluster, nor is the example's removed.
    let isFirstFile = plan.edit.isForNextStart && plan.edit.live.isExample
    let review = isFirstFile ? DeviceReview(change).review : ChangeReview(of: change)
    let bringsNodesTogether = isOfRenumbering || options.unifiesFiles
    let onlyLoadsFile = plan.phases.contains(.reload)
    if change.isLoaded, !bringsNodesTogether, !onlyLoadsFile {
      try review.refuseObjections(except: perChange.forced)
    }
    var shown = review.withoutRefusal
    if change.isLoaded, !isOfRenumbering { shown.afterwards += plan.edit.tasksForAbsentNodes }
    shown.warn([warningOfOlderCopy(in: plan.edit)].compactMap(\.self))
    return shown
  }

  /// Returns nil unless a file of unknown origin undoes the last change, and does not own the cluster.
  private func warningOfOlderCopy(in edit: PreparedEdit) -> String? {
    guard case .candidate(let bytes, base: nil) = request.content, request.versionRole != .ignored
    else { return nil }
    return OutdatedBaseCheck(localNode: localNode)
      .warning(about: configuration(bytes), edit.live, edit.snapshot)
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
