/// A failure that would cost quorum because the daemons go on expecting votes that the change removes.
///
/// Source: votequorum.c `update_ev_tracking_barrier`. ``Resilience`` decides; this rule has the words.
enum TrackedVotesPendingHazard: HazardRule {
  static let ids: [Hazard.ID] = [.trackedVotesPending]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard subject.leavesTrackedVotes, !subject.removesLostNodes,
      NoNodeCanFailHazard.hazards(of: subject).isEmpty
    else { return [] }
    let before = subject.outlook
    let after = before.loading(subject.new, restarting: .oneAtATime)
    // Another rule reports a cluster that has no quorum even without a failure.
    guard after.runningCluster.hasQuorum,
      let failure = after.weaknesses(addedSince: before).failure(causing: .quorum, in: subject.new)
    else { return [] }
    let quorum = subject.old.quorum
    let key = quorum.allowDownscale?.value == true ? "allow_downscale" : "expected_votes_tracking"
    return [
      hazard(
        "\(failure), the others lose quorum: with \(key), corosync goes on expecting "
          + "\(counted(after.counting.count.expectedVotes, "vote")) until all nodes have stopped",
        advice: "first run: corosync-edit unset quorum.\(key) --restart")
    ]
  }
}
