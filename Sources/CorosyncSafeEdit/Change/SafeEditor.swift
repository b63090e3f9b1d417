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

  /// Returns a copy of this editor whose changes also replace these copies of the shared file.
  func replacing(_ copies: [NodeCopyFault]) -> SafeEditor {
    var editor = self
    editor.highestCopyVersion = copies.map(\.version).max() ?? 0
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

  /// Parses a content for the release of the daemons.
  func document(_ bytes: [UInt8]) -> Document {
    var document = options.results.value(for: bytes) { Document(bytes, release: options.release) }
    document.isOfProxmox = store.isOfProxmox
    return document
  }

  /// Returns the configuration in a content.
  func configuration(_ bytes: [UInt8]) -> Configuration {
    options.results.value(for: bytes) { Configuration(document(bytes)) }
  }

  /// Returns the configuration of a document for the release of the daemons.
  func configuration(_ document: Document) -> Configuration {
    options.results.value(for: document.bytes) { Configuration(document) }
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
