/// A ``PingTimerJump`` in a running cluster.
///
/// It is only a notice, because a change of all nodes avoids it with ``TemporaryPingTimers``.
enum PingTimersJumpHazard: HazardRule {
  static let ids: [Hazard.ID] = [.pingTimersJump]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let cluster = subject.cluster, cluster.joined.count > 1 else { return [] }
    let links = PingTimerJump.links(from: subject.old, to: subject.new)
    if links.isEmpty { return [] }
    return [
      hazard(
        "the ping timers change so much that a single reload can take \(text(of: links)) down",
        advice: "let corosync-edit change all nodes, which it does in steps")
    ]
  }
}
