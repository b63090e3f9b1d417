import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// A service of this machine, such as corosync, with its state and the calls to start and stop it.
///
/// The calls go to systemd if it runs, else to service(8) and update-rc.d(8).
package struct SystemService: Codable, Sendable, Hashable, CustomStringConvertible {
  package enum Action: String, Codable, Sendable {
    case start, stop, restart
    /// Makes the machine start the service when it boots, or not; the running service stays as it
    /// is.
    case enable, disable
  }

  package struct State: Codable, Sendable, Hashable {
    /// True if a package has installed the service.
    package var isInstalled = false
    package var isRunning = false

    /// True if the machine starts the service when it boots.
    package var isEnabled = false

    /// True if `systemctl mask` prevents the service from starting.
    package var isMasked = false
  }

  /// The name without `.service`.
  package let name: String

  package static let corosync = SystemService("corosync")
  static let device = SystemService("corosync-qdevice")
  static let pacemaker = SystemService("pacemaker")

  /// corosync and the services that need it, in the order in which they are stopped.
  static let stack: [SystemService] = [.pacemaker, .device, .corosync]

  package init(_ name: String) { self.name = name }

  package var description: String { name }

  /// The time limit of a call in seconds; systemd itself gives a service 90 s.
  private static let limit = 100

  /// The time limit for a machine to report that a call has ended.
  static let answerLimit = Duration.seconds(limit + 20)

  private static var hasSystemd: Bool { InitSystem.here == .systemd }

  /// Returns the current state; throws ``NodeRefusal`` if it can't be read.
  package func state() throws -> State {
    guard Self.hasSystemd else { return try stateOfScript() }
    let properties = "--property=Id,LoadState,ActiveState,UnitFileState"
    let result = try Self.run("systemctl", "show", properties, "\(name).service")
    guard result.isSuccess, let shown = SystemdUnitState.parse(result.text)[name] else {
      throw refusal("can't be queried", result)
    }
    return State(
      isInstalled: shown.load != "not-found",
      isRunning: ["active", "activating", "reloading"].contains(shown.active),
      isEnabled: ["enabled", "enabled-runtime", "alias"].contains(shown.file),
      isMasked: shown.load == "masked")
  }

  private func stateOfScript() throws -> State {
    guard access("/etc/init.d/\(name)", X_OK) == 0 else { return State() }
    let links = (2...5).flatMap { level in
      (try? LocalFileSystem().names(in: FilePath("/etc/rc\(level).d"))) ?? []
    }
    return State(
      isInstalled: true, isRunning: try Self.run("service", name, "status").isSuccess,
      isEnabled: links.contains { $0.string.hasPrefix("S") && $0.string.dropFirst(3) == name })
  }

  /// Carries out an action on the service and waits until it ends; throws ``NodeRefusal`` if it
  /// fails.
  package func perform(_ action: Action) throws {
    let result =
      if Self.hasSystemd {
        try Self.run("systemctl", action.rawValue, "\(name).service")
      } else if action == .enable || action == .disable {
        try Self.run("update-rc.d", name, action.rawValue)
      } else {
        try Self.run("service", name, action.rawValue)
      }
    guard result.isSuccess else { throw refusal("did not \(action.rawValue)", result) }
  }

  private func refusal(_ what: String, _ result: ExternalProgram.Result) -> NodeRefusal {
    NodeRefusal("the service \(name) \(what)" + (result.lastError.map { ": \(escaped($0))" } ?? ""))
  }

  private static func run(_ program: String, _ arguments: String...) throws
    -> ExternalProgram.Result
  {
    do {
      return try ExternalProgram(program, arguments, limit: limit).run()
    } catch .notInstalled {
      throw NodeRefusal("there is no command \(program) that starts services")
    } catch {
      throw NodeRefusal(error.description)
    }
  }
}
