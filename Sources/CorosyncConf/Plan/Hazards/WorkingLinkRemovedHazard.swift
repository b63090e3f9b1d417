/// The removal of a working link while others stay connected.
enum WorkingLinkRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.workingLinkRemoved]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let loss = ConnectionsLostByChange(subject)
    guard loss.cutOff.isEmpty, !loss.links.isEmpty else { return [] }
    let isUp = loss.links.count == 1 ? "it is up" : "they are up"
    let stay = loss.remaining.count == 1 ? "stays" : "stay"
    return [
      hazard(
        "\(text(of: loss.links)) will be removed while \(isUp); "
          + "\(text(of: loss.remaining)) \(stay) connected",
        advice: "check the remaining links with \"corosync-edit status\" before and after")
    ]
  }
}
