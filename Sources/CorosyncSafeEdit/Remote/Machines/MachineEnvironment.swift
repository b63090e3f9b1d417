import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Subprocess
import SystemPackage

/// All that commands, agents and guards use of the machine on which they run.
///
/// ``RealMachineEnvironment`` is the real one; tests simulate others. Code that reads the machine in
/// another way is skipped or misled there, so `LayerTests` forbids that.
protocol MachineEnvironment: Sendable {
  var clock: any StoreClock { get }

  /// True if this program runs as root.
  var isRoot: Bool { get }

  func report() -> MachineState

  /// Returns the state directory at a path; nil is the default one.
  func stateDirectory(at path: FilePath?) throws(StoreError) -> StateDirectory

  /// Finds a file, by default that of the running corosync, with the daemon that uses it.
  func live(path: String?, state: FilePath?, command: String) throws(StoreError) -> StoreAndDaemon

  /// True if a file exists, and not even root can write to it.
  func isUnwritable(_ path: String) -> Bool

  /// The disks, and `/etc/pve` with a time limit.
  var files: any FileSystem { get }

  /// True if this user can run a file.
  func isExecutable(_ path: String) -> Bool

  /// Returns the content of a file; a pmxcfs that hangs makes it throw, not wait.
  func read(_ path: String) throws -> [UInt8]

  /// The path of the file that ``live(path:state:command:)`` finds by default.
  var liveFile: String { get }

  // MARK: The network, and other machines

  /// The addresses of the machine's network interfaces.
  var addresses: [IPAddress] { get }

  /// The interfaces, routes and sockets of the machine.
  var network: any MachineNetwork { get }

  /// A lookup of host names that remembers no earlier answer; nil if this program has none.
  var resolver: Resolver? { get }

  /// A ``resolver`` that waits only a moment, so that a slow name server looks like a dead one.
  var impatientResolver: Resolver? { get }

  /// Tests if other machines answer; returns the results in the order of the paths.
  func probe(_ paths: [PathProbe.Ends]) -> [PathProbe.Result]

  /// Returns true at the first of the paths that is not dead, without waiting for the others.
  func hasLivePath(among paths: [PathProbe.Ends]) -> Bool

  /// Returns for each machine if it is silent at all of its ssh targets, which takes only a moment.
  ///
  /// This decides what is worth waiting for. It is no proof, because the user's ssh configuration
  /// may lead elsewhere.
  func seemDown(_ machines: [[SSHTarget]]) -> [Bool]

  /// Tests if paths carry packets of a size; returns the results in the order of the paths.
  func probeMTU(_ paths: [PathProbe.Ends], size: Int) -> [PathMTUProbe.Result]

  /// Returns the ssh options with which this machine knows the host key of a node.
  func hostKeys(of node: String) -> [String]

  /// Returns the cluster as pmxcfs describes it; nil if there is no pmxcfs that answers.
  func proxmoxMembers() -> ProxmoxMembers?

  /// Returns the address at which Proxmox VE manages a node; nil if it knows none.
  func managementAddress(of node: String) -> String?

  /// Returns the addresses that a node had when Proxmox VE made its certificate.
  func certifiedAddresses(of node: String) -> [IPAddress]

  /// Waits if corosync has just started, because `/etc/pve` is read-only and may be outdated until
  /// pmxcfs has noticed. Returns false if it stays read-only although corosync has quorum.
  @discardableResult
  func awaitPmxcfs() -> Bool

  /// Returns the state of this machine's pmxcfs; nil without Proxmox VE.
  func pmxcfsState() -> PmxcfsState?

  /// Asks corosync for the members of the process groups of pmxcfs.
  func pmxcfsGroups() throws(Objection) -> PmxcfsGroups

  /// Finds the members whose pmxcfs hangs or has left the cluster; `local` is this node.
  func pmxcfs(ofMembers members: [Node], from local: NodeID, by reach: NodeReach?)
    -> PmxcfsOfMembers

  /// The reader of the copies that other nodes of Proxmox VE have.
  var copyReader: ProxmoxCopyReader { get }
  var clusterLog: ProxmoxClusterLogWriter { get }

  /// The folder of the ssh logins that the user has made on the terminal; nil if there is none.
  var loginFolder: FilePath? { get }

  /// Starts the agent of a node by running a command on this machine.
  ///
  /// For another node, the command is ssh to `target`, which is nil for this machine.
  func startAgent(
    of node: NodeID?, at target: SSHTarget?, as role: AgentRole, by command: () -> AgentCommand
  ) throws -> PipedProcess

  /// Reaches the host of corosync-qnetd.
  func deviceHost(_ name: String, by reach: NodeReach) throws(UnreachableNode) -> any DeviceHost

