import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import Glibc
import SystemPackage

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
    let (bytes, fileFault) = readFile(at: path)
    let runningRelease = daemon.flatMap(Release.running)
    let installedRelease = Release.installed()
    let release = Release.newest(builtLike: runningRelease ?? installedRelease)
    let configuration = bytes.flatMap { Self.configuration(in: $0, release) }
    let (job, jobFault) = readJob(in: stateDirectory, besides: configuration)
    let csync2 = Csync2Group.all(
      copying: path, configuration, on: CorosyncStore.hostName(), in: WorkloadFileReader())
    let hasFullDisk = MachineDiagnostics.FolderFault.all(for: configuration).contains {
      $0.kind == .full
    }
    var cluster: CurrentCluster?
    var queryFailure: DaemonQueryFailure?
    do {
      if asksDaemon, daemon != nil { cluster = try runningCluster() }
    } catch {
      queryFailure = DaemonQueryFailure(error)
    }
    return MachineState(
      hostName: CorosyncStore.hostName(),
      addresses: NetworkInterface.addresses().map(\.description),
      assignedAddresses: AssignedAddress.all(),
      unplugged: NetworkInterface.addresses(onlyUnplugged: true).map(\.description), path: path,
      file: bytes.map { Data($0) },
      keyFile: keyFile(of: configuration),
      hasCorosync: daemon != nil || isInstalled("corosync"), isRunning: daemon != nil,
      cluster: cluster,
      diskFault: diskFault(beside: path),
      needsSudo: ShellCommandPrefix.here.needsSudo,
      job: job,
      pacemaker: .stored(in: WorkloadFileReader()), cannotAsk: !RuntimeTrait.isEnabled,
      program: ShellCommandPrefix.here.program,
      daemonStart: daemon.flatMap { ProcessStatus(of: $0.processID) }?.startID,
      fileFault: fileFault, jobFault: jobFault,
      isOfProxmox: (try? LocalFileSystem().status(at: Pmxcfs.database)) != nil,
      knetPlugins: KnetPluginFinder.installed(for: daemon), runningRelease: runningRelease,
      installedRelease: installedRelease,
      logDirectories: NewConfiguration.logDirectoriesHere, csync2: csync2.isEmpty ? nil : csync2,
      hasFullDisk: hasFullDisk, queryFailure: queryFailure)
  }

  private static func readFile(at path: String) -> (bytes: [UInt8]?, fault: String?) {
    do {
      return (try FileReader.read(path), nil)
    } catch Errno.noSuchFileOrDirectory {
      // A new machine has no corosync.conf.
      return (nil, nil)
    } catch {
      return (nil, "\(path) can't be read: \(error)")
    }
  }

  private static func readJob(in stateDirectory: FilePath?, besides configuration: Configuration?)
    -> (job: UnfinishedJob?, fault: Objection?)
  {
    do {
      let folder = try JobFolder(
        in: StateDirectory(ofThisUserAt: stateDirectory), clock: SystemClock())
      return (try folder.unfinishedJob(besides: configuration), nil)
    } catch {
      return (nil, Objection(error))
    }
  }

  private static func keyFile(of configuration: Configuration?) -> KeyFileReport? {
    if let path = configuration?.keyPath { return KeyFileReport(path) }
    return KeyFileReport(ifThere: Configuration.usualKeyPath)
  }

  private static func runningCluster() throws(RuntimeError) -> CurrentCluster? {
    guard let cluster = LocalCluster.ofThisMachine() else { return nil }
    let state = try cluster.state(within: LocalDaemonProcess.askLimit)
    let name = try? cluster.value(of: "totem.cluster_name", within: LocalDaemonProcess.askLimit)
    return CurrentCluster(name: name?.text, state: state)
  }

  /// Returns the reason why no file can be written beside `path`, without writing one.
  private static func diskFault(beside path: String) -> String? {
    let folder = FilePath(path).removingLastComponent()
    var disk = statvfs()
    guard statvfs(folder.string, &disk) == 0 else {
      return "\(folder): \(Errno(rawValue: errno))"
    }
    let isReadOnly = disk.f_flag & UInt(ST_RDONLY) != 0
    if isReadOnly { return "\(folder) is read-only" }
    return disk.f_bavail == 0 ? "the disk of \(folder) is full" : nil
  }
}
