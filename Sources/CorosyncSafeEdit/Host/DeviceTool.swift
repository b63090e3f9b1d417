import CorosyncConf
package import CorosyncRuntime
import CorosyncStore

/// Runs corosync-qdevice-tool, which asks the corosync-qdevice of this node for its status.
package enum DeviceTool {
  private static let name = "corosync-qdevice-tool"

  /// The folder in which corosync-qdevice looks for its certificates.
  package static let certificateFolder = "/etc/corosync/qdevice/net/nssdb"

  /// The reason why the status is not known.
  package enum Failure: Error, CustomStringConvertible {
    case notInstalled
    case notRunning
    case noAnswer(seconds: Int)
    case failed(reason: String)

    package var description: String {
      switch self {
      case .notInstalled: "\(name) is not installed on this node"
      case .notRunning: "corosync-qdevice does not run on this node"
      case .noAnswer(let seconds): "corosync-qdevice did not answer within \(seconds) s"
      case .failed(let reason): "\(name) failed: \(escaped(reason))"
      }
    }
  }

  /// Returns the status of corosync-qdevice.
  package static func status() throws(Failure) -> DeviceStatus {
    let result: Program.Result
    do {
      result = try Program(name, ["-s", "-v"]).run()
    } catch {
      switch error {
      case .notInstalled: throw .notInstalled
      case .timedOut(_, let seconds, _): throw .noAnswer(seconds: seconds)
      case .notRun(_, let reason): throw .failed(reason: reason)
      }
    }
    if result.isSuccess, let status = DeviceStatus(output: result.text) { return status }
    // The socket is missing, or is that of a killed process.
    let absences = ["No such file or directory", "Connection refused"]
    if result.status == 3, absences.contains(where: result.errors.contains) {
      throw .notRunning
    }
    let line = result.errors.split(separator: "\n").first
    throw .failed(reason: line.map { String($0) } ?? "status \(result.status)")
  }
}
