import CorosyncConf

/// The check of corosync's service, if systemd runs.
enum ServiceCheck: MachineCheck {
  static let subject = "service"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let diagnostics = machine.diagnostics, let service = diagnostics.services?["corosync"],
      service.isInstalled
    else { return .skipped }
    let isRunning = machine.state.isRunning
    if service.isMasked {
      return .problem(
        isRunning ? .notAtBoot : .serviceMasked,
        "corosync.service is masked",
        commands: diagnostics.unmasking("corosync"))
    }
    if !isRunning, service.isSkipped, machine.configuration != nil {
      return .problem(
        .serviceSkipped, "systemd skipped corosync because a start condition failed",
        advice:
          "look for \"nocluster\" on the kernel command line, or see: systemctl status corosync")
    }
    if !isRunning, service.result == "start-limit-hit" {
      return .problem(
        .startLimit, "corosync failed repeatedly, and hit systemd's start limit",
        commands: ["systemctl reset-failed corosync"])
    }
    if !isRunning, let cause = failure(of: service, machine) { return .found([cause]) }
    if let process = diagnostics.process, ["inactive", "failed"].contains(service.active) {
      return .problem(
        .outsideService,
        "corosync (PID \(process)) was started outside of systemd, so corosync.service and "
          + "its dependent units can't start"
          + ManualStop.daemonOutsideSystemd.cost(on: machine.state),
        advice: "when the node can briefly leave the cluster: "
          + "\(InitSystem.ending(process)) && systemctl start corosync")
    }
    guard service.isDisabledAtBoot, let message = riskAtBoot(machine, diagnostics) else {
      return .sound
    }
    // Sites with Pacemaker do this on purpose, so that a fenced node waits for the operator.
    let note = Cause(
      kind: .notAtBoot, message: message, commands: ["systemctl enable corosync"], isNote: true)
    return .found([note])
  }

  /// Returns what a disabled corosync means for the next boot; nil if that is usual in the cluster.
  private static func riskAtBoot(_ machine: MachineCheckInput, _ diagnostics: MachineDiagnostics)
    -> String?
  {
    let isOfProxmox = diagnostics.proxmox != nil
    if diagnostics.startsCorosyncAtBoot {
      return isOfProxmox
        ? "corosync is not enabled, so it starts at boot only if another service pulls it in" : nil
    }
    if machine.others.compactMap(\.diagnostics).contains(where: \.startsCorosyncAtBoot) {
      return "corosync is not enabled at boot, unlike on other nodes"
    }
    return isOfProxmox ? "corosync is not enabled at boot" : nil
  }

  /// Returns the way in which the last run failed; nil if it did not.
  private static func failure(of service: SystemdUnitState, _ machine: MachineCheckInput) -> Cause?
  {
    let signals = [4: "SIGILL", 6: "SIGABRT", 7: "SIGBUS", 8: "SIGFPE", 11: "SIGSEGV"]
    let ending: String
    switch service.result {
    case "signal", "core-dump":
      ending =
        signals[service.status].map { "crashed with \($0)" }
        ?? "was killed by signal \(service.status)"
    case "oom-kill": ending = "was killed by the OOM killer"
    case "exit-code": ending = "exited with status \(service.status)"
    case "timeout", "watchdog": ending = "hung, and systemd killed it"
    default: return nil
    }
    let message = "corosync \(ending)\(service.hasFailedToStart ? " during startup" : "")"
    let advice = "to see why: journalctl -b -u corosync | corosync-edit explain -"
    // The reason that corosync has logged says more than its status.
    if service.result == "exit-code" {
      return machine.ending(.startFailed, message, advice: advice)
    }
    // Another start would only crash again.
    if service.hasFailedToStart {
      return Cause(kind: .startFailed, message: message, advice: advice)
    }
    return machine.ending(.corosyncCrashed, message, advice: advice)
  }
}

extension MachineDiagnostics {
  /// True if corosync is enabled, or Pacemaker or pve-cluster, which start even a disabled corosync.
  var startsCorosyncAtBoot: Bool {
    guard let services, services["corosync"]?.load != "masked" else { return false }
    return SystemService.startersOfCorosync.contains { services[$0.name]?.file == "enabled" }
  }

  /// Returns the command without which a masked service does not start; empty for any other.
  func unmasking(_ service: String) -> [ShellCommand] {
    guard let unit = services?[service], unit.isMasked else { return [] }
    let options = unit.file == "masked-runtime" ? ["--runtime"] : []
    return [ShellCommand(words: ["systemctl", "unmask"] + options + [service])]
  }
}
