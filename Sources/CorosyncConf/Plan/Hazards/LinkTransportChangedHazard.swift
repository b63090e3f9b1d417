/// A new `knet_transport` for a link that exists before and after.
///
/// The daemons refuse the reload. Source: the daemon's `check_things_have_not_changed`.
enum LinkTransportChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.linkTransportChanged]
  static let kind = Hazard.Kind.refusedByReload

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let old = subject.old
    let new = subject.new
    return subject.keptLinks.filter(subject.changesTransport).map { link in
      let before = old.transportName(of: link)
      let after = new.transportName(of: link)
      return hazard(
        "the knet_transport of link \(link) changes (\"\(redacted(before))\" to "
          + "\"\(redacted(after))\"), which a reload refuses",
        advice: "remove the link from all nodes in one change, and add it again in the next",
        at: new.interfaces[link]?.transport?.range)
    }
  }
}
