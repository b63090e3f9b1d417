public import CorosyncConf
import CorosyncStore
import Glibc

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
  /// If ``ChangeMethods/steps`` is allowed, and the change only gives nodes the addresses that their
  /// machines have already, corosync restarts on the nodes that have dropped out. A quorate
  /// partition keeps running meanwhile.
  ///
  /// If corosync is stopped on this node, and the quorate partition runs the requested settings, this
  /// node gets that partition's file, with its `config_version`.
  ///
  /// Another node whose corosync is stopped gets the final file for its next start. A quorum device
  /// that the change adds is started, if the nodes are ready for it.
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
    let mayRunJob = !methods.isEmpty || mayStartDevice(for: request)
    guard mayRunJob else { return try applyNow(request, methods) }
    return try inTurn { editor throws(SafeEditError) in try editor.applyNow(request, methods) }
  }

  /// Applies operations in order, like ``apply(_:allowing:)-(EditRequest,_)``.
  ///
  /// The journal records them with the name of this program and its user.
  ///
  /// - Parameters:
  ///   - operations: The changes of the file.
  ///   - methods: The means that may be used besides a reload.
  /// - Returns: The result, which includes problems of the restart, and those after the file was replaced.
  /// - Throws: ``SafeEditError`` if the change of the file is refused, and nothing was written.
  public func apply(_ operations: any EditOperation..., allowing methods: ChangeMethods = [])
    throws(SafeEditError) -> ChangeOutcome
  {
    try apply(request(for: operations), allowing: methods)
  }

  /// Returns the tasks after a change, if the caller has done other work than it had planned.
  package func tasksLeft(after outcome: ChangeOutcome, besides work: WorkOfCaller)
    -> [ShownPlan.Tasks]
  {
    guard let edit = outcome.plannedEdit else { return [] }
    return ChangeReview(of: ReviewedChange(edit, besides: work, context)).shown.afterwards
      + edit.tasksForAbsentNodes
  }

  /// Returns the tasks that an earlier program's change leaves; empty unless it has succeeded.
  package func tasksLeft(afterFinishing outcome: FileOutcome, besides supplied: SuppliedNodes)
    -> [ShownPlan.Tasks]
  {
    guard let (old, new) = outcome.finishedChange else { return [] }
    return tasks(afterChanging: old, to: new, besides: supplied.labels)
  }

  /// Returns the request of this program and its user.
  func request(for operations: [any EditOperation]) -> EditRequest {
    EditRequest(.operations(operations), command: store.journal.process.command, user: geteuid())
  }

  private func applyNow(_ request: EditRequest, _ methods: ChangeMethods) throws(SafeEditError)
    -> ChangeOutcome
  {
    // The records of unfinished series are in /etc/pve too.
    context.awaitOwnPmxcfs()
    let reader = RenumberingReader(context: context, request: request, methods: methods)
    if let machines = try reader.read() {
      return try RenumberingRoute(machines: machines, methods: methods).run()
    }
    // Without a daemon, nothing would load the steps.
    var methods = cluster == nil ? methods.subtracting(.steps) : methods
    if needsNoRestart(for: request) { methods.remove(.restart) }
    return try ChangeRoute.run(request, allowing: methods, in: context)
  }

  /// True if a whole file, which all nodes may get at once, adds a device or meets the start of one.
  private func mayStartDevice(for request: EditRequest) -> Bool {
    guard cluster != nil, case .candidate(let bytes, _) = request.content,
      configuration(bytes).quorum.device != nil
    else { return false }
    return (try? liveConfiguration())?.quorum.device == nil
      || (try? jobFolder.record())?.kind == SetUpDeviceJob.name
      || fileBeforeUnstartedDevice() != nil
  }

  /// True if a file that owns the cluster reaches a stopped node, which will start with it anyway.
  ///
  /// Such a file is given to all nodes with the same options. A job may be what has stopped the node.
  private func needsNoRestart(for request: EditRequest) -> Bool {
    guard request.versionRole == .ignored, context.preparesStartOfNode else { return false }
    return (try? jobFolder.record() == nil) ?? false
  }

  /// Does some work in the ``CommandTurn``, which a dry run does not wait for.
  func inTurn<Outcome>(_ work: (SafeEditor) throws(SafeEditError) -> Outcome)
    throws(SafeEditError) -> Outcome
  {
    guard !options.isDryRun, let turn = try CommandTurn(for: self) else { return try work(self) }
    defer { turn.end() }
    return try work(withRestartedDaemon())
  }

  /// Returns an editor with this node's daemon, if another command was just restarting that.
  private func withRestartedDaemon() throws(SafeEditError) -> SafeEditor {
    guard localNode.setup.isFileOfStoppedDaemon else { return self }
    let journal = store.journal
    let live = try rethrowing(
      StoreAndDaemon(path: nil, state: journal.directory.path, command: journal.process.command))
    return live.cluster == nil ? self : live.editor(options, observer: observer)
  }
}
