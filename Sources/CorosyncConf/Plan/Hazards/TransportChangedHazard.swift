/// A new `totem.transport`.
///
/// The daemons keep the running transport, and say so in their log. The first node that is
/// restarted is then alone. Source: the daemon's `remove_ro_entries`.
enum TransportChangedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.transportChanged]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let old = subject.old
    let new = subject.new
    let before = old.totem.transportName?.value ?? "knet"
    let after = new.totem.transportName?.value ?? "knet"
    guard before != after else { return [] }
    return [
      hazard(
        "the transport changes from \"\(redacted(before))\" to \"\(redacted(after))\", but running "
          + "daemons keep the old one, so the first node to restart is isolated",
        advice: "stop corosync on all nodes for the change",
        at: new.totem.transportName?.range)
    ]
  }
}
