import CorosyncConf

/// The problems of a machine, with the subjects of the checks.
package struct MachineCheckResults: Sendable {
  /// The checks, in the order in which reports list their subjects.
  static let checks: [any MachineCheck.Type] = [
    InstallationCheck.self, ServiceCheck.self, HungDaemonCheck.self, WritableFolderCheck.self,
    UnfinishedChangeCheck.self, ConfigurationFileCheck.self,
    KeyFileCheck.self, HostNameCheck.self, AddressCheck.self, PortCheck.self,
    LastLogErrorCheck.self,
    ProxmoxCheck.self, DeviceCheck.self, QuorumCheck.self, PacemakerCheck.self, ClockCheck.self,
    MTUCheck.self, KeysOfNewerReleaseCheck.self, PendingRestartCheck.self,
    FixedMTUCheck.self, PmxcfsNameCheck.self, Csync2Check.self,
  ]

  /// The problems, the most important first; empty if there are none.
  package private(set) var causes: [Cause] = []

  /// The subjects of the checks that found no problem.
  package private(set) var sound: [String] = []

  /// True if a problem that no repair corrects keeps corosync from running or joining.
  var hasOutsideCause: Bool { causes.contains { $0.kind.isBlocking && !$0.isRepairable } }

  /// Takes the only cause of a machine for which all checks would give wrong advice.
  init(only cause: Cause) { causes = [cause] }

  /// Checks a machine; `obstacle` is the plan's reason to leave a fault there.
  init(_ machine: MachineCheckInput, obstacle: Cause?) {
    for check in Self.checks {
      guard case .found(let found) = check.check(machine) else { continue }
      if found.isEmpty { sound.append(check.subject) }
      causes += found
    }
    if let obstacle, !causes.contains(where: \.preventsStart) { causes.append(obstacle) }
    // Until a change has ended and pmxcfs answers, the files are expected to differ.
    let explainsFiles = causes.contains { cause in
      [.changeUnfinished, .pmxcfsDead].contains(cause.kind) && machine.state.isRunning
    }
    if !explainsFiles { causes += machine.steps.causes }
    causes.sort { $0.kind < $1.kind }

    // The way in which corosync has ended matters only if nothing else explains it.
    let ending =
      causes.contains(where: \.preventsStart) ? nil : causes.first(where: \.kind.isEnding)
    causes.removeAll { $0.kind.isEnding && $0 != ending }
    // A repair starts and restarts corosync by itself.
    if !causes.contains(where: { $0.kind.isBlocking && $0.isRepairable }) {
      machine.state.isRunning ? addRestart(machine) : addStart(machine)
    }
    for index in causes.indices { causes[index].commands = machine.lines(for: causes[index]) }
  }

  private var blocking: [Int] { causes.indices.filter { causes[$0].kind.isBlocking } }

  /// Puts the commands that need a restart between a stop and a start of corosync.
  private mutating func addRestart(_ machine: MachineCheckInput) {
    // Stopping corosync also stops everything that runs on top of it.
    if machine.isWorkingMember { return }
    let restarting = blocking.filter { causes[$0].needsRestart }
    guard let first = restarting.first, let last = restarting.last, let stop = machine.stopCommand
    else { return }
    causes[first].commands.insert(stop, at: 0)
    causes[last].commands.append(machine.startCommand)
  }

  /// Adds the command that starts corosync, after all commands that must run before the start.
  private mutating func addStart(_ machine: MachineCheckInput) {
    guard let last = blocking.last else { return causes.insert(machine.stoppedDaemon, at: 0) }
    let canStart = blocking.allSatisfy { index in
      let cause = causes[index]
      let hasLocalRemedy = !cause.commands.isEmpty && cause.place == nil
      return [.corosyncFailed, .corosyncCrashed].contains(cause.kind) || hasLocalRemedy
    }
    guard canStart, machine.state.hasCorosync, causes[last].kind != .corosyncNotStarted else {
      return
    }
    if causes[last].commands.contains(machine.state.systemctl(.start)) { return }
    // A plain start could leave the other stopped nodes behind, or load the wrong file.
    if machine.steps.startsCorosync || machine.isChoiceOpen, causes[last].commands.isEmpty {
      causes[last] = .repairable(causes[last].kind, causes[last].message)
    } else {
      causes[last].commands.append(machine.startCommand)
    }
  }
}

extension Cause {
  fileprivate var preventsStart: Bool { kind.isBlocking && !kind.isEnding }
}

extension MachineCheckInput {
  private var manager: InitSystem { diagnostics?.manager ?? .systemd }

  fileprivate var startCommand: ShellCommand {
    if hasOtherFile || hasOtherKey || isChoiceOpen { return Cause.repair }
    return manager == .systemd ? state.systemctl(.start) : manager.start("corosync")
  }

  fileprivate var stopCommand: ShellCommand? {
    manager == .systemd ? state.systemctl(.stop) : manager.stop("corosync", diagnostics?.process)
  }

  /// The cause for a stopped corosync on a machine that has no other fault.
  fileprivate var stoppedDaemon: Cause {
    let message = "corosync is not running"
    if awaitsGuards {
      return Cause(kind: .corosyncNotStarted, message: message, advice: Cause.waitForGuards)
    }
    if target == nil || steps.startsCorosync { return .repairable(.corosyncNotStarted, message) }
    return Cause(
      kind: .corosyncNotStarted, message: "\(message), and would not reach all members",
      advice: "correct their links, then run: \(here: Cause.repair)")
  }
}
