import CorosyncConf

/// What a rollback would take from the cluster as it is now.
///
/// The old file suited the cluster as it was. If a link or a node has failed since the change, it
/// may be the new file that keeps the cluster alive.
///
/// The names of the properties are part of the protocol between the nodes.
struct RollbackHarm: Codable, Hashable, Sendable {
  /// The quorum and the connections that would be lost, each with the name that `--force` takes.
  var losses: [Objection] = []

  /// The members that the change has added, which would go on as a cluster of their own.
  ///
  /// They hold no rollback, because that is what the rollback of every added node does.
  var removedMembers: [Objection] = []

  /// True if another partition may be quorate, so that waiting could prolong a split brain.
  var mayEndSplitBrain = false

  /// The reasons to put the rollback off, one clause each; empty if it has to go on.
  var holdReasons: [String] { mayEndSplitBrain ? [] : losses.map(\.message) }

  /// Adds the harm that another member sees; of each kind, the first one is kept.
  mutating func merge(_ other: RollbackHarm) {
    // Both ends of a dead link report it, under different names.
    losses = (losses + other.losses).uniqued { $0.id == RuleID.quorumLost.rawValue }
    removedMembers = (removedMembers + other.removedMembers).uniqued(on: \.id)
    if other.mayEndSplitBrain { mayEndSplitBrain = true }
  }
}
