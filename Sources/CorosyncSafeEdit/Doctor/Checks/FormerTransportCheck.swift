import CorosyncConf

/// The check for daemons that still use the port or transport of an earlier file.
///
/// A reload changes neither. To a node that has restarted since, they look like a firewall.
enum FormerTransportCheck {
  /// Returns nil unless some of the machines use what their file says, and others don't.
  static func finding(_ machines: [RenumberingCheck.Machine]) -> DoctorReport.Finding? {
    let running = machines.filter { $0.input.state.cluster != nil }
    let outdated = running.filter { isOutdated($0.input) }
    guard let first = outdated.first, outdated.count < running.count else { return nil }
    let names = list(outdated.map { escaped($0.label) })
    let cause = Cause(
      kind: .addressOutdated, message: "corosync on \(names) still uses the old port or transport",
      cure: .restart(.withNewTransport, on: first.input.place))
    return DoctorReport.Finding(node: nil, cause: cause, concerned: Set(running.map(\.label)))
  }

  private static func isOutdated(_ machine: MachineCheckInput) -> Bool {
    guard let diagnostics = machine.diagnostics, let file = machine.configuration,
      !machine.hasOtherVersion, !machine.steps.startsCorosync
    else { return false }
    if diagnostics.keysForRestart?.contains("totem.transport") == true { return true }
    let wanted = Set(file.links.map(file.port))
    let bound = diagnostics.boundPorts ?? []
    return !wanted.isSubset(of: bound) && !bound.isSubset(of: wanted)
  }
}
