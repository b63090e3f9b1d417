/// A node that is renamed while Proxmox VE HA is armed.
///
/// The HA manager knows nodes by their names in the member list of pmxcfs, from which the old name
/// disappears at the reload.
enum RenamedWithHAHazard: HazardRule {
  static let ids: [Hazard.ID] = [.renamedWithHA]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.host?.machine?.watchdog?.owner == .proxmoxHA else { return [] }
    let before = subject.old.nodesByID
    return subject.new.nodes.compactMap { node in
      guard let id = node.id?.value, let former = before[id]?.name?.value,
        former != node.name?.value
      else { return nil }
      return hazard(
        "node '\(redacted(former))' is renamed while HA is armed, so the HA manager may take it "
          + "for failed, and fence it",
        advice: ProxmoxHACommand.wayToDisarm, at: node.name?.range)
    }
  }
}
