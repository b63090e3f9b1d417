import CorosyncConf
public import CorosyncStore

/// An editor that changes the configuration file of a running cluster.
///
/// In the end either the whole cluster runs the new content, or the old content is restored. The
/// steps are: read the file, make the new content, check it and the cluster, lock and record the
/// change, replace the file, reload, and wait until all nodes run the new content.
public struct SafeEditor: Sendable, UsesEditContext {
  let context: EditContext

  /// The file, with its lock and journal.
  public var store: ConfigurationStore { context.store }

  /// The options of all changes.
  public var options: EditOptions { context.options }

  /// The daemon that will load new contents; nil if there is none or if ``EditOptions/isLoaded`` is
  /// false.
  public var cluster: (any ClusterRuntime)? { context.cluster }

  /// Creates an editor; reads nothing yet.
  ///
  /// - Parameters:
  ///   - store: The file, with its lock and journal.
  ///   - cluster: The running daemon that uses the file; nil if there is none.
  ///   - options: The options of all changes.
  ///   - observer: The receiver of questions and events.
  public init(
    store: ConfigurationStore, cluster: (any ClusterRuntime)?, options: EditOptions,
    observer: any EditObserver
  ) {
    var store = store
    store.whenLocked = { observer.report(.waitingForLock($0)) }
    let node = LocalNode(
      store: store, daemon: cluster, cluster: options.isLoaded ? cluster : nil, options: options)
    context = EditContext(node, options, PerChangeOptions(options), observer)
  }

  init(_ context: EditContext) { self.context = context }

  /// Returns an editor whose changes have another role.
  func acting(as role: ChangeRole) -> SafeEditor { SafeEditor(context.forNewChange(as: role)) }

  /// This editor for dry runs that only make the new content, and check it on this node.
  package var previewing: SafeEditor { acting(as: .preview) }
}

// MARK: Changes

extension SafeEditor {
  /// Makes the new content from the current file, and checks it without writing anything.
  ///
  /// This looks only at this node. For the verdict of the commands, which also covers steps and
  /// edits that the cluster has not loaded, call ``apply(_:allowing:)-(EditRequest,_)`` as a dry run.
  ///
  /// - Parameters:
  ///   - request: The change.
  ///   - usedVersion: The highest `config_version` in the records of other nodes; the new content
  ///     gets a higher one.
  /// - Returns: The change with all objections to it.
  /// - Throws: ``SafeEditError`` if the new content can't be made.
  package func prepare(
    _ request: EditRequest, above usedVersion: UInt64 = 0
  ) throws(SafeEditError) -> PreparedEdit {
    try ChangePreparation(context: context).prepare(request, above: usedVersion)
  }

  /// Makes all members load their current files, and waits until the cluster runs them.
  ///
  /// This is for files that were written in another way, for example node by node. There is no
  /// rollback, because the previous content is not known. A dry run makes only the checks, and says
  /// so in ``ReloadOutcome/reasons``.
  ///
  /// - Returns: The result; nil if no running daemon uses the file.
  /// - Throws: ``SafeEditError/refused(_:)`` if the daemons could not load the file or if a check
  ///   of the cluster fails and is not overridden. ``SafeEditError/differentFiles(_:)`` if nodes
  ///   would load different files, because those nodes could be cut off from the others.
  ///   ``SafeEditError/declined(_:)`` if the observer does not confirm the reload.
  public func reload() throws(SafeEditError) -> ReloadOutcome? {
    context.awaitOwnPmxcfs()
    var outcome = try ReloadWithoutChange(context: context).run(showingPlan: true)
    if outcome?.reasons == [] { outcome?.suppliedNodes = context.supplyStoppedNodes() }
    return outcome
  }
}

// MARK: Unfinished changes

extension SafeEditor {
  /// Returns the unfinished changes of this file, newest first.
  public func openEntries() throws(StoreError) -> [JournalEntry] { try store.openEntries() }

  /// Completes or rolls back the changes that dead processes left unfinished, newest first.
  ///
  /// If the file has the new content, the cluster loads it; if that fails, the old content is
  /// restored. If the file does not have the new content, the change is closed. If corosync is not
  /// running, the old content is written for its next start, and the change stays open. Temporary
  /// files are removed.
  ///
  /// If `isKeeping` is true, a change that can't be completed now is closed, and the file stays as
  /// it is.
  public func recover(isKeeping: Bool = false) throws(SafeEditError) -> [Recovery] {
    try refuseDryRun(of: "recover")
    context.awaitOwnPmxcfs()
    // The recovery reports a journal that can't be read.
    if let open = try? openEntries().first { try requireConsent(to: "finish change \(open.id)") }
    return try ChangeRecovery(context: context).run(isKeeping: isKeeping)
  }

  /// Closes this node's records of unfinished changes of all nodes, before it gets another node's
  /// file.
  ///
  /// Throws ``SafeEditError/store(_:)``.
  public func leaveToOthers() throws(SafeEditError) {
    try refuseDryRun(of: "leaveToOthers")
    try ChangeRecovery(context: context).leaveToOthers()
  }

