import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Glibc
import Subprocess
import SystemPackage

/// The machine on which this program runs.
struct RealMachineEnvironment: MachineEnvironment {
  func isUnwritable(_ path: String) -> Bool {
    access(path, W_OK) != 0 && [EROFS, EPERM].contains(errno)
  }

  func isExecutable(_ path: String) -> Bool { access(path, X_OK) == 0 }
  func read(_ path: String) throws -> [UInt8] { try FileReader.readInTime(path) }
  var files: any FileSystem { BoundedFileSystem() }
  var liveFile: String { LocalDaemonProcess.file() }

  var clock: any StoreClock { SystemClock() }
  var addresses: [IPAddress] { NetworkInterface.addresses() }
  var network: any MachineNetwork { KernelNetwork() }
  var resolver: Resolver? { .system }
  var impatientResolver: Resolver? { .system(within: .milliseconds(250)) }
  var loginFolder: FilePath? { SSHPasswordLogin.folder }

  var isRoot: Bool { geteuid() == 0 }

  func report() -> MachineState { .here() }

  func stateDirectory(at path: FilePath?) throws(StoreError) -> StateDirectory {
    try StateDirectory(ofThisUserAt: path)
  }

  func live(path: String?, state: FilePath?, command: String) throws(StoreError) -> StoreAndDaemon {
    try StoreAndDaemon(path: path, state: state, command: command)
  }

  var daemon: (any ClusterRuntime)? { LocalDaemonProcess.find().flatMap { _ in daemonClient } }
  var daemonClient: (any ClusterRuntime)? { LocalCluster.ofThisMachine() }
  var fileOfRunningDaemon: FilePath? { LocalDaemonProcess.find()?.realPath }

  func hostOfDaemon() -> HostOfDaemon {
    HostOfDaemon(
      name: hostName(), clusterNameInPmxcfs: proxmoxMembers()?.clusterName,
      hasUsualKey: !LocalFileSystem().isMissing(FilePath(CorosyncConf.Configuration.usualKeyPath)),
      socketsOfDaemon: ProgramOnPort.boundByCorosync,
      deviceStatus: { try? QdeviceStatusReader.status() })
  }

  func hasHadQuorum(loggedWith settings: LogSettings) -> Bool? { QuorumSinceBoot.here(settings) }

  func probe(_ paths: [PathProbe.Ends]) -> [PathProbe.Result] { PathProbe(paths).run() }
  func hasLivePath(among paths: [PathProbe.Ends]) -> Bool { PathProbe(paths).findsLivePath() }
  func log(_ line: String) { SystemLog.add(line) }

  func seemDown(_ machines: [[SSHTarget]]) -> [Bool] {
    // All probes start before the first result is awaited, so that they run at the same time.
    let probes = machines.map { targets in
      BackgroundResult(onThread: true) {
        ReachabilityProbe.areSilent(targets, within: .milliseconds(250), by: impatientResolver)
      }
    }
    return probes.map(\.value)
  }

  func probeMTU(_ paths: [PathProbe.Ends], size: Int) -> [PathMTUProbe.Result] {
    PathMTUProbe(paths, size: size).run()
  }

  func hostKeys(of node: String) -> [String] { SSHCommand.hostKeys(of: node) }

  func proxmoxMembers() -> ProxmoxMembers? { .here() }
  func pmxcfsState() -> PmxcfsState? { .here() }
  func pmxcfsGroups() throws(Objection) -> PmxcfsGroups { try .here() }

  func managementAddress(of node: String) -> String? { proxmoxMembers()?.address(of: node) }

  func certifiedAddresses(of node: String) -> [IPAddress] {
    ProxmoxNodeCertificate(of: node)?.addresses ?? []
  }

  func deviceHost(_ name: String, by reach: NodeReach) throws(UnreachableNode) -> any DeviceHost {
    try ShellOnlyDeviceHost.connect(to: name, by: reach)
  }

  func deviceStatus() throws(Objection) -> DeviceStatus { try QdeviceStatusReader.status() }

  func awaitPmxcfs() -> Bool {
    PmxcfsState.awaitSynchronization { try? daemon?.state(within: LocalDaemonProcess.askLimit) }
  }

  func pmxcfs(ofMembers members: [Node], from local: NodeID, by reach: NodeReach?)
    -> PmxcfsOfMembers
  {
    PmxcfsOfMembers.ask(members, from: local, by: reach)
  }

  var copyReader: ProxmoxCopyReader { .ssh }
  var clusterLog: ProxmoxClusterLogWriter { .perl }

  func startAgent(
    of node: NodeID?, at target: SSHTarget?, as role: AgentRole, by command: () -> AgentCommand
  ) throws -> PipedProcess {
    let (executable, arguments) = command()
    return try PipedProcess(executable, arguments)
  }

  func startGuard(of id: EntryID, state: FilePath) -> any GuardProcessHandle {
    GuardProcess(for: id, state: state)
  }

  var guardUnit: GuardUnit? { GuardUnit() }

  func rollbackSignal(_ kind: RollbackSignalKind, of id: EntryID) -> (any RollbackSignal)? {
    ProcessGroupSignal(kind, of: id)
  }

  func stoppedHolder(of id: EntryID, in journal: Journal, isLeftBehind: (JournalEntry) -> Bool)
    -> Int32?
  {
    SuspendedLockHolder(of: id, in: journal, isLeftBehind: isLeftBehind)?.process
  }

  func end(_ process: Int32) { kill(process, SIGKILL) }

  func state(of service: SystemService) throws -> SystemService.State { try service.state() }

  func perform(_ action: SystemService.Action, _ service: SystemService) throws {
    try service.perform(action)
  }

  func workloads() -> Workloads { .here() }
  func workloadFiles() -> WorkloadFileReader? { WorkloadFileReader() }
  func pacemakerFacts() -> PacemakerFacts? { .here() }

  var isCorosyncStopped: Bool { LocalDaemonProcess.isStopped(LocalDaemonProcess.find()) }

  func versionMismatch(loggedWith settings: LogSettings) -> VersionMismatch? {
    VersionMismatch.ofLastRun(settings)
  }

  func startCorosync() throws { try SystemService.corosync.perform(.start) }

  func host(beside file: String, node: @escaping @Sendable () -> NodeID?) -> HostReader? {
    .system(beside: file, node: node)
  }

  func objection(
    to bytes: [UInt8], in state: StateDirectory, advice: (_ message: String) -> String?
  ) -> Objection? {
    CorosyncTestModeRun.objection(to: bytes, in: state, advice: advice)
  }

  func faultLog(_ settings: LogSettings) -> @Sendable () -> [String] {
    let log = DaemonLogReader(settings)
    return { log.faults() }
  }
}
