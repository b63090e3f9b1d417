/// A node list without the node on which the change is made.
///
/// The daemons accept it. The daemon of this node goes on with its old values while the others
/// block it, and does not start again after it is stopped. Source: the daemon's `find_local_node`,
/// which reports no error at a reload.
enum LocalNodeRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.localNodeRemoved]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let local = subject.cluster?.localNode,
      let node = subject.removedNodes.first(where: { $0.id?.value == local })
    else { return [] }
    return [
      hazard(
        "the change removes this node, \(node.quotedLabel): its corosync keeps running in "
          + "isolation, and will not start again",
        advice: advice(on: node, subject))
    ]
  }

  private static func advice(on node: Node, _ subject: HazardSubject) -> String {
    guard subject.cluster?.quorum?.isQuorate == false else {
      return "stop corosync on \(node.quotedLabel), then remove it from one of the remaining nodes"
    }
    let removal = "stop corosync on \(node.quotedLabel), then remove it from a node that has quorum"
    guard subject.changesOnlySharedFile, let name = node.name?.withoutSecret else { return removal }
    return "\(removal); if none has, this shows how to dissolve the cluster: "
      + "\(command: "corosync-edit node remove \(name) --stop --with-files --dry-run")"
  }
}
