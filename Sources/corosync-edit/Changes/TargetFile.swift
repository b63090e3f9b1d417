import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// The configuration file that a command works on, with its store and the cluster that runs it.
final class TargetFile {
  private let live: StoreAndDaemon
  let release: Release

  /// The options by which the file was found.
  let files: FileOptions

  var store: ConfigurationStore { live.store }

  /// The running daemon that uses the file; nil if there is none.
  var cluster: (any ClusterRuntime)? { live.cluster }

  /// The reason why there is no ``cluster``, as one clause; nil if there is one.
  var reasonForNoCluster: String? { live.reasonForNoCluster }

  var path: String { store.file.path.string }

  /// Finds the file and its daemon; throws if the file can't be used.
  init(_ options: FileOptions) throws {
    files = options
    live = try StoreAndDaemon(
      path: options.file, state: options.stateDir.map { FilePath($0) }, command: CurrentUser.command
    )
    release = options.target.corosync ?? live.release()
    try InputReader.withinLimit(try live.store.read().bytes, of: path)
  }

  func configuration() throws -> Configuration {
    Configuration(Document(try store.read().bytes, release: release))
  }

  /// The current state of the cluster; nil if no running daemon uses the file.
  func clusterState() throws -> ClusterState? { try cluster?.state(within: Daemon.askLimit) }

  /// The recorded change with this id; throws if there is none.
  func entry(_ id: EntryID) throws -> JournalEntry {
    let listing = try store.journal.list()
    if let entry = listing.entries.first(where: { $0.id == id }) { return entry }
    if let damaged = listing.damaged.first(where: { $0.id == id }) { throw damaged.error }
    throw CommandError(
      .refused, "no change \(id) is on record here; \"corosync-edit history\" lists them")
  }

  /// Returns the editor that changes the file, with the rules of the corosync release in use.
  func editor(
    _ options: EditOptions, console: Console, isConfirmed: Bool = false,
    usesCluster: Bool = true, asksAtEachStep: Bool = false, beforehand: [String] = [],
    signals: StopSignals? = nil
  ) -> SafeEditor {
    var options = options
    options.release = release
    options.isLoaded = usesCluster
    return live.editor(
      options,
      observer: ChangeReporter(
        path: path, isConfirmed: isConfirmed, console: console, asksAtEachStep: asksAtEachStep,
        beforehand: beforehand, mayWait: options.reach != nil && options.confirmWithin == nil,
        signals: signals))
  }
}

/// The parts of the workflow that commands without changes need.
struct ReadOnlyTargetFile {
  let workspace: TargetFile
  let console: Console

  /// Finds the file, and warns of changes that were left unfinished.
  ///
  /// Without the warning a user could restart corosync with a file that the cluster was never seen
  /// to run.
  init(_ files: FileOptions, _ console: Console) throws {
    workspace = try TargetFile(files)
    self.console = console
    if let job = try editor().unfinishedJob() {
      console.complain(["warning: \(job)", "  \(job.objection.advice)"])
    } else {
      try warnOfOpenEntries()
    }
    if let objection = workspace.store.objection { console.complain("warning: \(objection)") }
    try warnOfOpenSeries()
  }

  /// Returns an editor for dry runs; it connects to other nodes only if `nodes` is given and allows
  /// that.
  func editor(reaching nodes: NodeReachOptions? = nil) -> SafeEditor {
    var options = EditOptions(reach: nodes?.reach(for: console), limit: .seconds(10))
    options.isDryRun = true
    return workspace.editor(options, console: console)
  }

  private func warnOfOpenEntries() throws {
    for entry in try editor().openEntries() {
      if let seconds = entry.secondsForWord(at: SystemClock().now()), seconds > 0 {
        console.complain(
          "warning: change \(entry.id) is taken back in \(seconds) s unless you run "
            + "\"\(here: "corosync-edit confirm")\"; \"\(here: "corosync-edit rollback")\" does so at once"
        )
      } else if try !workspace.store.journal.isHeldByLivingProcess(entry.id) {
        console.complain(
          "warning: change \(entry.id) was left unfinished by process \(entry.process.id); "
            + "\"\(here: "corosync-edit recover")\" proves or undoes it")
      }
    }
  }

  private func warnOfOpenSeries() throws {
    do {
      try editor().refuseDuringSeries()
    } catch {
      switch error {
      case .unfinishedSeries, .seriesElsewhere:
        console.complain(["warning: \(error.seriesProgress)"] + error.advice)
      case .seriesBusy: break  // No warning: the program that runs the series reports on it.
      default: throw error
      }
    }
  }

  func view() throws -> FileAndCluster {
    let state = try workspace.clusterState()
    let configuration = try workspace.configuration()
    // The running state is shown even if the file can't be read.
    if state == nil { try configuration.document.requireSections(in: workspace.path) }
    return FileAndCluster(
      path: workspace.path, configuration: configuration.withoutSecrets, state: state,
      reason: workspace.reasonForNoCluster,
      linkCounters: workspace.cluster?.linkCounters(of: configuration) ?? [])
  }
}