  // MARK: Processes and services

  /// Starts a program that completes a change if this program dies.
  func startGuard(of id: EntryID, state: FilePath) -> any GuardProcessHandle

  /// The unit that starts such a program at boot; nil if the machine does that by itself.
  var guardUnit: GuardUnit? { get }

  /// Returns a signal about the rollback of a change; nil if this program can't talk to corosync.
  func rollbackSignal(_ kind: RollbackSignalKind, of id: EntryID) -> (any RollbackSignal)?

  /// Returns the process that holds a change but is stopped or hangs; nil if there is no such
  /// process.
  func stoppedHolder(of id: EntryID, in journal: Journal, isLeftBehind: (JournalEntry) -> Bool)
    -> Int32?

  /// Kills a stopped process, which frees its locks.
  func end(_ process: Int32)

  func state(of service: SystemService) throws -> SystemService.State
  func perform(_ action: SystemService.Action, _ service: SystemService) throws

  /// Returns the programs that run on top of this machine's corosync.
  func workloads() -> Workloads

  /// Returns a new reader of the files of those programs; nil to read none.
  func workloadFiles() -> WorkloadFileReader?

  /// Returns the state of Pacemaker; nil if it neither runs nor has a configuration.
  func pacemakerFacts() -> PacemakerFacts?

  /// A client of corosync, even if none runs now; nil if this program can't talk to corosync.
  var daemonClient: (any ClusterRuntime)? { get }

  /// The path of the running corosync's file, with all links resolved; nil if none runs.
  var fileOfRunningDaemon: FilePath? { get }

  func hostOfDaemon() -> HostOfDaemon

  /// Returns whether corosync has had quorum since the last boot; nil if its logs don't tell.
  func hasHadQuorum(loggedWith settings: LogSettings) -> Bool?

  /// True if no corosync runs; false also for one that hangs.
  var isCorosyncStopped: Bool { get }

  /// Returns the mismatch that ended corosync's last run; nil unless that was since the last boot.
  func versionMismatch(loggedWith settings: LogSettings) -> VersionMismatch?

  /// Starts the service of corosync, and waits until it runs.
  func startCorosync() throws

  /// Returns a reader of what a daemon reads along with its file; nil to check none of that.
  func host(beside file: String, node: @escaping @Sendable () -> NodeID?) -> HostReader?

  /// Returns the objection of this machine's corosync to a content; nil if it accepts it.
  func objection(
    to bytes: [UInt8], in state: StateDirectory, advice: (_ message: String) -> String?
  ) -> Objection?

  /// Adds a line to the system log.
  func log(_ line: String)

  /// Returns a closure that lists the errors that the daemon has logged since the closure was made.
  func faultLog(_ settings: LogSettings) -> @Sendable () -> [String]

  // MARK: Jobs and repairs

  /// The name of the machine, and the id of this process on it.
  var identity: (host: String, process: Int32) { get }

  /// The running corosync; nil if none runs, or if this program can't ask it.
  var daemon: (any ClusterRuntime)? { get }

  /// The path of the file that corosync reads, or would read if it started.
  var daemonFile: String { get }

  /// Returns true unless a file is known to be as it was when the running corosync started.
  func hasChangedSinceDaemonStart(_ path: String) -> Bool

  /// Returns the nodes of a file to which corosync has a connected link, whether they are members or
  /// not; empty if it does not say so at once.
  func connectedPeers(in file: CorosyncConf.Configuration) -> [NodeID]

  /// Returns false only if the kernel has no route to an address from any address of this machine.
  func hasRoute(to address: IPAddress) -> Bool

  /// Returns the ctime of a file, which `cp -p` can't preserve; nil if it can't be read.
  func changeTime(of path: String) -> Duration?

  /// Returns the state with its ``MachineDiagnostics``, whose logs cover `logAge` seconds.
  func examine(logAge: Double) -> MachineState

  func randomBytes(_ count: Int) -> [UInt8]

  /// Returns the status of corosync-qdevice; throws the reason why it is not known.
  func deviceStatus() throws(Objection) -> DeviceStatus

  /// Carries out a request about the quorum device; returns its output.
  func perform(_ task: DeviceTask) throws -> [UInt8]

  func perform(_ task: PacemakerTask) throws -> [UInt8]

  func separationFacts() -> SeparationFacts
  func perform(_ task: PmxcfsTask) throws

  /// Moves Pacemaker's configuration away; returns the folder that has it, nil if there was none.
  func putPacemakerAside() throws -> String?
  func restorePacemaker(from folder: String) throws

  /// Writes the key with which Pacemaker reaches its remote nodes.
  func putPacemakerKey(_ key: [UInt8]) throws
}

typealias AgentCommand = (executable: Executable, arguments: [String])
