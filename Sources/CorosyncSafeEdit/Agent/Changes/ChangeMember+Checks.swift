import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// The requests that come before anything is written.
extension ChangeMember {
  /// Takes care of the changes that dead programs have left.
  func settle() throws {
    let editor = live.editor()
    if let open = try editor.openEntries().first(where: \.isOfAllNodes) {
      try watch(over: open.id)
    } else {
      try ChangeRecovery(context: editor.context).finishOpenChanges()
    }
    // This closes the records of series that are over.
    _ = try editor.openSeries()
  }

  /// Starts a guard for a change on which no program is working, for example after a restart of the
  /// machine.
  func watch(over id: EntryID) throws {
    let journal = live.store.journal
    // A program that holds the change, but is stopped or hangs, does not count.
    let isWorkedOn = try journal.isHeldByLivingProcess(id) && live.stoppedHolder(of: id) == nil
    if isWorkedOn { return }
    let watcher = live.machine.startGuard(of: id, state: live.store.journal.directory.path)
    _ = watcher.isRunning(within: .seconds(5))
    // The guard goes on by itself; this agent only stops restarting it.
    watcher.dismiss()
  }

  /// Returns the objections of this machine, its links and its daemon to a content.
  ///
  /// The content itself has already been checked.
  func check(_ candidate: CheckChange) throws -> CheckChange.Reply {
    let editor = try editorToCheck(candidate)
    func prepare() throws(SafeEditError) -> PreparedEdit {
      let base = try editor.readFile().bytes
      let content = EditRequest.Content.candidate(Array(candidate.bytes), base: base)
      return try editor.prepare(EditRequest(content, command: "", user: 0))
    }
    var edit = try prepare()
    // Two objections may be only temporary: pmxcfs may still be updating the file, and links may
    // still be coming up. Each is checked again after a wait.
    if edit.objections.preflight.contains(where: { $0.check == .version }) {
      editor.context.awaitOwnPmxcfs()
      edit = try prepare()
    }
    if edit.objections.preflight.contains(where: { $0.check == .links }) {
      ChangePreparation(context: editor.context).waitForLinks()
      edit = try prepare()
    }
    recheck = Recheck(checked: edit, prepare: prepare)
    return CheckChange.Reply(
      objections: try objections(to: edit, candidate, editor),
      keyFile: editor.options.host?.keyDigest(of: edit.candidate))
  }

  /// Returns an editor that reads the content from which the sender has made a change.
  private func editorToCheck(_ candidate: CheckChange) throws -> SafeEditor {
    let editor = editor(forcing: candidate.forced)
    if let running = candidate.runningFile {
      return SafeEditor(editor.context.planning(from: editor.configuration(Array(running))))
    }
    guard try SharedFileUpdate(store: live.store).awaitArrival() else {
      throw NodeRefusal(
        "its pmxcfs has not received the previous change; to find the cause: "
          + "\(here: "corosync-edit doctor")")
    }
    return editor
  }

  /// Returns the objections of the first check that has any, since later ones often only repeat them.
  private func objections(
    to edit: PreparedEdit, _ candidate: CheckChange, _ editor: SafeEditor
  ) throws(SafeEditError) -> [Objection] {
    let steps = candidate.intermediateContents.map { Array($0) }
    let ofCluster = objectionsOfCluster(to: edit, through: steps, editor)
    if !ofCluster.isEmpty { return ofCluster }
    if let objection = try RunningIPVersionCheck(localNode: editor.localNode).objection(to: edit) {
      return [objection]
    }

    let forced = editor.perChange.checks.forcedByCaller
    let ofNames = ResolvedHostNames(addedBy: edit, editor.options.host?.resolver)
      .objections(comparedWith: candidate.hostNames)
      .filter { !forced.overrides($0) }
    if !ofNames.isEmpty { return ofNames }

    func daemonObjection(to bytes: [UInt8]) -> Objection? {
      if forced.contains(.daemonRefuses) { return nil }
      return live.machine.objection(to: bytes, in: store.journal.directory, advice: advice)
    }
    if let objection = daemonObjection(to: Array(candidate.bytes)) { return [objection] }
    return IntermediateFileCheck(check: editor.context.contentCheck)
      .objections(to: steps, of: edit, daemonObjection: daemonObjection)
  }

  /// Returns the hazards and the failed checks of the cluster; `steps` is empty for a single reload.
  private func objectionsOfCluster(
    to edit: PreparedEdit, through steps: [[UInt8]], _ editor: SafeEditor
  ) -> [Objection] {
    let found = (steps.isEmpty ? edit : edit.inSteps).objections
    var preflight = found.preflight
    // A change in steps may move a link that is dead. If this daemon was restarted after a host
    // name got its new address, it sees no move, and objects to the dead link. So objections about
    // links count only if there is one to the first step too.
    if !preflight.isEmpty, let first = steps.first, let state = edit.state {
      let ofStep = Preflight.findings(
        live: edit.live, candidate: editor.configuration(first), in: state)
      if !ofStep.map(\.check).contains(.links) { preflight.removeAll { $0.check == .links } }
    }
    // The content has no errors, from which hazards could follow.
    let hazards = found.hazards.independent(of: [])
    return hazards.map { Objection($0, in: edit.candidate) } + preflight.map { Objection($0) }
  }
}
