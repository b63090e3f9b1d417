import CorosyncStore
import SystemPackage

extension SafeEditor {
  /// Ends whatever is unfinished on this machine, as `corosync-edit recover` does.
  ///
  /// That is a job such as a restart, or else the interrupted changes and then their series.
  ///
  /// - Parameter direction: Whether to finish the work, roll its steps back, or only close it.
  /// - Returns: The results, which include failures.
  /// - Throws: ``SafeEditError`` if a program is still at work, or if the work can't go this way.
  public func recoverAll(_ direction: SeriesDirection = .onward) throws(SafeEditError)
    -> RecoveryOutcome
  {
    var caller = LibraryCaller(editor: self, direction: direction)
    let hasJob = isOfDaemon && JobRunner.hasWork(path: caller.path, state: caller.state, direction)
    do {
      return try RecoveryRunner(direction, hasJob: hasJob, reachesOtherNodes: options.reach != nil)
        .run(for: &caller)
    } catch {
      throw error as? SafeEditError ?? .objected([Objection(error)])
    }
  }
}

/// The caller of a recovery that has its editor already, and prints nothing.
private struct LibraryCaller: RecoveryCaller {
  let editor: SafeEditor
  let direction: SeriesDirection

  /// The file of a job; nil leaves the choice to corosync, which the job may have stopped.
  var path: String? {
    let store = editor.store
    return store.isOfProxmox || editor.context.daemon == nil ? nil : store.file.path.string
  }

  var state: FilePath { editor.store.journal.directory.path }

  func makeJobRunner() throws -> JobRunner {
    try rethrowing(
      JobRunner(
        for: editor.request(for: []), path: path, state: state, options: editor.options,
        observer: editor.observer))
  }

  func willResume(_ job: PreparedJob) throws {
    try job.context.runner.requireConfirmation(toResume: job, direction)
  }

  func makeEditor() -> SafeEditor { editor }
  func willBegin(_ stage: RecoveryRunner.Stage) {}
  func didRecover(_ changes: [Recovery], leaving series: ChangeSeries?) {}
}
