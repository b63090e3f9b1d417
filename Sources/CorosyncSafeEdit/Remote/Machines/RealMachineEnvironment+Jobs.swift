import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

extension RealMachineEnvironment {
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

  var daemonFile: String {
    LocalDaemonProcess.find()?.configurationFile ?? LocalDaemonProcess.defaultFile
  }

  func randomBytes(_ count: Int) -> [UInt8] { (0..<count).map { _ in .random(in: 0...255) } }

  func perform(_ task: DeviceTask) throws -> [UInt8] { try task.script.run() }

  func perform(_ task: PacemakerTask) throws -> [UInt8] { try task.perform() }

  func separationFacts() -> SeparationFacts { .here() }
  func perform(_ task: PmxcfsTask) throws { try task.perform() }

  func putPacemakerKey(_ key: [UInt8]) throws { try PacemakerFacts.putKey(key) }

  func putPacemakerAside() throws -> String? { try PacemakerFacts.putConfigurationAside() }

  func restorePacemaker(from folder: String) throws {
    try PacemakerFacts.restoreConfiguration(from: folder)
  }
}
