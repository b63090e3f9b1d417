import CorosyncConf
import CorosyncStore
import SystemPackage

/// The phase that replaces edits by hand.
extension ObservedMembers {
  /// Runs the phases of a checked plan, except those that a job runs afterwards.
  ///
  /// Returns nil, with nothing written, if another program was faster.
  func run(_ plan: ChangePlan) throws(SafeEditError) -> FileOutcome? {
    // A single write is rechecked under its lock. The steps of a series know only their own part.
    if plan.phases.first != .write {
      try commit.recheck(situation.edit, on: files, situation.request)
    }
    guard plan.phases.first == .restoreRunningFile, let transition = situation.transition else {
      return try bringIntoEffect(plan)
    }
    return try run(plan, after: transition)
  }

  /// Puts the running file back, and then runs the rest of a plan; nil if the files have changed.
  private func run(_ plan: ChangePlan, after transition: Transition) throws(SafeEditError)
    -> FileOutcome?
  {
    // This also leaves the connections to the nodes for the next step.
    try files?.waitForOtherChange()
    let edit = plan.edit
    let firstStep = edit.intermediateContents.first.map(configuration)
    let replacer = UnloadedEditReplacer(
      context: context, running: transition.running,
      completedFile: transition.completion?.file,
      includedEdit: transition.replaced.first { $0.isOwn && !$0.isDiscarded },
      pinnedNames: firstStep.map { namesPinned(from: edit.live, to: $0, edit.state) } ?? [:])
    switch try replacer.run() {
    case .outdated:
      observer.report(.startingOver)
      return nil
    case .failed(let reasons):
      let outcome = EditOutcome(.uncertain(reasons: reasons), edit, state: try? clusterState())
      return .single(outcome.adding(savedEdits(transition.replaced)))
    case .replaced(let file, let state) where edit.isUnchanged || plan.phases.contains(.stopAll):
      let saved = savedEdits(transition.replaced.filter(\.isDiscarded))
      return .single(
        EditOutcome(
          .verified, edit, version: file.configVersion, nodes: plan.checks.nodes, state: state,
          warnings: plan.checks.warnings + edit.handEdits.rebuildWarnings + saved))
    case .replaced(let file, _):
      let outcome = write(edit, over: file)
      return outcome.adding(
        savedEdits(transition.replaced.filter { $0.isDiscarded || !outcome.isSuccess }))
    }
  }

  /// Makes the confirmed change, now that the files are what the cluster runs.
  private func write(_ edit: PreparedEdit, over file: Configuration) -> FileOutcome {
    // Nobody is asked again, so the change must be as safe as the user was told.
    let context = context.adjusting { perChange in
      perChange.needsOwnCopies = edit.delivery.promisesRollback
      perChange.checks.alreadyChecked.insert(.nameLookups)
    }
    let request = situation.request.with(.candidate(edit.bytes, base: file.document.bytes))
    do {
      // The restored file can have another `config_version`, so the steps are planned from it.
      return try ChangeAttempt.repeating(request, from: .file, in: context) {
        attempt throws(SafeEditError) in
        guard
          var members = try Self.read(
            for: request, allowing: methods.subtracting(.restart), attempt, context),
          let plan = try members.planWithoutReview()
        else { return .needsAllMembers }
        if plan.changesFile, let reason = observer.interruption { throw .interrupted(reason) }
        return members.end(with: try members.bringIntoEffect(plan))
      }
    } catch {
      // The files no longer have the edit, so "nothing was written" would be wrong.
      let state = try? clusterState()
      let runsFile = state?.versionsOfMembers.allSatisfy { $0 == file.version } == true
      let reasons = error.reasons.map(\.description)
      let isInterruption = if case .interrupted = error { true } else { false }
      observer.report(.rollingBack(reasons, isInterruption: isInterruption))
      return .single(
        EditOutcome(
          runsFile ? .rolledBack(reasons: reasons) : .uncertain(reasons: []), edit,
          version: file.configVersion, state: state))
    }
  }

  /// Returns the warnings for edits that are no longer on disk, and that are not in effect.
  private func savedEdits(_ edits: [UnloadedEdit]) -> [String] {
    edits.map { edit in
      "the edit of \(edit.place) is saved as \(escaped(store.pathOfSavedEdit(edit.bytes).string))"
    }
  }
}
