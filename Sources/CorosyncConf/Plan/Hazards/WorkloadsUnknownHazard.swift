/// A failed read of the state of Pacemaker, SBD, DLM or Proxmox VE HA, which other hazards need.
package enum WorkloadsUnknownHazard: HazardRule {
  package static let ids: [Hazard.ID] = [.workloadsUnknown]

  package static func hazards(of subject: HazardSubject) -> [Hazard] {
    (subject.host?.machine?.workloadReadFailures ?? []).map(hazard(readFailure:))
  }

  /// Returns the hazard for a failure, which is an escaped clause.
  package static func hazard(readFailure: String) -> Hazard {
    hazard(
      "cannot check the effect on resources and fencing: \(readFailure)",
      advice: "fix that, and run the command again")
  }
}
