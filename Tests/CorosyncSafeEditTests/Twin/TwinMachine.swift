import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage
import Testing

@testable import CorosyncSafeEdit

/// A machine without a network, which starts no programs.
///
/// With the real one, an editor would log in at the addresses of a test's file. They may exist in
/// the network of whoever runs the tests.
struct TwinMachine: MachineEnvironment {
  /// The ssh settings with which every other node is unreachable at once.
  static var reach: NodeReach {
    var reach = NodeReach()
    reach.machine = TwinMachine()
    return reach
  }

  func state(of service: SystemService) -> SystemService.State {
    SystemService.State(isInstalled: false, isRunning: false, isEnabled: false)
  }

  func perform(_ action: SystemService.Action, _ service: SystemService) {
    Issue.record("\(service) would get \(action)")
  }

  func workloads() -> Workloads { Workloads() }
  func workloadFiles() -> WorkloadFileReader? { nil }
  func pacemakerFacts() -> PacemakerFacts? { nil }

  // MARK: The network

  var addresses: [IPAddress] = []
  var network: any MachineNetwork { TwinNetwork() }
  var resolver: Resolver? { nil }
  var impatientResolver: Resolver? { resolver }

  var resultOfProbes = PathProbe.Result.untested

  func probe(_ paths: [PathProbe.Ends]) -> [PathProbe.Result] { paths.map { _ in resultOfProbes } }
  func hasLivePath(among paths: [PathProbe.Ends]) -> Bool { probe(paths).contains { !$0.isDead } }
  func log(_ line: String) {}

  func seemDown(_ machines: [[SSHTarget]]) -> [Bool] { machines.map { _ in true } }

  func probeMTU(_ paths: [PathProbe.Ends], size: Int) -> [PathMTUProbe.Result] {
    paths.map { _ in .unmeasured }
  }

  // MARK: Other nodes

  var loginFolder: FilePath? { nil }

  var copyReader: ProxmoxCopyReader {
    ProxmoxCopyReader { _, nodes, _ in nodes.map { _ in .success(nil) } }
  }

  var clusterLog: ProxmoxClusterLogWriter { ProxmoxClusterLogWriter { _, _ in } }

  func hostKeys(of node: String) -> [String] { [] }

  func proxmoxMembers() -> ProxmoxMembers? { nil }
  func pmxcfsState() -> PmxcfsState? { nil }
  func pmxcfsGroups() -> PmxcfsGroups { PmxcfsGroups(listing: "") }

  func managementAddress(of node: String) -> String? { nil }

  /// The addresses in the certificate of every node.
  var certified: [IPAddress] = []

  func certifiedAddresses(of node: String) -> [IPAddress] { certified }

  /// Returns false if `/etc/pve` stays read-only.
  var hasPmxcfsJoined: @Sendable () -> Bool = { true }

  func deviceStatus() throws(Objection) -> DeviceStatus {
    throw Objection(message: "corosync-qdevice is not running")
  }

  func deviceHost(_ name: String, by reach: NodeReach) throws(UnreachableNode) -> any DeviceHost {
    throw UnreachableNode(label: name, reason: "no such host", advice: nil)
  }

  func awaitPmxcfs() -> Bool { hasPmxcfsJoined() }

  var pmxcfsOfMembers = PmxcfsOfMembers()

  func pmxcfs(ofMembers members: [Node], from local: NodeID, by reach: NodeReach?)
    -> PmxcfsOfMembers
  {
    pmxcfsOfMembers
  }

  func startAgent(
    of node: NodeID?, at target: SSHTarget?, as role: AgentRole, by command: () -> AgentCommand
  ) throws -> PipedProcess {
    throw Errno.networkDown
  }

  // MARK: Processes

  private struct AbsentGuard: GuardProcessHandle {
    func isRunning(within limit: Duration) -> Bool { false }
    func dismiss() {}
  }

  var clock: any StoreClock { SystemClock() }

