/// A new `nodeid` for a node that keeps its name or its address.
///
/// The daemons accept it. The node itself keeps its old id until it is restarted, while the others
/// remove that id and wait for the new one. Source: the daemon's `totemconfig_commit_new_params`.
enum NodeIDChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = ["node-id-changed"]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let old = subject.old
    let new = subject.new
    let remaining = new.nodeIDs
    let formerNodes = NodeMatcher(old.nodes)
    let unique = new.nodesByID
    return new.nodes.compactMap { node in
      guard let id = node.id, unique[id.value] != nil, let former = formerNodes.first(like: node),
        let formerID = former.id, formerID.value != id.value, !remaining.contains(formerID.value)
      else { return nil }
      return hazard(
        "the nodeid of node '\(escaped(node.label))' changes from \(formerID.value) to "
          + "\(id.value), but running daemons keep the old one and lose the node",
        advice: "keep the nodeid, or change it while corosync is stopped on all nodes",
        at: id.range)
    }
  }
}
