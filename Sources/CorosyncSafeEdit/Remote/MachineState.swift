package import CorosyncConf
import CorosyncRuntime
import CorosyncStore
package import FoundationEssentials
import Glibc
import SystemPackage

/// The state of a machine, as jobs, `doctor` and repairs read it.
///
/// The basic facts decide if its corosync starts and joins the others. A machine reports them when
/// a connection begins, and only they are encoded. The costly parts are ``Fetched`` on request.
package struct MachineState: Codable, Sendable, Hashable {
  /// The cluster of a running corosync.
  package struct CurrentCluster: Codable, Sendable, Hashable {
    package let name: String?
    package let node: UInt32

    /// The `config_version` that the daemon has loaded; nil if its configuration has none.
    package let version: UInt64?

    /// The nodeids of the members, including this machine.
    package let members: [UInt32]

    /// True if the members have quorum; nil if that is not known.
    var isQuorate: Bool?

    /// The members to which a link is not connected; nil means none.
    var halfConnected: [UInt32]?

    /// The links to these members that are not connected; nil from an earlier build.
    var downLinks: [DownLink]?
  }

  /// A link to a member that is not connected.
  struct DownLink: Codable, Sendable, Hashable {
    let peer: UInt32
    let link: UInt8
  }

  /// The machine's part in a job.
  struct JobFolderState: Sendable, Hashable {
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
  package let cluster: CurrentCluster?

  /// The reason why no file can be written beside ``path``; nil if none was found.
  package let diskFault: String?

  /// True if the program was started with sudo, and so commands for this machine need it too.
  package let needsSudo: Bool

  /// The unfinished job of the machine; nil if there is none, or if there is a ``jobFault``.
  var job: UnfinishedJob?

  /// The state of Pacemaker; nil if it neither runs nor has a configuration.
  package var pacemaker: PacemakerFacts?

  /// True if the program there was built without the parts that ask corosync; nil means false.
  var cannotAsk: Bool?

  /// The path of the copy of this program that made the report; nil if the program is installed.
  var program: String?

  /// A text that is another one after every start of corosync; nil if none runs.
  var daemonStart: String?

  /// The reason why the file can't be read, as one clause; nil if it was read or does not exist.
  package var fileFault: String?

  /// The reason why the record of a job can't be read; nil if it was read or does not exist.
  var jobFault: Objection?

  /// True if the machine has the database of pmxcfs; nil from an earlier build.
  var isOfProxmox: Bool?

  /// The file names of the installed plugins of libknet; nil if they are unknown.
  var knetPlugins: [String]?

  /// True if the machine's corosync encrypts even if the file does not ask for it; nil means false.
  var alwaysEncrypts: Bool?

  /// Those of the packages' log directories that exist; nil if they are unknown.
  var logDirectories: [String]?

  /// The groups of csync2 that copy the file or the key; nil if there are none.
  var csync2: [Csync2Group]?

  /// True if no space is left in a directory to which corosync writes; nil means false.
  var hasFullDisk: Bool?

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

  private enum CodingKeys: CodingKey {
    case hostName, addresses, assignedAddresses, unplugged
    case path, file, keyFile, hasCorosync, isRunning, cluster
    case diskFault, needsSudo, job, pacemaker, cannotAsk, program, daemonStart, fileFault, jobFault
    case isOfProxmox, knetPlugins, alwaysEncrypts, logDirectories, csync2, hasFullDisk
  }
}

extension MachineState {
  /// Returns the basic facts of this machine.
  ///
  /// Pass false for `askingDaemon` if corosync is known to give no answer.
  /// `file` and `stateDirectory` replace the usual paths.
  static func here(
    askingDaemon asksDaemon: Bool = true, file: String? = nil, stateDirectory: FilePath? = nil
  ) -> MachineState {
    let daemon = LocalDaemonProcess.find()
    let path = file ?? daemon?.configurationFile ?? LocalDaemonProcess.defaultFile
    var bytes: [UInt8]?
    var fileFault: String?
    do {
      bytes = try FileReader.read(path)
    } catch Errno.noSuchFileOrDirectory {
      // A new machine has no corosync.conf.
    } catch {
      fileFault = "\(path) can't be read: \(error)"
    }
    let alwaysEncrypts = Release.ofThisMachine(running: daemon).isAlwaysEncrypted
    let release: Release = alwaysEncrypts ? .next : .newest
    let configuration = bytes.flatMap { Self.configuration(in: $0, release) }
    let keyPath = configuration?.keyPath
    var job: UnfinishedJob?
    var jobFault: Objection?
    do {
      let folder = try JobFolder(
        in: StateDirectory(ofThisUserAt: stateDirectory), clock: SystemClock())
      job = try folder.unfinishedJob(besides: configuration)
    } catch {
      jobFault = Objection(error)
    }
    let csync2 = Csync2Group.all(
      copying: path, configuration, on: CorosyncStore.hostName(), in: WorkloadFileReader())
    let hasFullDisk = MachineDiagnostics.FolderFault.all(for: configuration).contains {
      $0.kind == .full
    }
    return MachineState(
      hostName: CorosyncStore.hostName(),
      addresses: NetworkInterface.addresses().map(\.description),
      assignedAddresses: AssignedAddress.all(),
      unplugged: NetworkInterface.addresses(onlyUnplugged: true).map(\.description), path: path,
      file: bytes.map { Data($0) },
      keyFile: keyPath.map { KeyFileReport($0) }
        ?? KeyFileReport(ifThere: Configuration.usualKeyPath),
      hasCorosync: daemon != nil || isInstalled("corosync"), isRunning: daemon != nil,
      cluster: daemon == nil || !asksDaemon ? nil : runningCluster(),
      diskFault: diskFault(beside: path),
      needsSudo: ShellCommandPrefix.here.needsSudo,
      job: job,
      pacemaker: .here(), cannotAsk: !LocalDaemonProcess.canBeAsked,
      program: ShellCommandPrefix.here.program,
      daemonStart: daemon.flatMap { ProcessStatus(of: $0.processID) }?.startID,
      fileFault: fileFault, jobFault: jobFault,
      isOfProxmox: (try? LocalFileSystem().status(at: Pmxcfs.database)) != nil,
      knetPlugins: KnetPluginFinder.installed(for: daemon), alwaysEncrypts: alwaysEncrypts,
      logDirectories: NewConfiguration.logDirectoriesHere, csync2: csync2.isEmpty ? nil : csync2,
      hasFullDisk: hasFullDisk ? true : nil)
  }

  private static func runningCluster() -> CurrentCluster? {
    #if Runtime
    let cluster = LocalCluster()
    guard let state = try? cluster.state(within: LocalDaemonProcess.askLimit) else { return nil }
    let name = try? cluster.value(of: "totem.cluster_name", within: LocalDaemonProcess.askLimit)
    let down = state.links.filter { !$0.isConnected && state.joinedIDs.contains($0.peer) }
    return CurrentCluster(
      name: name?.text,
      node: state.localNode.rawValue, version: state.loadedVersion,
      members: state.joined.map(\.id.rawValue).sorted(), isQuorate: state.quorum?.isQuorate,
      halfConnected: Set(down.map(\.peer.rawValue)).sorted(),
      downLinks: down.map { DownLink(peer: $0.peer.rawValue, link: $0.number.rawValue) })
    #else
    return nil
    #endif
  }

  /// Returns the reason why no file can be written beside `path`, without writing one.
  private static func diskFault(beside path: String) -> String? {
    let folder = FilePath(path).removingLastComponent()
    var disk = statvfs()
    guard statvfs(folder.string, &disk) == 0 else {
      return "\(folder): \(Errno(rawValue: errno))"
    }
    if disk.f_flag & UInt(ST_RDONLY) != 0 { return "\(folder) is read-only" }
    return disk.f_bavail == 0 ? "the disk of \(folder) is full" : nil
  }
}

extension MachineState {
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

  /// The version by whose defaults the machine's files are read.
  var readingRelease: Release { alwaysEncrypts == true ? .next : .newest }

  func configuration(for release: Release) -> Configuration? {
    file.flatMap { Self.configuration(in: Array($0), release) }
  }

  private static func configuration(in bytes: [UInt8], _ release: Release) -> Configuration? {
    if FileSizeLimit.isExceeded(by: bytes) { return nil }
    return Configuration(Document(ofClusterNode: bytes, release: release))
  }

  /// The machine's cluster for messages, such as `cluster "heath" with 3 members`.
  package var clusterText: String {
    guard let cluster else { return "an unresponsive corosync" }
    let name = cluster.name.map { "cluster \"\(redacted($0))\"" } ?? "a cluster without a name"
    return "\(name) with \(counted(cluster.members.count, "member"))"
  }

  /// True if the file is the example of the package, and corosync runs it alone.
  var hasAndRunsExample: Bool {
    guard let cluster, let configuration, configuration.isExample else { return false }
    // A file that was emptied has no nodes either.
    return cluster.members.count == 1 && cluster.name == configuration.totem.clusterName?.value
  }

  /// True if corosync runs, and the program there can't ask it.
  var isUnasked: Bool { isRunning && cannotAsk == true }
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
    let name = configuration?.totem.clusterName?.value
    let usesPacemaker = pacemaker.map { $0.isRunning || $0.clusterName == name } ?? false
    let services = usesPacemaker ? ["corosync", "pacemaker"] : ["corosync"]
    return ShellCommand(
      words: ["systemctl", action.rawValue] + (action == .stop ? services.reversed() : services))
  }

  var shell: ShellCommandPrefix { ShellCommandPrefix(needsSudo: needsSudo, program: program) }
}
