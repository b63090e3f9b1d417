import CorosyncConf
import CorosyncStore
import Glibc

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

    /// The units that systemd stops along with the service; nil for none.
    var dependents: [SystemService]?

    /// The services whose start also starts this one; nil for none.
    var starters: [SystemService]?

    /// True if the service runs as a resource of Pacemaker; nil means false.
    var isResource: Bool?
  }

  /// The name without `.service`; a systemd unit of another type keeps its suffix.
  package let name: String

  package static let corosync = SystemService("corosync")
  package static let device = SystemService("corosync-qdevice")
  static let pacemaker = SystemService("pacemaker")

  /// corosync and the services that need it, in the order in which they are stopped.
  static let stack: [SystemService] = [.pacemaker, .device, .corosync]

  /// corosync, and the services that start it at boot even if it is disabled.
  static let startersOfCorosync: [SystemService] = [.corosync, .pacemaker, .pveCluster]

  package init(_ name: String) { self.name = name }

  package var description: String { name }

  /// The time limit of a call in seconds; systemd itself gives a service 90 s.
  private static let limit = 100

  /// The time limit for a machine to report that a call has ended.
  static let answerLimit = Duration.seconds(limit + 20)

  /// Returns the seconds that an action may take beyond the usual limit.
  ///
  /// Pacemaker's start waits for sbd, which sleeps for `SBD_DELAY_START` at every start. systemd
  /// applies the units' own timeouts meanwhile.
  ///
  /// Its stop needs a DC. If the DC has just left, the election can wait in vain for the votes of
  /// other nodes that are stopping, until its `election-timeout` of two minutes.
  func extraSeconds(for action: Action) -> Int {
    switch (self, action) {
    case (.pacemaker, .start): 30 * 60
    case (.pacemaker, .stop): 2 * 60
    default: 0
    }
  }

  /// The full name of the systemd unit.
  private var unit: String { isService ? "\(name).service" : name }

  private var isService: Bool {
    let otherTypes = [".target", ".socket", ".timer", ".path", ".mount", ".automount", ".scope"]
    return !otherTypes.contains(where: name.hasSuffix)
  }

  private static var hasSystemd: Bool { InitSystem.here == .systemd }

  /// Returns the current state; throws ``NodeRefusal`` if it can't be read.
  package func state() throws -> State {
    guard Self.hasSystemd else { return try stateOfScript() }
    let properties =
      "--property=Id,LoadState,ActiveState,UnitFileState,RequiredBy,BoundBy,ConsistsOf,WantedBy,"
      + "DropInPaths"
    let result = try Self.run("systemctl", "show", properties, unit)
    guard result.isSuccess else { throw refusal("can't be queried", result) }
    return try state(inOutput: result.text)
  }

  /// Returns the state in the output of `systemctl show`; throws if a part of it is missing.
  func state(inOutput text: String) throws -> State {
    let states = try SystemdUnitState.states(
      of: [name], inOutput: text, needing: ["RequiredBy", "BoundBy", "ConsistsOf"])
    guard let shown = states[name] else {
      throw NodeRefusal("the service \(name) can't be queried: systemctl shows another unit")
    }
    return State(
      isInstalled: shown.isInstalled,
      isRunning: ["active", "activating", "reloading"].contains(shown.active),
      isEnabled: shown.isEnabledAtBoot,
      isMasked: shown.load == "masked", dependents: shown.dependents?.map(SystemService.init),
      starters: shown.starters?.map(SystemService.init).filter(\.isService),
      isResource: shown.isResource)
  }

  private func stateOfScript() throws -> State {
    guard access("/etc/init.d/\(name)", X_OK) == 0 else { return State() }
    let files = WorkloadFileReader()
    // An enabled service has a link such as `S01corosync` in one of the run levels 2 to 5.
    let links = (2...5).flatMap { files.names(in: "/etc/rc\($0).d") }
    if let failure = files.failures.first { throw NodeRefusal(failure) }
    return State(
      isInstalled: true, isRunning: try Self.run("service", name, "status").isSuccess,
      isEnabled: links.contains { $0.hasPrefix("S") && $0.dropFirst(3) == name })
  }

  /// Carries out an action on the service and waits until it ends; throws ``NodeRefusal`` if it
  /// fails.
  package func perform(_ action: Action) throws {
    let result =
      if Self.hasSystemd {
        try Self.run("systemctl", action.rawValue, unit, extraSeconds: extraSeconds(for: action))
      } else if action == .enable || action == .disable {
        try Self.run("update-rc.d", name, action.rawValue)
      } else {
        try Self.run("service", name, action.rawValue, extraSeconds: extraSeconds(for: action))
      }
    guard result.isSuccess else { throw refusal("failed to \(action.rawValue)", result) }
  }

  private func refusal(_ what: String, _ result: ExternalProgram.Result) -> NodeRefusal {
    NodeRefusal(result.explaining("the service \(name) \(what)"))
  }

  private static func run(_ program: String, _ arguments: String..., extraSeconds: Int = 0) throws
    -> ExternalProgram.Result
  {
    do {
      return try ExternalProgram(program, arguments, limit: limit + extraSeconds).run()
    } catch .notInstalled {
      throw NodeRefusal("cannot manage services: \(program) was not found")
    } catch {
      throw NodeRefusal(error.description)
    }
  }
}
