/// The removal of all working links, while only links without a connection stay.
///
/// The daemons accept it, and every node is alone. Source: the daemon's text "A working interface
/// needs to be available to corosync at all times", which no code enforces.
enum LastLinkRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.lastLinkRemoved]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    // If no link stays at all, another rule reports it.
    guard !subject.keptLinks.isEmpty else { return [] }
    let loss = ConnectionsLostByChange(subject)
    guard !loss.peers.isEmpty, loss.cutOff == loss.peers else { return [] }
    let isOne = loss.links.count == 1
    let areOnlyOnes = isOne ? "is the only one" : "are the only ones"
    let them = isOne ? "it" : "them"
    return [
      hazard(
        "\(text(of: loss.links)) \(areOnlyOnes) connected, and without \(them) every node is "
          + "isolated",
        advice: "repair the remaining links first (see \"corosync-edit status\"), then remove "
          + "\(text(of: loss.links))")
    ]
  }
}
