import CorosyncConf

/// What makes a rollback unsafe in the cluster as it is now.
///
/// The old file suited the cluster as it was. If a link or a node has failed since the change, it
/// may be the new file that keeps the cluster alive.
struct RollbackHarm: Codable, Hashable, Sendable {
  /// Each loss has the name that `--force` takes; empty if the rollback is safe.
  var losses: [Objection] = []

  /// The reasons to put the rollback off, one clause each.
  var holdReasons: [String] { losses.map(\.message) }
}

extension RollbackHarm {
  /// Combines what several members see; of each kind of loss, the first one is kept.
  init(merging harms: [RollbackHarm]) {
    // Both ends of a dead link report it, under different names.
    losses = harms.flatMap(\.losses).uniqued { loss in
      loss.id == RuleID.lastLinkRemoved.rawValue ? RuleID.lastLinkOfNodeRemoved.rawValue : loss.id
    }
  }
}
