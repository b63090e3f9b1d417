import CorosyncStore
import SystemPackage

/// Checks and runs the restart that brings a change into effect.
struct ChangeRestarter {
  private let runner: JobRunner

  /// Throws if the options keep the change from being final on all nodes.
  init(_ editor: SafeEditor, _ request: EditRequest) throws(SafeEditError) {
    var options = editor.options
    guard options.isLoaded, !options.leavesOthers, options.confirmWithin == nil else {
      throw .impossible(
        "a restart requires a change that all nodes load without waiting for confirmation",
        instead: "make the change first, and restart when it is final")
    }
    options.unifiesFiles = false
    let store = editor.store
    // On Proxmox VE the file in use depends on whether corosync runs.
    let path = store.isOfProxmox ? nil : store.file.path.string
    runner = try rethrowing(
      JobRunner(
        for: request, path: path, state: store.journal.directory.path, options: options,
        observer: editor.observer))
  }

  /// Returns the effects of the restart that will follow a change; throws if it would be refused.
  func check(after edit: PreparedEdit) throws(SafeEditError) -> [String] {
    if edit.isUnchanged { return [] }
    return try runner.prepare(.restart(after: edit)).notes
  }

  /// Runs a job; `asks` is false if the user has agreed to it along with the change.
  func run(_ job: ClusterJob, asks: Bool) -> ChangeOutcome.Restart {
    do {
      let prepared = try runner.prepareWork(for: job)
      let restart = PreparedRestart(edit: prepared.edit, notes: prepared.notes, wasAnnounced: !asks)
      if prepared.hasWork, !runner.observer.confirmRestart(restart) { return .declined }
      let outcome = try prepared.run()
      if let refusal = outcome.refusal { return .refused(refusal) }
      return .ran(outcome)
    } catch {
      return .refused(error)
    }
  }
}
