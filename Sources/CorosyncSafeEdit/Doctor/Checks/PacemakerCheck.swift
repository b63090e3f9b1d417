import CorosyncConf

/// The check of Pacemaker, which ends with corosync and does not always start again with it.
enum PacemakerCheck: MachineCheck {
  static let subject = "Pacemaker"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    if let cause = otherCluster(machine) { return [cause] }
    guard machine.report.cluster != nil, let service = machine.state?.services?["pacemaker"],
      service.load == "loaded", service.file == "enabled" || service.active != "inactive"
    else { return nil }
    if service.active == "active" || service.active == "activating" { return [] }
    return [
      Cause(
        kind: .pacemakerStopped, message: "corosync runs, and Pacemaker does not",
        commands: ["systemctl start pacemaker"])
    ]
  }

  /// Returns the cause if Pacemaker would start with another cluster's configuration; nil if not.
  ///
  /// The advice is given only while a member runs Pacemaker, which then has the right one.
  private static func otherCluster(_ machine: MachineCheckInput) -> Cause? {
    guard let own = machine.report.pacemaker, !own.isRunning, let name = own.clusterName,
      let other = machine.member?.report.pacemaker, other.isRunning,
      other.clusterName ?? name != name
    else { return nil }
    return Cause(
      kind: .pacemakerOfOtherCluster,
      message: "\(machine.own) Pacemaker has the configuration of cluster \"\(escaped(name))\", "
        + "which could replace that of the members",
      commands: [Pacemaker.commandToPutAside])
  }
}
