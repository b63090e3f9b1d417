/// A change that keeps none of the present links.
///
/// The daemons accept it, and tear down the working links before it is known that the new ones
/// work. Source: the daemon's message "A working interface needs to be available to corosync at all
/// times"; no code enforces it.
enum AllLinksReplacedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.allLinksReplaced]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard !subject.old.links.isEmpty, !subject.new.links.isEmpty, subject.keptLinks.isEmpty else {
      return []
    }
    return [
      hazard(
        "all working links are removed, so every node is isolated if the new links fail",
        advice: "add the new link first, and remove the old one in a second change once the new "
          + "one is connected")
    ]
  }
}
