/// The removal of a node that is still a member.
///
/// The daemons accept it and drop the node's links. The node goes on by itself, with the resources
/// that it runs, until something stops it. Source: the daemon's `totemknet_member_remove` and
/// `block_unlisted_ips`.
enum MemberRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.memberRemoved]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let cluster = subject.cluster else { return [] }
    let joined = cluster.joinedIDs
    return subject.removedNodes.compactMap { node in
      guard let id = node.id?.value, id != cluster.localNode, joined.contains(id) else {
        return nil
      }
      var advice = "stop corosync on \(node.quotedLabel) first, then remove it"
      if subject.options.profile != .proxmox { advice += "; \"node remove --stop\" does both" }
      return hazard(
        "corosync is still running on \(node.quotedLabel); once removed, the node would form "
          + "a separate cluster",
        advice: advice)
    }
  }
}
