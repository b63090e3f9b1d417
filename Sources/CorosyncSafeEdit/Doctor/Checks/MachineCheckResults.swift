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
    FixedMTUCheck.self, PmxcfsNameCheck.self, Csync2Check.self, PluginCheck.self,
    PingTimerCheck.self, BuildCheck.self,
  ]

  /// The problems with their consequences, the most important first; empty if there are none.
  package private(set) var causes: [Cause] = []

  /// The subjects of the checks that found no problem.
  package private(set) var sound: [String] = []

  /// Takes the only cause of a machine for which all checks would give wrong advice.
  init(only cause: Cause) { causes = [cause] }

  /// Checks a machine; `obstacle` is the plan's reason to leave a fault there.
  init(_ machine: MachineCheckInput, obstacle: Cause?) {
    for check in Self.checks {
      let failure = machine.diagnostics?.failedReads?[check.subject]
      if let failure { causes.append(.notChecked(check.subject, because: failure)) }
      guard case .found(let found) = check.check(machine) else { continue }
      if found.isEmpty, failure == nil { sound.append(check.subject) }
      causes += found
    }
    if let failure = machine.state.workloads.value?.fileReadFailures.first {
      causes.append(.notChecked("resources and fencing", because: failure))
    }
    if let obstacle, !causes.contains(obstacle) { causes.append(obstacle) }
    causes += machine.steps.causes + machine.postponed
    if obstacle?.kind == .corosyncNotStarted {
      // The command that starts a disabled corosync enables it too.
      causes.removeAll { $0.kind == .notAtBoot && $0.isNote }
    } else if !machine.state.isRunning {
      causes.append(machine.ending(.corosyncNotStarted, "corosync is not running"))
    }
    causes.sort { $0.kind < $1.kind }
    for index in causes.indices { causes[index].commands = machine.lines(for: causes[index]) }
  }
}
