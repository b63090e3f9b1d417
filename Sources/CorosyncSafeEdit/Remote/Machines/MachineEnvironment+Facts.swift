import CorosyncConf
import CorosyncStore
import SystemPackage

/// What follows from the requirements of a machine.
extension MachineEnvironment {
  /// The facts by which this machine is found among nodes, without asking corosync.
  var thisMachine: ThisMachine {
    ThisMachine(hostName: identity.host, addresses: addresses, resolver: resolver)
  }

  /// The program that starts the workloads of lost nodes; nil if there is none.
  var resourceManager: String? { workloadFiles().flatMap { Workloads.manager(in: $0) } }

  /// Returns true if a report is this machine's own; a clone has other addresses.
  func isSender(of report: MachineState) -> Bool {
    report.hostName == identity.host && Set(report.ipAddresses) == Set(addresses)
  }

  /// Returns those of the addresses at which a machine answers within a second.
  func answering(_ addresses: [IPAddress]) -> Set<IPAddress> {
    network.answering(addresses, within: .seconds(1)).value
  }

  /// Returns those of some members whose pmxcfs stays connected to corosync without getting files.
  func unsynchronizedPmxcfs(among members: Set<NodeID>, from local: NodeID) throws(Objection)
    -> Set<NodeID>
  {
    try PmxcfsGroups.nodesStayingUnsynchronized(
      among: members, joined: proxmoxMembers()?.hasJoined == true ? local : nil, on: clock,
      asking: pmxcfsGroups)
  }

  /// Returns nil unless the records in a state directory, or in the default one, show a separation.
  func finishedSeparation(state path: FilePath?) -> FinishedSeparation? {
    guard let state = try? stateDirectory(at: path), isCorosyncStopped else { return nil }
    return FinishedSeparation(in: state, pmxcfs: pmxcfsState())
  }
}
