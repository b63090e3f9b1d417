import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

/// All that a ``SafeEditor`` was given, from which the parts of a change are put together.
///
/// Only the types that drive a change hold it. Checks and readers get just what they use.
final class EditContext: ReadsLocalNode, Sendable {
  let localNode: LocalNode
  let options: EditOptions
  let perChange: PerChangeOptions
  let observer: any EditObserver

  init(
    _ localNode: LocalNode, _ options: EditOptions, _ perChange: PerChangeOptions,
    _ observer: any EditObserver
  ) {
    self.localNode = localNode
    self.options = options
    self.perChange = perChange
    self.observer = observer
  }

  /// The running daemon that uses the file; nil if there is none.
  var daemon: (any ClusterRuntime)? { localNode.daemon }

  /// Returns the context of another change, whose ``perChange`` begins anew from the options.
  func forNewChange(as role: ChangeRole, options: EditOptions? = nil) -> EditContext {
    let options = options ?? self.options
    return with(options: options).with(PerChangeOptions(options, role: role))
  }

  /// Returns this context with other options, or with another observer; ``perChange`` stays.
  func with(options: EditOptions? = nil, observer: (any EditObserver)? = nil) -> EditContext {
    let options = options ?? self.options
    let node = LocalNode(
      store: store, daemon: daemon, cluster: cluster, options: options,
      runningFile: localNode.runningFile)
    return EditContext(node, options, perChange, observer ?? self.observer)
  }

  func with(_ perChange: PerChangeOptions) -> EditContext {
    EditContext(localNode, options, perChange, observer)
  }

  /// Returns this context with some of ``perChange`` changed.
  func adjusting(_ adjust: (inout PerChangeOptions) -> Void) -> EditContext {
    var perChange = perChange
    adjust(&perChange)
    return with(perChange)
  }

  /// Returns this context with more checks that don't apply.
  func waiving(_ checks: Set<CheckName>) -> EditContext {
    adjusting { $0.checks.waive(checks) }
  }

  /// Returns this context with another daemon that loads new contents; nil for none.
  func loaded(by cluster: (any ClusterRuntime)?) -> EditContext {
    let node = LocalNode(store: store, daemon: daemon, cluster: cluster, options: options)
    return EditContext(node, options, perChange, observer)
  }

  /// Returns a context that plans and checks as if all members had the running file on disk.
  ///
  /// It must not be used to write.
  func planning(from running: Configuration) -> EditContext {
    var options = options
    options.unifiesFiles = false
    let node = LocalNode(
      store: store, daemon: daemon, cluster: cluster, options: options,
      runningFile: running.document.bytes)
    return EditContext(node, options, perChange, observer)
  }
}

/// A type that drives a change, or a phase of it.
protocol UsesEditContext: ReadsLocalNode {
  var context: EditContext { get }
}

extension UsesEditContext {
  var localNode: LocalNode { context.localNode }
  var options: EditOptions { context.options }
  var perChange: PerChangeOptions { context.perChange }
  var role: ChangeRole { perChange.role }
  var observer: any EditObserver { context.observer }

  var jobFolder: JobFolder { JobFolder(in: store.journal.directory, clock: clock) }

  /// Throws if a job is on record to which the changes of this editor don't belong.
  func refuseDuringJob() throws(SafeEditError) {
    // Jobs concern only a file that a running daemon uses.
    guard context.daemon != nil else { return }
    let record = try rethrowing(jobFolder.record()) { .objected([Objection($0)]) }
    guard let record, record.id != role.job else { return }
    if let repair = record.repair {
      // Only a move is left for `recover`; any other interrupted repair is simply run again.
      let isUnfinished = jobFolder.hasRunner || repair.move != nil
      if role.isPartOfRepair || !isUnfinished { return }
    }
    throw .objected([UnfinishedJob(record, isRunning: jobFolder.hasRunner).objection])
  }

  /// Throws if a running daemon uses the file, and this program can't ask it.
  ///
  /// A change would reach only this node, and the others would stop at their next start.
  func requireAskableDaemon() throws(SafeEditError) {
    guard let reason = localNode.setup.unaskedDaemon else { return }
    throw .impossible(
      "corosync is running with this file, but can't be queried: \(reason)",
      instead:
        "run the full build (from the package or \"make install\") as root, or add --here "
        + "--no-reload to change only this node's file"
    )
  }
}
