import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The differences between a running cluster and a configuration, without `config_version`.
struct RunningDifference {
  private let changes: [ConfigurationDifference.Change]

  /// Compares two configurations; `isExact` includes `config_version`.
  init(from old: Configuration, to new: Configuration, isExact: Bool = false) {
    let version = ConfigurationPath.configVersion.names
    changes = ConfigurationDifference(from: old, to: new, in: RunningDocument.sections).changes
      .filter { isExact || $0.name != version }
  }

  var isEmpty: Bool { changes.isEmpty }
}

/// Changes whose content the file already has.
extension SafeEditor {
  /// Completes a change that does not alter the file; the cluster loads the file now if it does not
  /// run it.
  ///
  /// The file was written without a reload, or the reload failed.
  func finishUnchanged(
    _ edit: PreparedEdit, _ request: EditRequest, isConfirmed: Bool
  ) throws(SafeEditError) -> EditOutcome {
    guard cluster != nil, let state = edit.state else {
      return outcome(.unchanged, edit, state: edit.state)
    }
    let running = try running(besides: edit.live)
    let wanted = wanted(by: request, over: running, edit.live)
    func isSame(_ old: Configuration, _ new: Configuration) -> Bool {
      RunningDifference(from: old, to: new, isExact: request.setsVersion).isEmpty
    }
    let runEverywhere = state.joined.allSatisfy { $0.configVersion == state.loadedVersion }
    if runEverywhere, let wanted, isSame(running, wanted) {
      return outcome(.unchanged, edit, state: state)
    }
    let isAllWanted = wanted.map { isSame($0, edit.live) } ?? false
    guard isAllWanted || options.forced.contains(Preflight.Check.version.rawValue) else {
      throw .refused(notLoaded(edit, state))
    }
    return try load(edit, request, running, state, isConfirmed: isConfirmed)
  }

  /// Returns the configuration that the cluster would run with only this change; nil if it can't be
  /// made.
  private func wanted(
    by request: EditRequest, over running: Configuration, _ live: Configuration
  ) -> Configuration? {
    guard case .operations(let operations) = request.content else { return live }
    var document = running.document
    for operation in operations {
      guard let changed = try? operation.apply(to: document) else { return nil }
      document = changed
    }
    return Configuration(document)
  }

  /// Returns the change with the objection that its reload would bring other changes into effect
  /// too.
  private func notLoaded(_ edit: PreparedEdit, _ state: ClusterState) -> PreparedEdit {
    let known = edit.preflight.first { $0.check == .version }
    let finding =
      known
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
    let copyFault = try nodeCopyFault(besides: edit.live)
    if copyFault != nil || state.loadedVersion == edit.live.configVersion {
      return try runOnce(try raisingVersion(of: edit, state, request), isConfirmed: isConfirmed)
    }
    let loading = check(
      edit.live, over: edit.live, edit.snapshot, state, addedLine: nil, running: running,
      accepting: [.version], isWritten: false)
    guard loading.objections.isEmpty else { throw .refused(loading) }
    if options.isDryRun { return outcome(.dryRun, loading, state: state) }
    guard isConfirmed || observer.confirm(loading) else { throw .declined(loading) }
    if let reason = observer.interruption { throw .interrupted(reason) }
    guard let reloaded = try reload() else { return outcome(.unchanged, edit, state: state) }
    return outcome(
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
    let inUse =
      [edit.live.configVersion, state.loadedVersion].compactMap(\.self)
      + state.joined.compactMap(\.configVersion) + (try versionsOfProxmox(in: [edit.live]))
    let next = try rethrowing(SetConfigVersion.after(inUse), as: SafeEditError.edit).version
    return EditRequest(
      .operations([SetKey(.configVersion, to: "\(next)")]), command: request.command,
      user: request.user, login: request.login)
  }
}
