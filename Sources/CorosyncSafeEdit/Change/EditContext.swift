import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

/// The file, the daemon, the options and the observer with which the parts of a change work.
///
/// Every part holds it, so it is a class: as a struct, its many fields would be copied for each.
final class EditContext: Sendable {
  let store: ConfigurationStore

  /// The running daemon that uses the file; nil if there is none.
  let daemon: (any ClusterRuntime)?

  /// The daemon that loads new contents; nil if there is none, or if they are not loaded.
  let cluster: (any ClusterRuntime)?
  let options: EditOptions
  let observer: any EditObserver

  init(
    store: ConfigurationStore, daemon: (any ClusterRuntime)?, cluster: (any ClusterRuntime)?,
    options: EditOptions, observer: any EditObserver
  ) {
    (self.store, self.daemon, self.cluster) = (store, daemon, cluster)
    (self.options, self.observer) = (options, observer)
  }

  /// Returns this context with other options, or with another observer.
  func with(options: EditOptions? = nil, observer: (any EditObserver)? = nil) -> EditContext {
    EditContext(
      store: store, daemon: daemon, cluster: cluster, options: options ?? self.options,
      observer: observer ?? self.observer)
  }

  /// Returns this context with another daemon that loads new contents; nil for none.
  func loaded(by cluster: (any ClusterRuntime)?) -> EditContext {
    Self(store: store, daemon: daemon, cluster: cluster, options: options, observer: observer)
  }
}

/// A part of the work of a ``SafeEditor``, with short ways to read the file and the cluster.
protocol UsesEditContext {
  var context: EditContext { get }
}

extension UsesEditContext {
  var store: ConfigurationStore { context.store }
  var cluster: (any ClusterRuntime)? { context.cluster }
  var options: EditOptions { context.options }
  var observer: any EditObserver { context.observer }
  var clock: any StoreClock { store.clock }

  /// Parses a content for the release of the daemons.
  func document(_ bytes: [UInt8]) -> Document {
    var document =
      context.daemon == nil
      ? Document(bytes, release: options.release)
      : Document(ofClusterNode: bytes, release: options.release)
    document.isOfProxmox = store.isOfProxmox
    return document
  }

  /// Returns the configuration in a content.
  func configuration(_ bytes: [UInt8]) -> Configuration { Configuration(document(bytes)) }

  /// Reads the configuration that the file has now.
  func liveConfiguration() throws(SafeEditError) -> Configuration {
    configuration(try rethrowing(store.read()).bytes)
  }

  func clusterState() throws(SafeEditError) -> ClusterState? {
    try rethrowing(cluster?.state(within: options.proofLimit), as: SafeEditError.cluster)
  }

  /// Returns the configuration that this node's daemon has loaded; without a daemon, that of the
  /// file.
  func running(besides file: Configuration) throws(SafeEditError) -> Configuration {
    guard let cluster else { return file }
    let map = try rethrowing(
      cluster.configuration(within: options.proofLimit), as: SafeEditError.cluster)
    // If the daemon runs the file already, the file is returned, because the daemon's map has no
    // layout.
    if ExpectedCmap(reloading: file, over: file).differences(in: map).isEmpty { return file }
    return Configuration(cmap: map, release: options.release, besides: file)
  }

  /// True if changes are made on all members, each of which has its own file or its own copy.
  func changesAllNodes(_ state: ClusterState?) -> Bool {
    options.reach != nil && cluster != nil
      && (!store.backend.distributes || options.changesOwnCopies)
      && (state?.joined.count ?? 0) > 1
  }

  var jobFolder: JobFolder { JobFolder(in: store.journal.directory, clock: clock) }

  /// Throws if a job is on record to which the changes of this editor don't belong.
  func refuseDuringJob() throws(SafeEditError) {
    guard context.daemon != nil else { return }
    let record = try rethrowing(jobFolder.record()) { .objected([Objection($0)]) }
    guard let record, record.id != options.job else { return }
    throw .objected([UnfinishedJob(record, isRunning: jobFolder.hasRunner).objection])
  }

  /// Throws if a running daemon uses the file, and this program can't ask it.
  ///
  /// A change would reach only this node, and the others would stop at their next start.
  func requireAskableDaemon() throws(SafeEditError) {
    guard let reason = options.unaskedDaemon else { return }
    throw .impossible(
      "a running corosync uses this file, and can't be asked: \(reason)",
      instead:
        "run the program of the package or of \"make install\" as root; to change only this "
        + "node's file, give --here --no-reload")
  }
}

extension ConfigurationStore {
  /// Returns the changes of the file, newest first.
  func entries() throws(StoreError) -> [JournalEntry] { try journal.list().entries.filter(isAbout) }

  /// Returns the unfinished changes of the file, newest first.
  func openEntries() throws(StoreError) -> [JournalEntry] {
    let listing = try journal.list()
    // An entry that is intact but can't be read right now may be an open one.
    for damaged in listing.damaged {
      if case .call = damaged.error { throw damaged.error }
    }
    return listing.openEntries.filter(isAbout)
  }

  /// Returns the highest `config_version` that a rollback may have written on any node; 0 if none.
  func highestRollbackVersion(among entries: [JournalEntry]) -> UInt64 {
    entries.filter(isAbout)
      .filter { $0.stage != .verified || journal.wasClosedWithoutOfflineNodes($0.id) }
      .compactMap { $0.change.wayBackVersion.flatMap { UInt64($0) } }.max() ?? 0
  }

  /// True if a job has changed the file before, other than by the entry `id`.
  func hasChange(ofJob job: String?, besides id: EntryID? = nil) throws(StoreError) -> Bool {
    guard let job else { return false }
    return try entries().contains { $0.change.job == job && $0.id != id && $0.stage != .abandoned }
  }
}

extension HeldEntry {
  /// Records a stage of the change; a failure is only a warning, because the file shows the result
  /// too.
  func record(_ stage: Stage, note: String? = nil, _ warnings: inout [String]) {
    do {
      try advance(to: stage, note: note)
    } catch {
      warnings.append("the journal could not be written: \(error)")
    }
  }
}
