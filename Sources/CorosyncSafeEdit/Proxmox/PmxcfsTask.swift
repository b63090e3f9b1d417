import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// An operation on this machine's pmxcfs that its service does not offer.
enum PmxcfsTask: Hashable, Sendable {
  /// Write a consistent copy of the database to a new file, while pmxcfs may be writing.
  case copyDatabase(to: FilePath)
  /// Start `pmxcfs -l`, which is writable without quorum; the service must be stopped.
  case startLocal
  /// End a `pmxcfs -l`, if one runs.
  case stopLocal

  /// The seconds after SIGTERM at which pmxcfs is killed, as it is by its own service.
  ///
  /// Now and then it hangs as it exits, and /etc/pve hangs with it. SIGKILL loses no write: each one
  /// is in the database's write-ahead log before pmxcfs answers.
  static let secondsToExit = 10

  /// The seconds that each operation may take; pmxcfs waits 10 s for the lock of its database.
  private static let limit = 60

  func perform() throws {
    switch self {
    case .copyDatabase(let path):
      let copy = "VACUUM INTO '\(path.string.replacing("'", with: "''"))'"
      try Self.run(
        "sqlite3", ["-init", "/dev/null", "-cmd", ".timeout 10000", Pmxcfs.database.string, copy])
    case .startLocal: try Self.run("pmxcfs", ["-l"])
    case .stopLocal:
      guard let process = PmxcfsState.processStartedAlone() else { return }
      if Self.end(process, with: SIGTERM, within: Self.secondsToExit) { return }
      guard Self.end(process, with: SIGKILL, within: Self.limit) else {
        throw NodeRefusal("pmxcfs -l (process \(process)) does not exit")
      }
    }
  }

  /// Sends a signal to a `pmxcfs -l`; returns true if it has exited in time.
  private static func end(_ process: Int32, with signal: Int32, within seconds: Int) -> Bool {
    kill(process, signal)
    let hasEnded = SystemClock().poll(every: .milliseconds(100), within: .seconds(seconds)) {
      ProcessTable().arguments(of: process)?.contains { $0.hasPrefix("-") } == true ? nil : true
    }
    return hasEnded != nil
  }

  private static func run(_ program: String, _ arguments: [String]) throws {
    let result = try ExternalProgram(program, arguments, limit: limit).run()
    guard result.isSuccess else { throw NodeRefusal(result.explaining("\(program) failed")) }
  }
}

extension SystemService {
  /// The service that runs pmxcfs.
  static let pveCluster = SystemService("pve-cluster")

  /// The services of Proxmox VE HA, in the order in which they are stopped.
  static let proxmoxHA = [SystemService("pve-ha-lrm"), SystemService("pve-ha-crm")]
}
