import CorosyncConf
import CorosyncStore
import Glibc
import Subprocess
import SystemPackage

/// A service of this machine, such as corosync, with its state and the calls to start and stop it.
///
/// The calls go to systemd if it runs, else to service(8) and update-rc.d(8).
package struct ServiceControl: Codable, Sendable, Hashable, CustomStringConvertible {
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

  package static let corosync = ServiceControl("corosync")

  package init(_ name: String) { self.name = name }

  package var description: String { name }

  /// The time limit of a call in seconds; systemd itself gives a service 90 s.
  private static let limit = 100

  /// The time limit for a machine to report that a call has ended.
  static let answerLimit = Duration.seconds(limit + 20)

  private static var hasSystemd: Bool { ServiceManager.here == .systemd }

  /// Returns the current state; throws ``NodeRefusal`` if it can't be read.
  package func state() throws -> State {
    guard Self.hasSystemd else { return try stateOfScript() }
    let result = try Self.run([
      "systemctl", "show", "--property=Id,LoadState,ActiveState,UnitFileState", "\(name).service",
    ])
    guard result.isSuccess, let shown = ServiceState.parse(result.output)[name] else {
      throw refusal("can't be queried", result.words)
    }
    return State(shown)
  }

  private func stateOfScript() throws -> State {
    guard access("/etc/init.d/\(name)", X_OK) == 0 else { return State() }
    let links = (2...5).flatMap { level in
      (try? LocalFileSystem().names(in: FilePath("/etc/rc\(level).d"))) ?? []
    }
    return State(
      isInstalled: true, isRunning: try Self.run(["service", name, "status"]).isSuccess,
      isEnabled: links.contains { $0.string.hasPrefix("S") && $0.string.dropFirst(3) == name })
  }

  /// Carries out an action on the service and waits until it ends; throws ``NodeRefusal`` if it
  /// fails.
  package func perform(_ action: Action) throws {
    let words: [String]
    if Self.hasSystemd {
      words = ["systemctl", action.rawValue, "\(name).service"]
    } else if action == .enable || action == .disable {
      words = ["update-rc.d", name, action.rawValue]
    } else {
      words = ["service", name, action.rawValue]
    }
    let result = try Self.run(words)
    guard result.isSuccess else { throw refusal("did not \(action.rawValue)", result.words) }
  }

  private func refusal(_ what: String, _ words: String) -> NodeRefusal {
    let reason = words.isEmpty ? "" : ": \(escaped(words))"
    return NodeRefusal("the service \(name) \(what)\(reason)")
  }

  private struct Result: Sendable {
    let isSuccess: Bool
    let output: String

    /// The last line of the error output that is not blank; empty if there is none.
    let words: String
  }

  /// Runs a command with the time limit ``limit``.
  private static func run(_ words: [String]) throws -> Result {
    guard let program = words.first, isInstalled(program) else {
      throw NodeRefusal("there is no command \(words.first ?? "") that starts services")
    }
    return try blocking {
      let result = try await Subprocess.run(
        .name("timeout"), arguments: Arguments(["\(limit)"] + words), input: .none,
        output: .string(limit: 1 << 16), error: .string(limit: 1 << 16))
      return Result(
        isSuccess: result.terminationStatus.isSuccess, output: result.standardOutput,
        words: NodeProcess.End(result.standardError, isOfSSH: false).words)
    }
  }
}

extension ServiceControl.State {
  fileprivate init(_ shown: ServiceState) {
    isInstalled = shown.load != "not-found"
    isRunning = ["active", "activating", "reloading"].contains(shown.active)
    isEnabled = ["enabled", "enabled-runtime", "alias"].contains(shown.file)
    isMasked = shown.load == "masked"
  }
}