  /// Returns the unfinished series of this file; usually there is at most one.
  ///
  /// There can be several if programs use different state directories. Damaged records are moved
  /// aside, so that they don't block other changes. If each node has its own file, all nodes have
  /// the record.
  public func openSeries() throws(SafeEditError) -> [ChangeSeries] {
    try context.seriesRecords.open()
  }

  /// Returns the number of steps that the file contains; nil if it has none of the series'
  /// contents.
  package func position(in series: ChangeSeries) throws(SafeEditError) -> Int? {
    try context.seriesRecords.position(in: series)
  }

  /// Continues a series, rolls it back, or closes its record.
  ///
  /// Throws ``SafeEditError/seriesBusy(_:)`` if a running program is working on it,
  /// ``SafeEditError/seriesElsewhere(_:node:)`` if that program may be on another node, and
  /// ``SafeEditError/seriesNeedsCluster(_:)`` if no running daemon uses the file.
  public func resume(
    _ series: ChangeSeries, _ direction: SeriesDirection
  ) throws(SafeEditError) -> SeriesOutcome {
    try refuseDryRun(of: "resume")
    context.awaitOwnPmxcfs()
    return try ChangeInSteps(context: context).resume(series, direction)
  }

  /// Throws if a series of changes is unfinished.
  ///
  /// The error is ``SafeEditError/unfinishedSeries(_:_:)``, ``SafeEditError/seriesBusy(_:)`` or
  /// ``SafeEditError/seriesElsewhere(_:node:)``.
  package func refuseDuringSeries() throws(SafeEditError) {
    try context.seriesRecords.refuseDuringSeries()
  }

  /// Returns the job that was started on this machine and has not finished; nil if there is none.
  ///
  /// Throws ``SafeEditError/objected(_:)`` if its record can't be read.
  public func unfinishedJob() throws(SafeEditError) -> UnfinishedJob? {
    guard context.daemon != nil else { return nil }
    do {
      return try jobFolder.unfinishedJob(besides: liveConfiguration())
    } catch {
      throw error as? SafeEditError ?? .objected([Objection(error)])
    }
  }

  /// Returns the change of this file that waits for the user's confirmation; nil if there is none.
  public func unconfirmedEntry() throws(SafeEditError) -> JournalEntry? {
    try context.decisionSender.waitingEntry()
  }

  /// Passes the user's decision about the waiting change to all nodes.
  ///
  /// With `members` in ``EditOptions/forced``, a quorate partition can confirm the change although
  /// some of its nodes are offline.
  ///
  /// - Parameter decision: The decision: `confirmed`, `back` or `wait`.
  /// - Returns: The change; nil if none waits.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` if a node does not follow the decision. The
  ///   reason says what becomes of the change. ``SafeEditError/objected(_:)`` if a rollback would
  ///   cost quorum or a member now; ``EditOptions/forced`` overrides that.
  public func decide(_ decision: UserDecision) throws(SafeEditError) -> JournalEntry? {
    try refuseDryRun(of: "decide")
    try refuseDuringJob()
    if let waiting = try unconfirmedEntry() {
      let verb =
        switch decision {
        case .confirmed, .stands, .told: "confirm"
        case .back: "roll back"
        case .wait: "move the deadline of"
        }
      try requireConsent(to: "\(verb) change \(waiting.id)")
    }
    // The record can be gone after the confirmation; one that can't be read is left to `recover`.
    let series = decision == .confirmed ? try? openSeries().first : nil
    let entry = try context.decisionSender.decide(decision)
    if let series, entry?.change.seriesStep?.purpose == series.plan.purpose {
      ChangeInSteps(context: context).finish(confirmed: series)
    }
    return entry
  }

  /// Keeps a call whose result can't describe a dry run from doing its work in one.
  private func refuseDryRun(of call: String) throws(SafeEditError) {
    guard options.isDryRun else { return }
    throw .impossible("\(call) has no dry run", instead: "call it without isDryRun")
  }

  /// Throws if the observer says no to ending a change.
  private func requireConsent(to title: String) throws(SafeEditError) {
    var step = SeriesStep(number: 1, of: [title])
    step.endsOpenChange = true
    guard observer.goOn(with: step) else {
      throw .workDeclined("the observer has declined to \(title)")
    }
  }
}

// MARK: The cluster and its nodes

extension SafeEditor {
  /// Compares the running cluster with the file; returns nil if no running daemon uses the file.
  ///
  /// If a shared file was replaced in the last seconds, waits up to five seconds for the nodes to
  /// load it. Throws ``SafeEditError/store(_:)`` or ``SafeEditError/cluster(_:)``.
  package func compareWithCluster() throws(SafeEditError) -> ClusterComparison? {
    try context.clusterComparer.compare()
  }

  /// Checks the copies that the other members have of a shared file, and their key files.
  ///
  /// - Returns: The problems, one clause each, and the nodes that could not be asked. Both are
  ///   empty if there are no copies or if ``EditOptions/reach`` is nil.
  func copyFaults(
    in comparison: ClusterComparison
  ) -> (messages: [String], missing: [UnreachableNode]) {
    context.clusterComparer.copyFaults(in: comparison)
  }

