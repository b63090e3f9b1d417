import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

/// The configuration file that a command works on, with its store and the cluster that runs it.
final class TargetFile: Sendable {
  private let live: StoreAndDaemon
  let release: Release

  /// The tool or platform that a change has to suit; nil for the live file.
  let profile: Profile?

  /// The options by which the file was found.
  let files: TargetFileOptions

  /// The console of the command, for all questions and messages about the file.
  let console: Console

  /// The screen for the plans of the command.
  let screen: PlanScreen

  var store: ConfigurationStore { live.store }

  /// The running daemon that uses the file; nil if there is none.
  var cluster: (any ClusterRuntime)? { live.cluster }

  /// True if corosync is stopped on this machine, and will read the file when it starts.
  var isFileOfStoppedDaemon: Bool { live.isFileOfStoppedDaemon }

  /// The reason why there is no ``cluster``, as one clause; nil if there is one.
  var reasonForNoCluster: String? { live.reasonForNoCluster }

  var path: String { store.file.path.string }

  /// The file system of this machine.
  var disk: any FileSystem { store.journal.directory.fileSystem }

  /// Finds the file and its daemon; throws if the file can't be used.
  ///
  /// `change` has the options of a command that changes the file; `isDryRun` counts only without
  /// it.
  init(
    _ files: TargetFileOptions, _ console: Console, for change: ChangeOptions? = nil,
    isDryRun: Bool = false
  ) throws {
    self.files = files
    self.console = console
    screen = PlanScreen(console, isDryRun: change?.dryRun ?? isDryRun)
    let state = files.stateDir.map { FilePath($0) }
    do {
      live = try Invocation.machine.live(
        path: files.file, state: state, command: CurrentUser.command)
    } catch {
      throw Self.explained(error, of: files, state: state, isForChange: change != nil)
    }
    if let change, let file = files.file, !live.isLiveFile {
      profile = change.profile(of: file, console)
    } else {
      profile = nil
      if change?.profile != nil { console.complain("warning: --for is ignored for the live file") }
    }
    release = (files.target.corosync ?? live.release()).shipped(by: profile)
    // The content is read only to refuse a file that is unreadable or too large.
    try InputReader.withinLimit(try live.store.read().bytes, of: path)
  }

  /// Takes the local copy of a Proxmox VE node whose `/etc/pve` does not answer; only for reading.
  init(localCopyFor files: TargetFileOptions, _ console: Console) throws {
    self.files = files
    self.console = console
    screen = PlanScreen(console, isDryRun: true)
    live = try StoreAndDaemon(
      readingLocalCopyWith: files.stateDir.map { FilePath($0) }, command: CurrentUser.command)
    release = files.target.corosync ?? live.release()
    profile = nil
  }

  /// Returns the error to show if the file can't be opened, with advice for the known causes.
  private static func explained(
    _ error: any Error, of files: TargetFileOptions, state: FilePath?, isForChange: Bool
  ) -> any Error {
    var failedCall: FileSystemError?
    if case StoreError.call(let failure) = error { failedCall = failure }

    if let failedCall, failedCall.isOfDeadFileSystem {
      let advice = isForChange ? Invocation.machine.adviceWhilePmxcfsHangs() : nil
      return CommandError(.files, failedCall.description, hints: [advice].compactMap(\.self))
    }
    let isDefaultFile = files.file == nil
    guard isDefaultFile else { return error }
    if let separation = Invocation.machine.finishedSeparation(state: state) {
      return CommandError(.files, separation.message)
    }
    guard let failedCall, failedCall.errno == .noSuchFileOrDirectory else { return error }
    let repair = ShellCommandPrefix.here.line("corosync-edit doctor --fix --from NODE")
    return CommandError(
      .files, failedCall.description, hints: ["if this machine belongs to a cluster: \(repair)"])
  }

  func configuration() throws -> Configuration {
    let bytes = try store.read().bytes
    if cluster != nil { return Configuration(Document(ofClusterNode: bytes, release: release)) }
    var document = Document(bytes, release: release)
    document.profile = profile
    return Configuration(document)
  }

  /// Like ``configuration()``, but throws for a template and the like, whose values would mislead.
  ///
  /// The file of a running daemon is always returned, so that the running state can be shown.
  func configurationToShow() throws -> Configuration {
    let configuration = try configuration()
    if cluster == nil { try configuration.document.requireSections(in: path) }
    return configuration
  }

