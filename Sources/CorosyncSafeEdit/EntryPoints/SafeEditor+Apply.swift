import CorosyncConf
import CorosyncStore

extension SafeEditor {
  /// Brings a change into effect in whichever way it needs, as the commands do.
  ///
  /// A change that may take steps or a restart first waits for others like it, on any node. So if
  /// all nodes make the same call at once, one does the work, and the others find nothing to do.
  /// An unfinished series with the same result is continued.
  ///
  /// The change is planned from the file that the cluster runs. An edit on disk that was never
  /// loaded is saved and replaced if the change includes it, or if corosync can't start with it. Any
  /// other such edit makes this throw.
  ///
  /// If ``ChangeMethods/steps`` is allowed, and the change only moves a link off a network that is
  /// already dead, corosync is restarted on all nodes with the new addresses.
  ///
  /// This blocks the thread. In asynchronous code, call ``applyAsync(_:allowing:)``.
  ///
  /// - Parameters:
  ///   - request: The change.
  ///   - methods: The means that may be used besides a reload.
  /// - Returns: The result, which includes problems of the restart, and those after the file was replaced.
  /// - Throws: ``SafeEditError`` if the change of the file is refused, and nothing was written.
  public func apply(_ request: EditRequest, allowing methods: ChangeMethods = [])
    throws(SafeEditError) -> ChangeOutcome
  {
    guard !methods.isEmpty, !options.isDryRun, let turn = try CommandTurn(for: self) else {
      return try applyNow(request, methods)
    }
    defer { turn.end() }
    return try withRestartedDaemon().applyNow(request, methods)
  }

  private func applyNow(_ request: EditRequest, _ methods: ChangeMethods) throws(SafeEditError)
    -> ChangeOutcome
  {
    let request = methods.contains(.steps) ? request.recognizingMovedLink : request
    // Without a daemon, nothing would load the steps.
    let methods = cluster == nil || options.isPreview ? methods.subtracting(.steps) : methods
    guard methods.contains(.restart) else {
      return ChangeOutcome(file: try changeFile(request, methods))
    }
    let restarter = try ChangeRestarter(self, request)
    // The change would reach only this node's file, even if an unfinished restart could go on.
    guard cluster != nil else {
      return ChangeOutcome(restart: .refused(JobContext.noCluster.error))
    }
    let (survey, transition) = try RouteRunner(context: context, methods: methods).draft(request)
    // If the change is refused, `changeFile` says so after it has waited for open changes.
    if case .stopAll(let edit)? = try? Route(survey, allowing: methods, options) {
      guard let transition else {
        return ChangeOutcome(restart: restarter.run(.restart(with: request.content), asks: true))
      }
      return try stopAll(for: edit, after: transition, restarter)
    }
    var outcome = ChangeOutcome()
    do {
      // Nothing may be written if the restart would be refused.
      outcome.restartNotes = try restarter.check(after: survey.edit)
    } catch {
      return ChangeOutcome(restart: .refused(error))
    }
    let file = try changeFile(request, methods, restartNotes: outcome.restartNotes)
    outcome.file = file
    guard file.isSuccess else { return outcome }
    if !options.isDryRun { observer.willRestart(after: file) }
    // Only with the new file can the nodes tell which of them need a restart.
    let job: ClusterJob =
      options.isDryRun ? .restart(after: survey.edit) : .restart(onlyIfNeeded: true)
    outcome.restart = restarter.run(job, asks: outcome.restartNotes.isEmpty)
    return outcome
  }

  /// Puts the running file back, and then stops all nodes for a change.
  ///
  /// The job restores the file from before it if it fails, and that must not be an unloaded edit.
  private func stopAll(
    for edit: PreparedEdit, after transition: TransitionRunner, _ restarter: ChangeRestarter
  ) throws(SafeEditError) -> ChangeOutcome {
    if options.isDryRun {
      return ChangeOutcome(file: .single(EditOutcome(.dryRun, edit, state: edit.state)))
    }
    let restored = try transition.restoreRunningFile()
    guard restored.isSuccess else { return ChangeOutcome(file: restored) }
    let content = EditRequest.Content.candidate(edit.bytes, base: edit.snapshot.bytes)
    return ChangeOutcome(restart: restarter.run(.restart(with: content), asks: true))
  }

  private func changeFile(
    _ request: EditRequest, _ methods: ChangeMethods, restartNotes: [String] = []
  ) throws(SafeEditError) -> FileOutcome {
    // A cluster that has lost its network needs a repair, because no reload reaches its nodes.
    if methods.contains(.steps) || request.movedLink != nil, !options.isPreview,
      let outcome = try MovedNetwork(context: context, request: request)?.run()
    {
      return .single(outcome)
    }
    return try RouteRunner(context: context, methods: methods, restartNotes: restartNotes).run(
      request)
  }

  /// Returns an editor with this node's daemon, if another command was just restarting that.
  private func withRestartedDaemon() throws(SafeEditError) -> SafeEditor {
    guard options.isFileOfStoppedDaemon else { return self }
    let journal = store.journal
    let live = try rethrowing(
      StoreAndDaemon(path: nil, state: journal.directory.path, command: journal.process.command))
    return live.cluster == nil ? self : live.editor(options, observer: observer)
  }
}
