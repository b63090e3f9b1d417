import CorosyncConf

/// The check of corosync's service, if systemd runs.
enum ServiceCheck: MachineCheck {
  static let subject = "service"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let service = machine.state?.services?["corosync"], service.load != "not-found" else {
      return nil
    }
    let isRunning = machine.report.isRunning
    if service.load == "masked" || service.file.hasPrefix("masked") {
      return [
        Cause(
          kind: isRunning ? .notAtBoot : .serviceMasked,
          message: "the service of corosync is masked, and systemd does not start it",
          commands: ["systemctl unmask corosync"])
      ]
    }
    if !isRunning, service.isSkipped, machine.configuration != nil {
      return [
        Cause(
          kind: .serviceSkipped,
          message: "systemd skips corosync, since a condition of its unit is not met",
          advice: "\"systemctl status corosync\" names it, mostly \"nocluster\" among the kernel's "
            + "parameters")
      ]
    }
    if !isRunning, service.result == "start-limit-hit" {
      return [
        Cause(
          kind: .startLimit, message: "corosync failed so often that systemd no longer starts it",
          commands: ["systemctl reset-failed corosync"])
      ]
    }
    guard service.file == "disabled", machine.others.contains(where: \.startsAtBoot) else {
      return []
    }
    return [
      Cause(
        kind: .notAtBoot, message: "corosync does not start at boot, but it does on other nodes",
        commands: ["systemctl enable corosync"])
    ]
  }
}

extension MachineCheckInput.Other {
  fileprivate var startsAtBoot: Bool { state?.services?["corosync"]?.file == "enabled" }
}
