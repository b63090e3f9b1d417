/// A failed read of the state of Pacemaker, SBD, DLM or Proxmox VE HA, which other hazards need.
package enum WorkloadsUnknownHazard: HazardRule {
  package static let ids: [Hazard.ID] = [.workloadsUnknown]

  package static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let machine = subject.host?.machine else { return [] }
    var failures = machine.workloadReadFailures
    if let failure = machine.cibReadFailure, dependsOnCIB(subject) { failures.append(failure) }
    return failures.map(hazard(readFailure:))
  }

  /// True if some CIB would refuse the change: it has a new name or address, or enables `two_node`.
  private static func dependsOnCIB(_ subject: HazardSubject) -> Bool {
    let before = subject.old.nodesByID
    let addresses = Set(subject.old.nodes.flatMap(\.addresses.texts))
    let hasNewIdentity = subject.new.nodes.contains { node in
      let formerName = node.id.flatMap { before[$0.value] }?.name?.value
      return node.name?.value != formerName || !addresses.isSuperset(of: node.addresses.texts)
    }
    let enablesTwoNode =
      QuorumSettings(subject.new).isTwoNodeInEffect
      && !QuorumSettings(subject.old).isTwoNodeInEffect
    return hasNewIdentity || enablesTwoNode
  }

  /// Returns the hazard for a failure, which is an escaped clause.
  package static func hazard(readFailure: String) -> Hazard {
    hazard(
      "cannot check the effect on resources and fencing: \(readFailure)",
      advice: "fix that, and run the command again")
  }
}
