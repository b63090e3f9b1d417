/// A change after which a node that restarts can't rejoin the DLM lockspaces of the others.
///
/// dlm_controld reads a node's addresses only when the node joins, and chooses its protocol only at
/// startup, so the reload itself goes unnoticed. Source: dlm_controld; `fs/dlm/lowcomms.c` of Linux.
enum DLMNetworkChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.dlmNetworkChanged]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let dlm = subject.host?.machine?.dlm else { return [] }
    let old = subject.old
    let new = subject.new
    let lockspaces = list(dlm.lockspaces.map { escaped($0) })
    let stopping = "first stop dlm_controld and the users of \(lockspaces) on all nodes"
    let before = dlm.networkProtocol(with: old)
    let after = dlm.networkProtocol(with: new)
    var hazards: [Hazard] = []
    if let first = old.links.first, new.links.first != first || subject.replaces(first) {
      hazards.append(
        hazard(
          "DLM keeps using the current addresses of link \(first), so a node that restarts with "
            + "another first link could not rejoin its lockspaces", advice: stopping))
    }
    if before != after {
      hazards.append(
        hazard(
          "DLM selects its protocol by rrp_mode, so a node that restarts would use "
            + "\(after.rawValue) while the others use \(before.rawValue)",
          advice: "first set protocol=\(before.rawValue) in \(DLMState.settingsPath) on all nodes"))
    }
    if after == .tcp, !dlm.allowsMultihomedTCP, old.links.count < 2, new.links.count > 1 {
      hazards.append(
        hazard(
          "DLM uses tcp, with which kernels before 6.15 may refuse lockspaces on a node that "
            + "restarts with more than one link",
          advice: "\(stopping), and set protocol=sctp in \(DLMState.settingsPath)"))
    }
    return hazards
  }
}