  /// The current state of the cluster; nil if no running daemon uses the file.
  func clusterState() throws -> ClusterState? {
    try cluster?.state(within: LocalDaemonProcess.askLimit)
  }

  /// Throws if the changes of the file are in root's journal, which this user can't read.
  func requireReadableJournal() throws {
    guard files.stateDir == nil, live.hasJournalOnlyForRoot else { return }
    throw CommandError(
      .files, "only root can read the history of \(escaped(path))",
      hints: ["run the command with sudo"])
  }

  /// Throws unless the command can reach all members of a running cluster, as a job must.
  func requireAllNodes() throws {
    if let reason = reasonForNoCluster {
      throw CommandError(.daemon, reason, hints: ["run this on a member of the cluster"])
    }
    if NodeReach.isSwitchedOff, try configuration().nodes.count > 1 {
      throw CommandError(
        .refused, "this command needs all nodes", hints: ["unset COROSYNC_EDIT_HERE"])
    }
  }

  /// The recorded change with this id; throws if there is none.
  func entry(_ id: EntryID) throws -> JournalEntry {
    let listing = try store.journal.list()
    if let entry = listing.entries.first(where: { $0.id == id }) { return entry }
    if let damaged = listing.damaged.first(where: { $0.id == id }) { throw damaged.error }
    throw CommandError(
      .refused, "change \(id) is not in the history of this node", hints: [ChangeName.hintToList])
  }

  /// Returns the editor that changes the file, with the rules of the corosync release in use.
  func editor(_ options: EditOptions, observer: ChangeReporter) -> SafeEditor {
    var options = options
    options.release = release
    options.nodeSetup.profile = profile
    var observer = observer
    observer.cluster = cluster
    observer.nameOfChange = { [store] id in store.name(ofChange: id) }
    return live.editor(options, observer: observer)
  }

  /// Returns an editor that shows its progress.
  func editor(
    _ options: EditOptions = EditOptions(), signals: StopSignals? = nil, onlyReloads: Bool = false,
    recovers: Bool = false
  ) -> SafeEditor {
    let composer = PlanComposer(for: console, onlyReloads: onlyReloads)
    // Neither `reload` nor `recover` has a question.
    let reporter = ChangeReporter(
      composer, of: path, on: screen, isConfirmed: onlyReloads || recovers, signals: signals)
    return editor(options, observer: reporter)
  }
}

// MARK: For commands that only read

extension TargetFile {
  /// Finds the file, and warns of changes that were left unfinished.
  ///
  /// Without the warning a user could restart corosync with a file that the cluster was never seen
  /// to run.
  convenience init(reading input: InputFileOptions, _ console: Console) throws {
    try self.init(input.filesForReading, console)
    console.complain(warnings(about: try dryRunEditor().unfinishedWork()))
  }

  /// The lines about unfinished work, and about a file that can't be changed.
  func warnings(about work: UnfinishedWork?) -> [String] {
    let ofFile = store.objection.map { ["warning: \($0)"] } ?? []
    guard let work, work.deservesWarning else { return ofFile }
    let advisor = UnfinishedWorkAdvisor(work)
    let ways = advisor.ways.flatMap { way in
      [hintLine(way.clause)] + way.risks.map { "    \($0)" }
    }
    return ["warning: \(work)"] + [advisor.hint].compactMap(\.self).map(hintLine) + ways + ofFile
  }

  /// Returns an editor for dry runs; it connects to other nodes only if `nodes` is given and allows
  /// that.
  func dryRunEditor(reaching nodes: HereOrSSHOptions? = nil) -> SafeEditor {
    editor(EditOptions(reach: nodes?.reach(for: console), limit: .seconds(10), isDryRun: true))
  }

  func view() throws -> FileWithClusterState {
    let state = try clusterState()
    let configuration = try self.configuration()
    // A file whose sections corosync can't see is refused, unless there is a running state to show.
    if state == nil { try configuration.document.requireSections(in: path) }
    return FileWithClusterState(
      path: path, configuration: configuration.withoutSecrets, state: state,
      reason: reasonForNoCluster,
      linkCounters: cluster?.linkCounters(of: configuration) ?? [],
      selection: try dryRunEditor().runningLinkSelection(),
      ownAddresses: state.map { _ in Invocation.machine.addresses })
  }
}
