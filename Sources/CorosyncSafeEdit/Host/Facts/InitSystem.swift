import CorosyncConf
import Glibc

/// The system that starts and stops services on a machine, with its commands.
package enum InitSystem: String, Codable, Sendable, Hashable {
  case systemd
  case openRC = "openrc"

  /// The scripts in `/etc/init.d`.
  case scripts
  case none

  /// The service manager of this machine.
  static var here: InitSystem {
    if access("/run/systemd/system", F_OK) == 0 { return .systemd }
    if access("/run/openrc", F_OK) == 0 { return .openRC }
    return access("/etc/init.d/corosync", X_OK) == 0 ? .scripts : .none
  }

  /// Returns the command that starts a service and waits until it runs.
  func start(_ service: String) -> ShellCommand { command("start", service) ?? "\(service)" }

  /// Returns the command that stops a service and waits for its end.
  ///
  /// Nil if there is no service manager and `process`, the process id of the service, is nil.
  func stop(_ service: String, _ process: Int32?) -> ShellCommand? {
    command("stop", service) ?? process.map { Self.ending($0) }
  }

  /// Returns the command that restarts a service; nil as for ``stop(_:_:)``.
  func restart(_ service: String, _ process: Int32?) -> ShellCommand? {
    command("restart", service) ?? stop(service, process).map { "\($0) && \(start(service))" }
  }

  /// Returns the command that ends one process and waits for its end.
  ///
  /// Killing by program name would also end processes of that name in containers.
  static func ending(_ process: Int32) -> ShellCommand {
    "kill \(process) && while kill -0 \(process) 2>/dev/null; do sleep 1; done"
  }

  private func command(_ verb: String, _ service: String) -> ShellCommand? {
    switch self {
    case .systemd: "systemctl \(verb) \(service)"
    case .openRC: "rc-service \(service) \(verb)"
    case .scripts: "service \(service) \(verb)"
    case .none: nil
    }
  }
}
