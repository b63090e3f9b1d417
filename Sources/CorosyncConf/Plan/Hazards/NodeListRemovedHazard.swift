/// The removal of the whole node list.
///
/// The daemons accept it and remove all members from the network layer. Source: the daemon's
/// `totemconfig_configure_new_params`.
enum NodeListRemovedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeListRemoved]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard !subject.old.nodes.isEmpty, subject.new.nodes.isEmpty else { return [] }
    return [
      hazard(
        "the file no longer lists any nodes, so running daemons would drop all members",
        advice: "keep the section \"nodelist\"")
    ]
  }
}
