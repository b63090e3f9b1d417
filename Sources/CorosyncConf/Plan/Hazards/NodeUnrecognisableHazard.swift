/// A node that gets another name and has no address on link 0 by which its daemon could recognise
/// it.
///
/// The daemons accept it. The node's own daemon no longer finds its place in the node list: it
/// takes its address from another node, and does not start again. Source: the daemon's
/// `find_local_node`.
enum NodeUnrecognisableHazard: HazardRule {
  static let ids: [Hazard.ID] = ["node-unrecognisable"]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let before = subject.old.nodesByID
    return subject.new.nodes.compactMap { node in
      guard let id = node.id?.value, let name = before[id]?.name?.value,
        name != node.name?.value, node.addresses[.lowest] == nil
      else { return nil }
      return hazard(
        "node '\(redacted(name))' gets another name and has no address on link 0; its corosync "
          + "no longer finds itself in the file",
        advice: "keep its name, or its \"ring0_addr\" until the machine has the new name too",
        at: node.name?.range)
    }
  }
}
