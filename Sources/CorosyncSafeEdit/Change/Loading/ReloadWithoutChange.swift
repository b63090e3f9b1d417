import CorosyncConf
import CorosyncStore

/// Makes all members load files that no change of this program has written.
struct ReloadWithoutChange: UsesEditContext {
  /// The change from the running configuration to the file.
  struct Checked {
    let edit: PreparedEdit

    /// The file that the members run, if that shows that none of them has run the new one.
    let replaced: Configuration?
  }

  let context: EditContext

  /// Reloads and verifies; returns nil if no running daemon uses the file.
  ///
  /// With `showingPlan`, the observer is shown the change before the reload, or is asked.
  func run(showingPlan: Bool) throws(SafeEditError) -> ReloadOutcome? {
    guard let cluster, let edit = try showingPlan ? confirmedReload() : check()?.edit else {
      return nil
    }
    if options.isDryRun {
      return ReloadOutcome(of: edit, reasons: ["a dry run makes no reload"], state: edit.state)
    }
    let needsRestart = edit.plan.restart != nil
    let warningsOfRecord = needsRestart ? try recordSettingsInUse(in: edit.state) : []
    // Rehearsals stay off the ports of new links until this function returns.
    let ports = reservePorts(for: edit)
    defer { withExtendedLifetime(ports) {} }
    let result = context.loader(cluster: cluster)
      .loadAndVerify(edit.candidate, over: edit.live, before: edit.state)
    return ReloadOutcome(
      of: edit, reasons: result.reasons + result.warnings, state: result.state,
      warnings: warningsOfRecord)
  }

  /// Returns a result of ``check()`` to which the observer has agreed, and which is still current.
  ///
  /// After a person's answer all checks are repeated, since a reload loads what was edited meanwhile.
  private func confirmedReload() throws(SafeEditError) -> PreparedEdit? {
    var confirmed: PreparedEdit?
    for _ in 1...ChangeAttempt.limit {
      guard let edit = try checkAndReview() else { return nil }
      if options.isDryRun {
        observer.report(.planned(edit.preview))
        return edit
      }
      if let confirmed {
        if edit.bytes == confirmed.bytes, edit.isCovered(by: confirmed) { return edit }
        observer.report(.checkingAgain)
      }
      let start = clock.uptime()
      guard observer.confirm(edit.preview) else { throw .declined(edit) }
      let wasAnsweredAtOnce = clock.uptime() - start < .milliseconds(500)
      if wasAnsweredAtOnce { return edit }
      confirmed = edit
    }
    throw .clusterChanged
  }

  /// Returns the result of ``check()`` with what its plan needs; throws if a new change is refused.
  func checkAndReview() throws(SafeEditError) -> PreparedEdit? {
    guard let checked = try check() else { return nil }
    var edit = checked.edit
    var change = ReviewedChange(edit, over: checked.replaced, besides: WorkOfCaller(), context)
    change.isOnlyReloaded = true
    let meaning = ChangeReview(of: change).adding(ChangeReview(objections: edit.checks.risks))
    if checked.replaced != nil { try meaning.refuseObjections(except: perChange.forced) }
    var review = meaning.withoutRefusal
    if options.reach != nil, edit.preflight.contains(where: { $0.check == .members }) {
      review.notes.append("a node whose corosync is stopped gets the file afterwards, if it can")
    }
    edit.presentation = PreparedEdit.Presentation(
      review: review,
      workloads: localNode.setup.machine?.workloads())
    return edit
  }

  /// Lets all members note the values that only a restart will replace; returns warnings.
  private func recordSettingsInUse(in state: ClusterState?) throws(SafeEditError) -> [String] {
    var failed: [String] = []
    if (try? recordOwnSettingsInUse()) == nil { failed.append("this node") }
    if let (group, missing) = try context.members.connect(in: state, besides: state?.localNode) {
      let answers = group.ask(RecordSettingsInUse(), within: .seconds(30))
      failed += answers.filter { !$0.answer.isDone }.map(\.node.label) + missing.map(\.label)
    }
    if failed.isEmpty { return [] }
    return [
      "the pending restart was not recorded on \(list(failed.map { escaped($0) })), so restart all "
        + "nodes without --if-needed"
    ]
  }

  /// Records the values that a reload of the file will hide, unless they are on record already.
  func recordOwnSettingsInUse() throws {
    if try knowsContentAtStart() { return }
    let file = try liveConfiguration()
    let loaded = try (try? silentFinder.ownContent())?.file ?? running(besides: file)
    let waiting = Plan(from: loaded, to: file, rules: HazardRuleSet([])).steps
      .filter(\.effect.isRestart)
    if waiting.isEmpty { return }
    let inUse = try file.document.undoing(waiting.map(\.change))
    try SettingsInUse(in: store.journal.directory).record(inUse.bytes)
  }

