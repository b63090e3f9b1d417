import CorosyncConf

/// Repeats the checks of a change on one node, just before the change takes effect.
///
/// A plan is made from one look at the cluster. A question, a rehearsal or a lock can then take
/// minutes, in which a member leaves or a link fails. A recheck decides nothing itself: if it finds a
/// difference, the change is planned anew, and is refused exactly as if it had been typed now.
struct Recheck {
  /// The change as this node has checked it.
  let checked: PreparedEdit

  /// Prepares and checks the same change now.
  let prepare: () throws(SafeEditError) -> PreparedEdit

  /// True if the node sees the same members, links and votes as before, and no new hazard.
  func holds() -> Bool {
    let concernsCluster = checked.state != nil
    guard concernsCluster else { return true }
    // The next attempt reports the reason of a failure.
    guard let current = try? prepare() else { return false }
    let knownHazards = Set(checked.plan.hazards.map(\.id))
    return current.state == checked.state
      && current.plan.hazards.allSatisfy { knownHazards.contains($0.id) }
  }
}
