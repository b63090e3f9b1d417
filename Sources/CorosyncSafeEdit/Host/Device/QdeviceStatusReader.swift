import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// Runs corosync-qdevice-tool, which asks the corosync-qdevice of this node for its status.
package enum QdeviceStatusReader {
  private static let name = "corosync-qdevice-tool"

  /// The folder in which corosync-qdevice looks for its certificates.
  package static let certificateFolder = "/etc/corosync/qdevice/net/nssdb"

  /// Returns the status of corosync-qdevice; throws the reason why it is not known.
  static func status() throws(Objection) -> DeviceStatus {
    let result: ExternalProgram.Result
    do {
      result = try ExternalProgram(name, ["-s", "-v"]).run()
    } catch {
      switch error {
      case .notInstalled: throw Objection(message: "\(name) is not installed on this node")
      case .timedOut(_, let seconds, _):
        throw Objection(message: "corosync-qdevice did not respond within \(seconds) s")
      case .notRun(_, let reason): throw Objection(message: "\(name) failed: \(escaped(reason))")
      }
    }
    if result.isSuccess { return try status(inOutput: result.text) }
    // The socket is missing, or is that of a killed process.
    let absences = ["No such file or directory", "Connection refused"]
    if result.status == 3, absences.contains(where: result.errors.contains) {
      throw Objection(message: "corosync-qdevice is not running on this node")
    }
    let reason = result.errors.split(separator: "\n").first ?? "status \(result.status)"
    throw Objection(message: "\(name) failed: \(escaped(String(reason)))")
  }

  /// Reads the output of the tool; throws if it lacks a setting that is compared with the file.
  static func status(inOutput output: String) throws(Objection) -> DeviceStatus {
    if let status = DeviceStatus(output: output), output.hasSuffix("\n") {
      let hasTimeouts = status.timeout != nil && status.syncTimeout != nil
      let hasServer = status.host != nil && status.algorithm != nil && status.tieBreaker != nil
      if hasTimeouts, hasServer || status.model != "net" { return status }
    }
    throw Objection(message: "the output of \(name) lacks the settings of the device")
  }
}
