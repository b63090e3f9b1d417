public import CorosyncConf
import CorosyncRuntime
public import CorosyncStore
import Glibc

/// An editor that changes the configuration file of a running cluster.
///
/// In the end either the whole cluster runs the new content, or the old content is restored. The
/// steps are: read the file, make the new content, check it and the cluster, lock and record the
/// change, replace the file, reload, and wait until all nodes run the new content.
public struct SafeEditor: Sendable {
  static let cannotWait = EditError.refused(
    "a change can wait for confirmation only if several nodes each have their own file",
    instead:
      "make it without --confirm-within; if it moves the network that you are connected over, log in "
      + "over another one first")

  /// The number of times that a change is made again because others changed the file meanwhile.
  static let tries = 20

  /// The file, with its lock and journal.
  public let store: ConfigurationStore

  /// The running daemon that uses the file; nil if there is none.
  private let daemon: (any ClusterRuntime)?

  /// The options of all changes.
  public private(set) var options: EditOptions
  private(set) var observer: any EditObserver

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
    self.store = store
    self.daemon = cluster
    self.options = options
    self.observer = observer
  }

  /// The daemon that will load new contents; nil if there is none or if ``EditOptions/isLoaded`` is
  /// false.
  public var cluster: (any ClusterRuntime)? { options.isLoaded ? daemon : nil }

  var clock: any StoreClock { store.clock }

  /// A copy of this editor that completes unfinished changes, which are always loaded.
  var recoveryEditor: SafeEditor {
    var editor = self
    editor.options.isLoaded = true
    return editor
  }

  /// The series to which the changes of this editor belong; nil for single changes.
  private(set) var series: ChangeSeries?

  /// The highest `config_version` of the copies that other nodes keep in place of the shared file;
  /// 0 if there are none.
  private(set) var highestCopyVersion: UInt64 = 0

  /// Returns a copy of this editor that makes or undoes a step of a series.
  func making(_ step: SeriesStep, of series: ChangeSeries, awaitsWord: Bool) -> SafeEditor {
    // A link that no longer works must not prevent the others from being restored.
    var editor = forcing(
      step.isUndone ? [Preflight.Check.links.rawValue, Self.deadLinks] : [])
    editor.series = series
    if !awaitsWord { editor.options.confirmWithin = nil }
    return editor
  }

  /// Returns a copy of this editor that reports to another observer.
  func observed(by observer: any EditObserver) -> SafeEditor {
    var editor = self
    editor.observer = observer
    return editor
  }

  /// Returns a copy of this editor that overrides more checks.
  func forcing(_ names: Set<String>) -> SafeEditor {
    var editor = self
    editor.options.forced.formUnion(names)
    return editor
  }

  /// Makes changes one after the other, and has the cluster load the result.
  ///
  /// The journal records them with the name of this program and its user.
  ///
  /// - Returns: The result, which includes problems after the file was replaced.
  /// - Throws: ``SafeEditError`` if the file was not replaced.
  public func change(_ operations: any EditOperation...) throws(SafeEditError) -> EditOutcome {
    let command = store.journal.process.command
    return try run(EditRequest(.operations(operations), command: command, user: geteuid()))
  }

  /// Makes a change.
  ///
  /// - Parameter request: The change.
  /// - Returns: The result, which includes problems after the file was replaced.
  /// - Throws: ``SafeEditError`` if the file was not replaced.
  public func run(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    // A node that missed steps of a series gets its file from the others, even if the series is
    // unfinished.
    if !options.isDryRun, !options.unifiesFiles { try refuseDuringSeries() }
    return try runKeepingSlowNodes(request)
  }

  /// Makes a single change or a step of a series.
  func runOnce(
    _ request: EditRequest, isConfirmed: Bool = true
  ) throws(SafeEditError) -> EditOutcome {
    let (copies, remarks) = try newerCopies()
    var editor = self
    editor.highestCopyVersion = copies.map(\.version).max() ?? 0
    let outcome = try editor.runUntilWritten(request, isConfirmed: isConfirmed)
    // The change replaces these copies, too. A copy that equals the shared file is not saved,
    // because it only came from another change.
    let replaced = copies.filter { $0.copy != outcome.edit.snapshot.bytes }
    return outcome.adding((outcome.entry == nil ? [] : replaced.compactMap(keep)) + remarks)
  }

  private func runUntilWritten(
    _ request: EditRequest, isConfirmed: Bool
  ) throws(SafeEditError) -> EditOutcome {
    var remarks: [String] = []
    for attempt in 1...Self.tries {
      let edit = try prepareAfterOpenChanges(request)
      if edit.isUnchanged, !options.unifiesFiles || store.backend.distributes {
        return try finishUnchanged(edit, request, isConfirmed: isConfirmed)
      }
      guard edit.objections.isEmpty else { throw .refused(edit) }
      try refuseToCutOff(edit)
      if options.isDryRun { return outcome(.dryRun, edit, state: edit.state) }
      let nodes = nodesToChange(edit)
      if !nodes.isEmpty, let reach = options.reach, let local = edit.state?.localNode {
        return try runOnAllNodes(
          request, on: nodes, by: reach, from: local, first: edit, isConfirmed: isConfirmed)
      }
      guard options.confirmWithin == nil else { throw .edit(Self.cannotWait) }
      if attempt == 1 { remarks = try checkOtherMachines(edit) }
      if attempt == 1 || asksAgain(request) {
        guard isConfirmed || observer.confirm(edit) else { throw .declined(edit) }
      }
      if let reason = observer.interruption { throw .interrupted(reason) }
      if let written = try write(edit, request) {
        let outcome = prove(written, edit)
        log(outcome, of: request)
        return outcome.adding(remarks)
      }
      observer.report(.startingOver)
    }
    throw .outrun(tries: Self.tries)
  }

  /// Throws if only this node would make a change that all nodes must make at the same time.
  private func refuseToCutOff(_ edit: PreparedEdit) throws(SafeEditError) {
    let ids: Set<Hazard.ID> = Hazard.ID.harmlessTogether.union(["encryption-switched-off"])
    guard options.leavesOthers, (edit.state?.joined.count ?? 0) > 1,
      edit.plan.hazards.contains(where: { ids.contains($0.id) })
    else { return }
    throw .edit(
      .refused(
        "encryption can't be changed on one node alone: it would be cut off from the others",
        instead: "change it on all nodes at once, without --here"))
  }

  /// True if the user has to confirm the change again after another program changed the file.
  ///
  /// Operations need no second confirmation, because they have the same effect on any content.
  private func asksAgain(_ request: EditRequest) -> Bool {
    if case .operations = request.content { false } else { true }
  }

  /// Replaces the file; returns nil if someone else changed it first and the change has to be made
  /// again.
  private func write(
    _ edit: PreparedEdit, _ request: EditRequest
  ) throws(SafeEditError) -> Written? {
    let isGood = try isKnownToWork(edit)
    do throws(StoreError) {
      let lock = try store.lock(waiting: options.lockLimit)
      defer { lock.release() }
      guard try openEntries().isEmpty else { return nil }
      try keepNodeCopy()
      observer.willWrite()
      return try store.write(
        edit.bytes, over: edit.snapshot, as: change(edit, request), under: lock,
        allowingHardLinks: options.forced.contains("hard-links"), keepingBackup: !isGood)
    } catch {
      guard case .changedMeanwhile(let now) = error else { throw .store(error) }
      if case .candidate(_, let base) = request.content {
        throw .staleCandidate(
          base: base ?? edit.snapshot.bytes, live: now,
          reason: "the file was changed by someone else while this change was made")
      }
      return nil
    }
  }

  /// True if the current file should become the backup beside it, for the user to restore after a
  /// bad change.
  ///
  /// The backup should hold the content that the cluster ran before the command, not the result of
  /// a step.
  private func isKnownToWork(_ edit: PreparedEdit) throws(SafeEditError) -> Bool {
    guard store.backend.distributes else { return true }
    let version = edit.live.configVersion
    guard edit.state?.joined.allSatisfy({ $0.configVersion == version }) ?? true else {
      return false
    }
    return try openSeries().first.map { (series) throws(SafeEditError) in
      try position(in: series) == 0
    } ?? true
  }

  private func change(_ edit: PreparedEdit, _ request: EditRequest) -> Change {
    Change(
      command: request.command, oldVersion: edit.live.versionText,
      newVersion: edit.candidate.versionText, user: request.user, login: request.login,
      members: edit.state?.joined.map(\.id.rawValue).sorted())
  }

  /// Parses a content for the release of the daemons.
  func configuration(_ bytes: [UInt8]) -> Configuration {
    Configuration(Document(bytes, release: options.release))
  }

  func outcome(
    _ result: EditOutcome.Result, _ edit: PreparedEdit, entry: EntryID? = nil,
    version: UInt64? = nil, state: ClusterState? = nil, warnings: [String] = []
  ) -> EditOutcome {
    EditOutcome(
      result: result, edit: edit, entry: entry,
      version: version ?? edit.live.configVersion, state: state, warnings: warnings)
  }
}

func rethrowing<Value>(
  _ body: @autoclosure () throws(StoreError) -> Value
) throws(SafeEditError) -> Value {
  try rethrowing(body(), as: SafeEditError.store)
}

/// Calls a function and wraps its error in a ``SafeEditError``.
func rethrowing<Value, Failure: Error>(
  _ body: @autoclosure () throws(Failure) -> Value, as wrap: (Failure) -> SafeEditError
) throws(SafeEditError) -> Value {
  do {
    return try body()
  } catch {
    throw wrap(error)
  }
}

extension Configuration {
  /// The value of `config_version`; nil if there is none.
  var configVersion: UInt64? { totem.configVersion?.value }

  /// The `config_version` as text for the journal.
  var versionText: String? { configVersion.map { String($0) } }
}
