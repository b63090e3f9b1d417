/// The removal of the only connected link to a node.
///
/// The daemons accept it, and the node is cut off. Only the links of the local node are known.
enum LastLinkOfNodeRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.lastLinkOfNodeRemoved]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let cluster = subject.cluster else { return [] }
    let loss = ConnectionsLostByChange(subject)
    guard loss.cutOff != loss.peers else { return [] }
    let connected = cluster.connectedLinks
    return subject.new.nodes.compactMap { node in
      guard let id = node.id?.value, loss.cutOff.contains(id) else { return nil }
      let links = connected[id] ?? []
      let areOnlyOnes = links.count == 1 ? "is the only one" : "are the only ones"
      return hazard(
        "\(text(of: links)) \(areOnlyOnes) connected to "
          + "\(node.quotedMention), which would be cut off",
        advice: "repair the remaining links of \(node.quotedLabel) first (see \"corosync-edit "
          + "status\"), then remove \(text(of: links))")
    }
  }
}
