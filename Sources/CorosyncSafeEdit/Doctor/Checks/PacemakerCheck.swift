import CorosyncConf

/// The check of Pacemaker, which ends with corosync and does not always start again with it.
enum PacemakerCheck: MachineCheck {
  static let subject = "Pacemaker"

  static func causes(_ machine: Examination) -> [Cause]? {
    guard machine.machine.cluster != nil, let service = machine.health?.services?["pacemaker"],
      service.load == "loaded", service.file == "enabled" || service.active != "inactive"
    else { return nil }
    if service.active == "active" || service.active == "activating" { return [] }
    return [
      Cause(
        kind: .pacemakerStopped, message: "corosync runs, and Pacemaker does not",
        commands: ["systemctl start pacemaker"])
    ]
  }
}
