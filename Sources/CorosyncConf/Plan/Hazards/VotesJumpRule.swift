/// A change of votes so large that the old and the new file give quorum to different nodes.
///
/// While a change is loaded or undone, some nodes run the old file and some the new one. If the
/// network splits between them at that moment, both parts are quorate. This can't happen if one
/// node gains or loses one vote. Clusters with `two_node` or a quorum device are not checked,
/// because there the votes of the nodes don't decide alone.
enum VotesJumpRule: HazardRule {
  static let ids: [Hazard.ID] = ["votes-jump"]
  static let kind = Hazard.Kind.notice

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let (old, new) = (QuorumSettings(subject.old), QuorumSettings(subject.new))
    guard old.ids == new.ids, old.members.map(\.votes) != new.members.map(\.votes),
      [old, new].allSatisfy({ $0.isVoting && !$0.twoNode && $0.device == nil }),
      let part = part(from: old, to: new)
    else { return [] }
    let change = QuorumChange(subject)
    // Settings that are dangerous in themselves are refused by other rules.
    guard change.newDanger == nil else { return [] }
    return [
      hazard(
        "if the network cuts \(change.name(part)) off from \(change.others(than: part)) during "
          + "this change, both parts can be quorate; change one vote at a time",
        advice: "change one vote at a time, or make sure that the network stays up")
    ]
  }

  /// Returns nodes that have quorum with the new votes while the others have it with the old ones.
  ///
  /// The nodes that gain most are taken first; other combinations are not tried.
  private static func part(from old: QuorumSettings, to new: QuorumSettings) -> [NodeID]? {
    let nodes = zip(old.members, new.members).map {
      (id: $0.id, old: UInt64($0.votes), new: UInt64($1.votes))
    }
    var part: [NodeID] = []
    var (gathered, left) = (UInt64(0), UInt64(old.votes(of: old.ids)))
    let needed = (old: quorum(of: old), new: quorum(of: new))
    for node in nodes.filter({ $0.new > 0 }).sorted(by: { $0.new * $1.old > $1.new * $0.old }) {
      part.append(node.id)
      gathered += node.new
      left -= min(left, node.old)
      if gathered >= needed.new { return left >= needed.old ? part.sorted() : nil }
    }
    return nil
  }

  private static func quorum(of settings: QuorumSettings) -> UInt64 {
    UInt64(settings.verdicts(of: [settings.ids]).first?.quorum ?? .max)
  }
}
