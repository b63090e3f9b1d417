import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import Subprocess

/// Runs corosync-qdevice-tool, which asks the corosync-qdevice of this node for its status.
enum DeviceTool {
  private static let name = "corosync-qdevice-tool"

  /// The time limit for the tool, which would wait forever if corosync-qdevice does not answer.
  private static let limit = Duration.seconds(5)

  private struct Run: Sendable {
    let status: TerminationStatus
    let output: String
    let errors: String
  }

  /// The status of corosync-qdevice; throws the reason, as one clause, if it is not known.
  static func status() throws(Failure) -> DeviceStatus {
    let result: Run?
    do {
      result = try blocking { try await run() }
    } catch let error as SubprocessError where error.code == .executableNotFound {
      throw Failure(.daemon, "\(name) is not installed on this node")
    } catch {
      throw Failure(.daemon, "\(name) can't be run: \(error)")
    }
    guard let result else {
      throw Failure(
        .daemon, "corosync-qdevice did not answer within \(limit.components.seconds) s")
    }
    if result.status.isSuccess, let status = DeviceStatus(output: result.output) { return status }
    // The socket is missing, or is that of a killed process.
    let absences = ["No such file or directory", "Connection refused"]
    if result.status == .exited(3), absences.contains(where: result.errors.contains) {
      throw Failure(.daemon, "corosync-qdevice does not run on this node")
    }
    let reason = result.errors.split(separator: "\n").first.map(String.init) ?? "\(result.status)"
    throw Failure(.daemon, "\(name) failed: \(escaped(reason))")
  }

  /// Runs the tool; nil if it did not end in time and was killed.
  private static func run() async throws -> Run? {
    try await withThrowingTaskGroup(of: Run?.self) { group in
      group.addTask {
        let result = try await Subprocess.run(
          .name(name), arguments: ["-s", "-v"], output: .string(limit: 1 << 17),
          error: .string(limit: 4096))
        return Run(
          status: result.terminationStatus, output: result.standardOutput,
          errors: result.standardError)
      }
      group.addTask {
        try await Task.sleep(for: limit)
        return nil
      }
      defer { group.cancelAll() }
      return try await group.next() ?? nil
    }
  }
}
