package import CorosyncConf
import CorosyncStore
package import FoundationEssentials

/// The state of a machine, as jobs, `doctor` and repairs read it.
///
/// The basic facts decide if its corosync starts and joins the others. A machine reports them when
/// a connection begins. The costly parts are ``Fetched`` on request.
package struct MachineState: Codable, Sendable, Hashable {
  /// The cluster of a running corosync.
  package struct CurrentCluster: Codable, Sendable, Hashable {
    package let name: String?

    /// The members, links and votes as the daemon sees them.
    let state: ClusterState

    package var node: UInt32 { state.localNode.rawValue }

    /// The `config_version` that the daemon has loaded; nil if its configuration has none.
    package var version: UInt64? { state.loadedVersion }

    /// The nodeids of the members, including this machine.
    package var members: [UInt32] { state.joined.map(\.id.rawValue) }

    /// True if the members have quorum; nil without a quorum provider.
    var isQuorate: Bool? { state.quorum?.isQuorate }

    /// The links to members that are not connected.
    var downLinks: [ClusterState.Link] {
      state.links.filter { !$0.isConnected && state.joinedIDs.contains($0.peer) }
    }
  }

  /// The machine's part in a job.
  struct JobFolderState: Codable, Sendable, Hashable {
    /// The record of an unfinished job; nil if there is none.
    let record: JobRecord?

    /// True if a program on the machine runs a job.
    let hasRunner: Bool

    /// True if a job has replaced the machine's files, and can restore them.
    let hasReplacedFiles: Bool
  }

  // MARK: Basic facts

  /// The host name, as `uname -n` prints it.
  package let hostName: String

  /// The addresses of all interfaces.
  package let addresses: [String]

  /// The details of the ``addresses``; nil if they are unknown.
  var assignedAddresses: [AssignedAddress]?

  /// The addresses of interfaces that are down or have no carrier.
  package let unplugged: [String]

  /// The path of the file that corosync reads, or would read if it started.
  package let path: String

  /// The content of the file; nil if there is none, or if there is a ``fileFault``.
  package let file: Data?

  /// The key file that the configuration names, or else the default one if it exists; nil if there
  /// is none.
  package let keyFile: KeyFileReport?

  package let hasCorosync: Bool

  /// True if corosync runs, even if it does not answer.
  package let isRunning: Bool

  /// The cluster of the running corosync; nil if none answers.
  package var cluster: CurrentCluster?

  /// The reason why no file can be written beside ``path``; nil if none was found.
  package let diskFault: String?

  /// True if the program was started with sudo, and so commands for this machine need it too.
  package let needsSudo: Bool

  /// The unfinished job of the machine; nil if there is none, or if there is a ``jobFault``.
  var job: UnfinishedJob?

  /// The state of Pacemaker; nil if it neither runs nor has a configuration.
  package var pacemaker: PacemakerFacts?

  /// True if the program there was built without the parts that ask corosync.
  var cannotAsk = false

  /// The path of the copy of this program that made the report; nil if the program is installed.
  var program: String?

  /// An id of the corosync process, which changes with every start; nil if none runs.
  var daemonStart: String?

  /// The reason why the file can't be read, as one clause; nil if it was read or does not exist.
  package var fileFault: String?

  /// The reason why the record of a job can't be read; nil if it was read or does not exist.
  var jobFault: Objection?

  /// True if the machine has the database of pmxcfs.
  var isOfProxmox = false

  /// The file names of the installed plugins of libknet; nil if they are unknown.
  var knetPlugins: [String]?

  /// The release of the running corosync; nil if none runs, or if it is unknown.
  var runningRelease: Release?

  /// The release with which corosync starts the next time; nil if it is unknown.
  var installedRelease: Release?

  /// Those of the packages' log directories that exist; nil if they are unknown.
  var logDirectories: [String]?

  /// The groups of csync2 that copy the file or the key; nil if there are none.
  var csync2: [Csync2Group]?

  /// True if no space is left in a directory to which corosync writes.
  var hasFullDisk = false

  /// The error for which there is no ``cluster`` although corosync runs; nil if there was none.
  var queryFailure: DaemonQueryFailure?

  // MARK: Parts that are fetched on request

  var jobFolder: Fetched<JobFolderState> = .notAsked

  /// Whether the journal has an unfinished change of the file.
  var hasOpenChange: Fetched<Bool> = .notAsked

  /// The states of the requested services, by their names.
  var services: Fetched<[String: SystemService.State]> = .notAsked

  /// The checksums of those of the requested key files that exist, by their paths.
  var keyChecksums: Fetched<[String: String]> = .notAsked

  var workloads: Fetched<Workloads> = .notAsked
  var dependents: Fetched<DependentUnits> = .notAsked
  var diagnostics: Fetched<MachineDiagnostics> = .notAsked
}

