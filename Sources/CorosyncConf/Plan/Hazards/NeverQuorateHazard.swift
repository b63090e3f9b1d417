/// Settings of quorum with which the cluster never has quorum.
///
/// The daemons accept them, and the cluster starts no services any more. Source: votequorum(5);
/// votequorum.c `recalculate_quorum`.
enum NeverQuorateHazard: HazardRule {
  static let ids: [Hazard.ID] = [.neverQuorate]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let change = NewQuorumDangerFinder(subject)
    // If the present members lose quorum, another rule reports it.
    guard let verdict = change.newVerdictWithoutQuorum,
      QuorumLostHazard.hazards(of: subject).isEmpty
    else { return [] }
    let need =
      if verdict.votes >= verdict.quorum && verdict.waitsForAll {
        "they wait for \(verdict.expectedVotes)"
      } else {
        "\(verdict.quorum) are needed"
      }
    let are = verdict.votes == 1 ? "is" : "are"
    return [
      hazard(
        "the cluster can never be quorate: with all nodes online there \(are) "
          + "\(counted(verdict.votes, "vote")), and \(need)",
        advice: change.advice, at: change.place)
    ]
  }
}
