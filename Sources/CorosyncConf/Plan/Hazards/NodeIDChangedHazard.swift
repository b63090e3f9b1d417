/// A new `nodeid` for a node that keeps its name or its address.
///
/// The daemons accept it. The node itself keeps its old id until it is restarted, while the others
/// remove that id and wait for the new one. Source: the daemon's `totemconfig_commit_new_params`.
///
/// If the id goes from one machine to another, the daemons see a new address, and refuse the reload.
enum NodeIDChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeIDChanged]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let shifts = ShiftedNodeIDs(subject).shifts
    return shifts.map(hazard(of:)) + newIDs(in: subject, besides: Set(shifts.map(\.id.value)))
  }

  private static func hazard(of shift: ShiftedNodeIDs.Shift) -> Hazard {
    Hazard(
      ids[0], .refusedByReload,
      "the nodeid of \(shift.node.quotedMention) changes from \(shift.formerID) to "
        + "\(shift.id.value), but a running cluster can't reassign a nodeid to another node",
      advice: "keep nodeid \(shift.formerID), and don't number nodes by their position",
      at: shift.id.range)
  }

  private static func newIDs(in subject: HazardSubject, besides shifted: Set<NodeID>) -> [Hazard] {
    let old = subject.old
    let new = subject.new
    let remaining = new.nodeIDs
    let formerNodes = NodeMatcher(old.nodes)
    let unique = new.nodesByID
    return new.nodes.compactMap { node in
      guard let id = node.id, let formerID = formerNodes.first(like: node)?.id,
        formerID.value != id.value
      else { return nil }
      // An id that two nodes have, or that goes to another machine, has a finding of its own.
      let isRepeated = unique[id.value] == nil
      let isReassigned = remaining.contains(formerID.value) || shifted.contains(id.value)
      if isRepeated || isReassigned { return nil }
      return hazard(
        "the nodeid of \(node.quotedMention) changes from \(formerID.value) to "
          + "\(id.value), but running daemons keep the old one and lose the node",
        advice: "keep the nodeid, or change it while corosync is stopped on all nodes",
        at: id.range)
    }
  }
}
