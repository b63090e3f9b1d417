import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// A change whose content the file already has, but which the cluster may not run.
struct UnloadedChangeLoader: UsesEditContext {
  let context: EditContext
  let mode: PerChangeOptions

  private var copies: ProxmoxFileCopies {
    ProxmoxFileCopies(context: context, highestOfOthers: mode.highestCopyVersion)
  }

  /// Completes a change that does not alter the file; the cluster loads the file now if it does not
  /// run it.
  ///
  /// The file was written without a reload, or the reload failed.
  func finish(
    _ edit: PreparedEdit, _ request: EditRequest, isConfirmed: Bool
  ) throws(SafeEditError) -> EditOutcome {
    guard cluster != nil, let state = edit.state else {
      return EditOutcome(.unchanged, edit, state: edit.state)
    }
    let running = try running(besides: edit.live)
    let wanted = wanted(by: request, over: running, edit.live)
    func isSame(_ old: Configuration, _ new: Configuration) -> Bool {
      old.runsLike(new, isExact: request.setsVersion)
    }
    let runEverywhere = state.joined.allSatisfy { $0.configVersion == state.loadedVersion ?? 0 }
    if runEverywhere, let wanted, isSame(running, wanted) {
      return EditOutcome(.unchanged, edit, state: state)
    }
    let isAllWanted = wanted.map { isSame($0, edit.live) } ?? false
    guard isAllWanted || mode.forced.contains(Preflight.Check.version.rawValue) else {
      throw .refused(notLoaded(edit))
    }
    return try load(edit, request, running, state, isConfirmed: isConfirmed)
  }

  /// Returns the configuration that the cluster would run with only this change; nil if it can't be
  /// made.
  private func wanted(
    by request: EditRequest, over running: Configuration, _ live: Configuration
  ) -> Configuration? {
    guard case .operations(let operations) = request.content else { return live }
    return (try? operations.reduce(running.document) { try $1.apply(to: $0) })
      .map { Configuration($0) }
  }

  /// Returns the change with the objection that its reload would bring other changes into effect
  /// too.
  private func notLoaded(_ edit: PreparedEdit) -> PreparedEdit {
    let finding =
      edit.preflight.first { $0.check == .version }
      ?? Preflight.Finding(
        check: .version,
        message:
          "the file already has this change and others, but the cluster has not loaded them",
        risk: "the reload brings all of them into effect", advice: Preflight.adviceToReload)
    var refused = edit
    refused.objections = Objections(findings: [], hazards: [], preflight: [finding])
    return refused
  }

  private func load(
    _ edit: PreparedEdit, _ request: EditRequest, _ running: Configuration, _ state: ClusterState,
    isConfirmed: Bool
  ) throws(SafeEditError) -> EditOutcome {
    // Nodes of Proxmox VE keep their copies until the file has a higher `config_version`. With the
    // same number, it would also be unclear which content runs.
    let copyFault = try copies.ownFault(besides: edit.live)
    if copyFault != nil || state.loadedVersion == edit.live.configVersion {
      return try SingleChange(context: context, mode: mode)
        .run(try raisingVersion(of: edit, state, request), isConfirmed: isConfirmed)
    }
    let loading = RuleAndHazardCheck(context: context, mode: mode).check(
      edit.live, over: edit.live, edit.snapshot, state, addedLine: nil, running: running,
      accepting: [.version], isWritten: false)
    guard loading.objections.isEmpty else { throw .refused(loading) }
    if options.isDryRun { return EditOutcome(.dryRun, loading, state: state) }
    guard isConfirmed || observer.confirm(loading) else { throw .declined(loading) }
    if let reason = observer.interruption { throw .interrupted(reason) }
    guard let reloaded = try ReloadWithoutChange(context: context, mode: mode).run() else {
      return EditOutcome(.unchanged, edit, state: state)
    }
    return EditOutcome(
      reloaded.reasons.isEmpty ? .verified : .uncertain(reasons: reloaded.reasons), loading,
      state: reloaded.state,
      warnings: [
        "the file already had this change, but the cluster did not run it; it is loaded now"
      ])
  }

  /// Returns a change of only `config_version`.
  private func raisingVersion(
    of edit: PreparedEdit, _ state: ClusterState, _ request: EditRequest
  ) throws(SafeEditError) -> EditRequest {
    let inUse = try copies.versionsInUse(by: [edit.live], in: state)
    let next = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit).version
    return request.with(.operations([SetKey(.configVersion, to: "\(next)")]))
  }
}