  func startGuard(of id: EntryID, state: FilePath) -> any GuardProcessHandle { AbsentGuard() }

  var guardUnit: GuardUnit? { nil }

  func rollbackSignal(_ kind: RollbackSignalKind, of id: EntryID) -> (any RollbackSignal)? { nil }

  func stoppedHolder(of id: EntryID, in journal: Journal, isLeftBehind: (JournalEntry) -> Bool)
    -> Int32?
  {
    nil
  }

  func end(_ process: Int32) { Issue.record("process \(process) would be killed") }

  // MARK: corosync

  var isCorosyncStopped: Bool { false }
  var daemonClient: (any ClusterRuntime)? { nil }
  var fileOfRunningDaemon: FilePath? { nil }

  func hostOfDaemon() -> HostOfDaemon {
    HostOfDaemon(
      name: identity.host, clusterNameInPmxcfs: nil, hasUsualKey: false, socketsOfDaemon: [],
      deviceStatus: { nil })
  }

  func hasHadQuorum(loggedWith settings: LogSettings) -> Bool? { nil }

  func versionMismatch(loggedWith settings: LogSettings) -> VersionMismatch? { nil }

  func startCorosync() { Issue.record("corosync would be started") }

  func host(beside file: String, node: @escaping @Sendable () -> NodeID?) -> HostReader? { nil }

  func objection(
    to bytes: [UInt8], in state: StateDirectory, advice: (_ message: String) -> String?
  ) -> Objection? {
    nil
  }

  func faultLog(_ settings: LogSettings) -> @Sendable () -> [String] { { [] } }

  // MARK: Agents, jobs and repairs, which only the simulation runs

  var isRoot: Bool { false }
  var identity: (host: String, process: Int32) { ("uno", 1) }
  var daemon: (any ClusterRuntime)? { nil }
  var daemonFile: String { "/nonexistent/corosync.conf" }

  func report() -> MachineState {
    MachineState(
      hostName: identity.host, addresses: addresses.map(\.description), unplugged: [],
      path: daemonFile, file: nil, keyFile: nil, hasCorosync: false, isRunning: false, cluster: nil,
      diskFault: nil, needsSudo: false)
  }

  func examine(logAge: Double) -> MachineState { report() }

  var files: any FileSystem { LocalFileSystem() }
  var liveFile: String { daemonFile }

  func isUnwritable(_ path: String) -> Bool { false }
  func isExecutable(_ path: String) -> Bool { RealMachineEnvironment().isExecutable(path) }
  func read(_ path: String) throws -> [UInt8] { try FileReader.read(path) }

  func stateDirectory(at path: FilePath?) throws(StoreError) -> StateDirectory {
    try StateDirectory(ofThisUserAt: path ?? "/nonexistent")
  }

  func live(path: String?, state: FilePath?, command: String) throws(StoreError) -> StoreAndDaemon {
    try StoreAndDaemon(path: path ?? daemonFile, state: state ?? "/nonexistent", command: command)
  }

  func hasChangedSinceDaemonStart(_ path: String) -> Bool { true }
  func connectedPeers(in file: Configuration) -> [NodeID] { [] }
  func hasRoute(to address: IPAddress) -> Bool { true }
  func changeTime(of path: String) -> Duration? { nil }
  func randomBytes(_ count: Int) -> [UInt8] { Array(repeating: 1, count: count) }
  func separationFacts() -> SeparationFacts { SeparationFacts() }
  func perform(_ task: DeviceTask) throws -> [UInt8] { throw Errno.notSupported }
  func perform(_ task: PacemakerTask) throws -> [UInt8] { throw Errno.notSupported }
  func perform(_ task: PmxcfsTask) throws { throw Errno.notSupported }
  func putPacemakerKey(_ key: [UInt8]) throws { throw Errno.notSupported }
  func putPacemakerAside() throws -> String? { throw Errno.notSupported }
  func restorePacemaker(from folder: String) throws { throw Errno.notSupported }
}