  /// Returns the states of the other members, if they have their own files.
  ///
  /// - Parameter seesCluster: True to ask for the state of the cluster as well.
  /// - Returns: The states, and the nodes that can't be reached; both are empty if there are no
  ///   other members or if ``EditOptions/reach`` is nil.
  /// - Throws: ``SafeEditError`` if this node's file or daemon can't be read.
  func otherNodes(
    seesCluster: Bool = true
  ) throws(SafeEditError) -> (nodes: [OtherNode], missing: [UnreachableNode]) {
    try context.members.states(seesCluster: seesCluster)
  }

  /// Returns the file of one node, and the key file that it uses.
  ///
  /// - Parameters:
  ///   - name: The node's name or nodeid in this node's file, or its ssh target.
  ///   - reach: The ssh settings for the node.
  ///   - withKey: True to read the key file too.
  /// - Returns: The bytes of the file, and those of the key file; `key` is nil if `withKey` is
  ///   false or if the node is this one.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` if the files can't be read.
  package func files(
    of name: String, by reach: NodeReach, withKey: Bool = false
  ) throws(SafeEditError) -> (configuration: [UInt8], key: [UInt8]?) {
    try context.members.files(of: name, by: reach, withKey: withKey)
  }

  /// Returns the file with which the corosync of a node starts on Proxmox VE; it can differ from
  /// the shared one.
  ///
  /// - Parameters:
  ///   - name: The node's name or nodeid in the file, or its ssh target.
  ///   - reach: The ssh settings for the node.
  /// - Returns: The bytes of the file; nil on machines without Proxmox VE.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` if the file can't be read, and other cases
  ///   if this node's file or daemon can't.
  package func nodeCopy(
    of name: String, by reach: NodeReach
  ) throws(SafeEditError) -> [UInt8]? {
    try context.copies().copy(of: name, by: reach)
  }

  /// Throws if a reload would disconnect a member because it has a different key file.
  ///
  /// - Parameter reach: The ssh settings for the other members.
  /// - Returns: The nodes that could not be asked.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` for the first node with a different key
  ///   file, and other cases if the local file or the daemon can't be read.
  package func requireSameKeys(by reach: NodeReach) throws(SafeEditError) -> [UnreachableNode] {
    try context.keyFiles.requireSameKeys(by: reach)
  }
}

// MARK: For jobs and commands

extension SafeEditor {
  /// This editor for reading: it starts no guard, and closes not even the record of an ended series.
  var reader: SafeEditor {
    var options = options
    options.isDryRun = true
    return SafeEditor(context.with(options: options))
  }

  /// Returns the change that ``decide(_:)`` would be about; throws if a job is in its way.
  package func changeAwaitingDecision() throws(SafeEditError) -> JournalEntry? {
    try refuseDuringJob()
    return try unconfirmedEntry()
  }

  /// Throws if ``decide(_:)`` would refuse to roll a change back.
  package func checkRollback(of entry: JournalEntry) throws(SafeEditError) {
    try context.decisionSender.checkRollback(of: entry)
  }

  /// Makes the checks of ``reload()``, and returns the change from what the cluster runs.
  package func checkReload() throws(SafeEditError) -> PreparedEdit? {
    context.awaitOwnPmxcfs()
    return try ReloadWithoutChange(context: context).checkAndReview()
  }

  /// Waits until the nodes have completed an interrupted change of all nodes, or undone it.
  ///
  /// Throws ``SafeEditError/awaitsConfirmation(_:secondsLeft:)`` if the change waits for a confirmation.
  package func awaitOpenChange() throws(SafeEditError) {
    context.awaitOwnPmxcfs()
    try context.openChangeWait.run()
  }

  /// Returns the reason why no change waits for a decision, with what became of the last one.
  package func reasonWhyNothingAwaits(_ decision: UserDecision) throws(SafeEditError) -> Objection {
    let undo = decision == .back ? try undoCommand() : nil
    return try rethrowing(context.decisionSender.reasonWhyNothingAwaits(decision, undo: undo))
  }

  /// Returns the warning that an interrupted change has left its short timers; nil if none has.
  package func warningOfLeftoverTimers() throws(SafeEditError) -> String? {
    let live = try liveConfiguration()
    guard let interrupted = InterruptedEncryptionChange(leaving: live, in: store) else {
      return nil
    }
    let timers = ShortTimers(insteadOf: interrupted.before)
    return timers.ending(in: live).isEmpty ? nil : timers.warning(about: live)
  }

  /// True if a content would take this machine to another cluster, with a configuration of
  /// Pacemaker that is not from there.
  package func joinsWithPacemaker(by bytes: [UInt8]) throws(SafeEditError) -> Bool {
    try context.bringsForeignCIB(by: bytes)
  }

  /// Throws if a running daemon uses the file, and this program can't ask it.
  package func refuseIfDaemonCannotBeAsked() throws(SafeEditError) { try requireAskableDaemon() }

  /// Returns a function that gives the identity of a node of the live file.
  func identities() -> (Node) -> ExpectedNodeIdentity {
    context.members.identities()
  }
}