  /// Returns the change from the running configuration to the file; throws if it is refused.
  func check() throws(SafeEditError) -> Checked? {
    guard let before = try clusterState() else { return nil }
    if let (group, _) = try context.members.connect(in: before) {
      // This waits for unfinished changes, and throws if the members have different files.
      _ = try context.openChangeWait.states(of: group)
    }
    let snapshot = try rethrowing(store.read())
    let configuration = configuration(snapshot.bytes)
    try refuseDifferentCopies(of: configuration, in: before)
    if store.backend.distributes, let reach = options.reach {
      _ = try context.keyFiles.requireSameKeys(
        for: configuration, in: before, by: reach)
    }

    let loaded = try running(besides: configuration)
    // The map alone does not show keys that the file has lost, or that a refused reload has deleted.
    var runningFile: RunningFile?
    var warnings: [String] = []
    do throws(SafeEditError) {
      runningFile = try RunningFileFinder(context: context).findAfterSettling()
    } catch {
      warnings = [error.warningOfUnknownEdits]
    }

    // It is no fault that the daemon runs another `config_version`: the reload corrects that.
    var edit = context.contentCheck.check(
      configuration, over: loaded, snapshot, before, addedLine: nil,
      running: runningFile?.configuration,
      accepting: [.version], isWritten: false)
    // A reload changes nothing in the file, so its request is empty.
    let request = EditRequest(.operations([]), command: "", user: 0)
    let situation = Situation(request: request, edit: edit, work: .reload)
    try context.nameLookupCheck.refuseUnansweredNames(of: loaded, keptIn: configuration)
    // Planning throws if there are objections to the reload.
    _ = try ChangePlan(for: situation, allowing: [], context.planOptions)

    warnings += edit.warningsOfSingleReload
    warnings += QuorumDip.warnings(through: [loaded, configuration], in: before)
    warnings += try checkMachines(
      for: edit, loading: configuration, over: loaded, from: before.localNode)
    let links = try risksOfLinks(in: edit)
    edit.checks = NodeChecks(notes: links.notes, risks: links.risks)
    edit.checks.warn(warnings)
    edit.pendingKeys = context.restartForecast.keys(after: edit)
    let isNew = runningFile?.isNew(configuration) == true
    return Checked(edit: edit, replaced: isNew ? runningFile?.configuration : nil)
  }

  /// Returns the findings of ``LinkRisks``, for which all members are asked if they can be.
  private func risksOfLinks(in edit: PreparedEdit) throws(SafeEditError) -> LinkPreflight.Findings {
    guard let links = LinkPreflight(of: edit, context), let state = edit.state,
      let machine = localNode.setup.machine
    else { return LinkPreflight.Findings() }
    let group = try context.members.connect(in: state)?.group
    return try links.risks(on: group.map { .members($0) } ?? .thisNode(state.localNode, machine))
  }

  /// Checks the name lookups, hosts and links of the members; returns warnings.
  private func checkMachines(
    for edit: PreparedEdit, loading file: Configuration, over loaded: Configuration,
    from local: NodeID
  ) throws(SafeEditError) -> [String] {
    var warnings = try context.nameLookupCheck
      .run(loading: [file], over: loaded, hasRollback: false)
    warnings += try context.memberHostCheck.check(edit)
    // Some members may already run the file, and a rehearsal would find their ports occupied.
    if let machine = localNode.setup.machine, let links = LinkPreflight(of: edit, context) {
      warnings += try links.withoutProbes.run(on: .thisNode(local, machine)).warnings
    }
    return warnings
  }

  /// Throws if a daemon of Proxmox VE would load a local copy that is not the shared file.
  private func refuseDifferentCopies(
    of file: Configuration, in state: ClusterState
  ) throws(SafeEditError) {
    let copies = context.copies()
    if let fault = try copies.ownFault(besides: file) {
      throw .impossible(fault.reason, instead: fault.advice.text)
    }
    let others = state.joinedIDs.subtracting([state.localNode])
    let different = copies.faultsOfOthers(besides: file, of: others).faults.map { fault in
      DifferentFile(label: fault.node, bytes: fault.copy ?? [], own: file.document.bytes)
    }
    guard different.isEmpty else { throw .differentFiles(different) }
  }
}