extension MachineState {
  /// The votes as corosync counts them; nil if none answers, or if it has no quorum provider.
  var quorum: ClusterState.QuorumState? { cluster?.state.quorum }

  /// True if corosync answers, and counts no votes; false unless the ``diagnostics`` were read.
  var lacksQuorumProvider: Bool { diagnostics.value != nil && cluster != nil && quorum == nil }

  /// The parsed ``addresses``.
  var ipAddresses: [IPAddress] { addresses.compactMap { IPAddress($0) } }

  /// The objection to any decision that depends on the file; nil unless there is a ``fileFault``.
  var unreadableFile: Objection? {
    fileFault.map { fault in
      Objection(message: escaped(fault), advice: "check the file's type, permissions and disk")
    }
  }

  /// Returns an objection for each plugin of libknet that the machine lacks for a file.
  func missingPlugins(for file: Configuration) -> [Objection] {
    file.knetPlugins().hazards(installed: knetPlugins).map { Objection($0) }
  }

  /// The bytes of ``file``; empty if there is none.
  package var bytes: [UInt8] { file.map { Array($0) } ?? [] }

  /// The configuration in ``file``; nil if there is none, or if it is too large.
  package var configuration: Configuration? { configuration(for: readingRelease) }

  /// The release of the running corosync, or else the installed one; nil if it is unknown.
  var currentRelease: Release? { runningRelease ?? installedRelease }

  /// The release by which the machine's files are read: the newest, built like its own.
  var readingRelease: Release { .newest(builtLike: currentRelease) }

  func configuration(for release: Release) -> Configuration? {
    file.flatMap { Self.configuration(in: Array($0), release) }
  }

  /// Returns nil if the content is too large.
  static func configuration(in bytes: [UInt8], _ release: Release) -> Configuration? {
    if FileSizeLimit.isExceeded(by: bytes) { return nil }
    return Configuration(Document(ofClusterNode: bytes, release: release))
  }

  /// The machine's cluster for messages, such as `cluster "heath" with 3 members`.
  package var clusterText: String {
    guard let cluster else { return "an unresponsive corosync" }
    let name = cluster.name.map { "cluster \"\(redacted($0))\"" } ?? "a cluster without a name"
    return "\(name) with \(counted(cluster.members.count, "member"))"
  }

  /// True if the file is the example that the corosync package installs, and corosync runs it as
  /// the only member.
  var hasAndRunsExample: Bool {
    guard let cluster, let configuration, configuration.isExample else { return false }
    // An emptied file looks like the example too, so the running cluster must have the file's name.
    return cluster.members.count == 1 && cluster.name == configuration.totem.clusterName?.value
  }

  /// True if corosync runs, and the program there can't ask it.
  var isUnasked: Bool { isRunning && cannotAsk }
}

extension Release {
  /// Returns the newest release in the kind of build that another one has.
  static func newest(builtLike other: Release?) -> Release {
    other.map { newest.with($0.build) } ?? newest
  }
}

extension Configuration {
  /// True if the file has at most one node, on the loopback interface, as that of a package has.
  var isExample: Bool {
    nodes.count < 2
      && nodes.flatMap(\.addresses.texts).allSatisfy { IPAddress($0)?.isLoopback ?? false }
  }
}

extension MachineState {
  /// Returns what to type on the machine to run a command as root: see
  /// ``ShellCommandPrefix/line(_:)``.
  package func line(_ command: ShellCommand) -> ShellCommand { shell.line(command) }

  /// Returns the command that starts or stops corosync there, and Pacemaker if the machine uses it.
  ///
  /// Stopping corosync stops Pacemaker too, but starting corosync does not start it again.
  package func systemctl(_ action: SystemService.Action) -> ShellCommand {
    var services = usesPacemaker ? ["corosync", "pacemaker"] : ["corosync"]
    if action == .stop { services.reverse() }
    return ShellCommand(words: ["systemctl", action.rawValue] + services)
  }

  /// True if Pacemaker runs, or is configured for the cluster of the machine's file.
  var usesPacemaker: Bool { pacemaker?.isInUse(with: configuration) == true }

  var shell: ShellCommandPrefix { ShellCommandPrefix(needsSudo: needsSudo, program: program) }
}
