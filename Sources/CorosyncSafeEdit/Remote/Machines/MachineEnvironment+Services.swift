extension MachineEnvironment {
  /// True if pcs is known to manage this machine.
  var runsPcsd: Bool { (try? state(of: SystemService("pcsd")))?.isRunning == true }

  /// Those of corosync and Pacemaker that are enabled; nil if the services can't be read.
  var servicesEnabledAtBoot: [SystemService]? {
    try? ServicesAtBoot.candidates.filter { try state(of: $0).isEnabled }
  }

  /// True if this machine starts corosync at boot; nil if its services can't be read.
  var startsCorosyncAtBoot: Bool? { try? ServicesAtBoot.startCorosync { try state(of: $0) } }
}
