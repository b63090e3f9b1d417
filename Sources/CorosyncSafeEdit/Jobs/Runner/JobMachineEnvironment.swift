import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The parts of a machine that jobs use besides those of a change.
///
/// ``RealMachineEnvironment`` is the real one; tests simulate others.
protocol JobMachineEnvironment: LocalFileEnvironment {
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
  func connectedPeers(in file: Configuration) -> [NodeID]

  /// Returns false only if the kernel has no route to an address from any address of this machine.
  func hasRoute(to address: IPAddress) -> Bool

  /// Returns the ctime of a file, which `cp -p` can't preserve; nil if it can't be read.
  func changeTime(of path: String) -> Duration?

  /// Returns the state with its ``MachineDiagnostics``, whose logs cover `logAge` seconds.
  func examine(logAge: Double) -> MachineState

  func randomBytes(_ count: Int) -> [UInt8]

  /// Carries out a request about the quorum device; returns its output.
  func perform(_ task: DeviceTask) throws -> [UInt8]

  func perform(_ task: PacemakerTask) throws -> [UInt8]

  func separationFacts() -> SeparationFacts
  func perform(_ task: PmxcfsTask) throws

  /// Moves Pacemaker's configuration away; returns the folder that has it, nil if there was none.
  func putPacemakerAside() throws -> String?
  func restorePacemaker(from folder: String) throws
}

extension RealMachineEnvironment: JobMachineEnvironment {
  var identity: (host: String, process: Int32) { (hostName(), getpid()) }

  func hasChangedSinceDaemonStart(_ path: String) -> Bool {
    LocalDaemonProcess.find()?.startedWithFile(at: path) != true
  }

  func connectedPeers(in file: Configuration) -> [NodeID] {
    let links = daemon?.linkCounters(of: file, waiting: .seconds(1)).map(\.link) ?? []
    return links.filter(\.isConnected).map(\.peer)
  }

  func hasRoute(to address: IPAddress) -> Bool { KernelRoute.exists(to: address) }

  func changeTime(of path: String) -> Duration? { statusChangeTime(of: path) }

  func examine(logAge: Double) -> MachineState {
    MachineDiagnostics.examineThisMachine(logAge: logAge)
  }

  var daemonFile: String {
    LocalDaemonProcess.find()?.configurationFile ?? LocalDaemonProcess.defaultFile
  }

  func randomBytes(_ count: Int) -> [UInt8] { (0..<count).map { _ in .random(in: 0...255) } }

  func perform(_ task: DeviceTask) throws -> [UInt8] { try task.script.run() }

  func perform(_ task: PacemakerTask) throws -> [UInt8] { try task.perform() }

  func separationFacts() -> SeparationFacts { .here() }
  func perform(_ task: PmxcfsTask) throws { try task.perform() }

  func putPacemakerAside() throws -> String? { try PacemakerFacts.putConfigurationAside() }

  func restorePacemaker(from folder: String) throws {
    try PacemakerFacts.restoreConfiguration(from: folder)
  }
}
