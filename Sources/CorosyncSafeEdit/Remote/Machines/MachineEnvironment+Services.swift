import CorosyncConf

extension MachineEnvironment {
  /// True if pcs is known to manage this machine.
  var runsPcsd: Bool { (try? state(of: SystemService("pcsd")))?.isRunning == true }

  /// True if Pacemaker is started or enabled, and has been used for the cluster in a file.
  func shouldRunPacemaker(with file: Configuration) -> Bool {
    guard let facts = pacemakerFacts() else { return false }
    // A CIB that has no name may be one that Pacemaker could never read or write.
    guard facts.clusterName == nil || facts.isInUse(with: file) else { return false }
    guard let service = try? state(of: .pacemaker) else { return true }
    return service.isRunning || service.isEnabled
  }

  /// Those of corosync and Pacemaker that are enabled; nil if the services can't be read.
  var servicesEnabledAtBoot: [SystemService]? {
    try? ServicesAtBoot.candidates.filter { try state(of: $0).isEnabled }
  }

  /// True if this machine starts corosync at boot; nil if its services can't be read.
  var startsCorosyncAtBoot: Bool? { try? ServicesAtBoot.startCorosync { try state(of: $0) } }
}
