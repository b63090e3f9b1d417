import CorosyncConf
import CorosyncStore

/// Makes or undoes one step of a series; a dry run makes all checks of the step, and writes nothing.
struct SeriesStepMaker: UsesEditContext {
  let context: EditContext
  let series: ChangeSeries

  /// Returns nil if someone else has changed the file, so that it lacks the content before the step.
  func make(_ step: SeriesStep) throws(SafeEditError) -> EditOutcome? {
    let plan = series.plan
    let old = plan.contents[step.isUndone ? step.number : step.number - 1]
    let new = plan.contents[step.isUndone ? step.number - 1 : step.number]
    try context.openChangeWait.awaitSharedFile()
    let pause = plan.pause(before: step)
    if pause > .zero, !options.isDryRun { cluster?.rest(for: pause) }
    let live = try rethrowing(store.read()).bytes
    guard ContentPosition(of: document(live), in: [old]) != nil else { return nil }
    let command = SeriesStepJournalCommand.text(for: step, of: plan.purpose)
    let origin = EditRequest(.operations([]), command: command, user: plan.user, login: plan.login)
    var content = new
    // The first step may have replaced host names with the addresses in use. Its undo keeps those
    // addresses, because the daemons refuse names that resolve to other ones.
    if step.isUndone, step.number == 1 {
      let first = configuration(new)
      content = first.pinning(try outdatedNames(in: first)).document.bytes
    }
    return try SeriesStepWriter(context: context.with(perChangeOptions(of: step)))
      .write(content, over: live, by: origin)
  }

  /// Returns the options of the whole change, adapted to one of its steps.
  private func perChangeOptions(of step: SeriesStep) throws(SafeEditError) -> PerChangeOptions {
    let place = Change.Step(
      purpose: series.plan.purpose, number: step.number, count: step.count,
      isUndone: step.isUndone)
    var perChange = perChange
    perChange.role = .seriesStep(series, place, whole: role)
    perChange.checks.waive(perChange.role.waivedChecks)
    // The user confirms the series as a whole, and so only one of its steps.
    if step.isUndone || step.number != series.plan.stepToConfirm { perChange.confirmWithin = nil }
    if series.plan.changesOnlyTemporaryPings(inStep: step.number) {
      // The change as a whole has passed these checks; it may be about to remove a dead link.
      perChange.checks.waive([.links, CheckName(RuleID.valueBreaksCluster)])
      perChange.checks.acceptsDeadLinks = true
    }
    if step.isUndone {
      perChange.checks.waiveForRollback()
      // A link that no longer works must not prevent the others from being restored.
      perChange.checks.acceptsDeadLinks = true
    }
    if try lacksOnlyNodesThatComeOrGo() {
      perChange.checks.waive([.members])
    }
    return perChange
  }

  /// True if the series adds or removes nodes, and all other nodes are members.
  private func lacksOnlyNodesThatComeOrGo() throws(SafeEditError) -> Bool {
    let plan = series.plan
    let before = QuorumSettings(configuration(plan.contents[0])).ids
    let after = QuorumSettings(configuration(plan.contents[plan.titles.count])).ids
    guard before != after, let members = try clusterState()?.joinedIDs else { return false }
    return members.isSuperset(of: before.intersection(after))
  }
}
