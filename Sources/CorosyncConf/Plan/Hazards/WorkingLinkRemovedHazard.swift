/// The removal of a working link while others stay connected.
enum WorkingLinkRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = ["working-link-removed"]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let loss = ConnectionsLostByChange(subject)
    guard loss.cutOff.isEmpty, !loss.links.isEmpty else { return [] }
    let workAndAre = loss.links.count == 1 ? "is up and is" : "are up and are"
    let stay = loss.remaining.count == 1 ? "stays" : "stay"
    return [
      hazard(
        "\(text(of: loss.links)) \(workAndAre) removed; "
          + "\(text(of: loss.remaining)) \(stay) connected",
        advice: "check the remaining links with \"corosync-edit status\" before and after")
    ]
  }
}
