/// Settings of quorum with which two parts of the cluster can act at once.
///
/// The daemons accept them, and data that both parts write to is destroyed. Source: votequorum(5);
/// votequorum.c `recalculate_quorum`.
enum SplitBrainHazard: HazardRule {
  static let ids: [Hazard.ID] = [.splitBrain]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    let change = NewQuorumDangerFinder(subject)
    guard let split = change.newSplitBrain else { return [] }
    let isAlone = split.part.count == 1
    let verb =
      if split.history == .coldStart {
        isAlone ? "starts without" : "start without"
      } else {
        isAlone ? "is cut off from" : "are cut off from"
      }
    let part = change.name(split.part)
    let others = change.others(than: split.part)
    let cause =
      if split.isInARow {
        "\(others) fail one after another and start without \(part)"
      } else {
        "\(part) \(verb) \(others)"
      }
    return [
      hazard(
        "split brain: if \(cause), both partitions are quorate and write to the same data",
        advice: change.advice, at: change.place)
    ]
  }
}
