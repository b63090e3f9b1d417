import CorosyncConf

/// What the user wants of a repair besides a whole cluster.
struct RepairGoal {
  /// The label of the machine whose configuration or key wins; nil to find that out.
  var choice: String?

  /// The file that all nodes should start with; nil to choose one of theirs.
  var file: Configuration?

  /// The label of a machine whose quorate partition keeps running with ``file``; nil to restart all.
  var member: String?

  /// True if that partition has yet to change to ``file``, which is not the work of the repair.
  var awaitsMembers = false

  /// The move that the repair is a part of, for its record; nil for other repairs.
  var move: RepairRecord.Move?

  /// True to restart corosync on all nodes.
  var restartsAll = false

  /// The names of the objections that the user overrides.
  var forced: Set<CheckName> = []

  /// The checks that have already run for the move that the repair finishes.
  var alreadyChecked: AlreadyChecked = []

  /// True if the user has asked for something that restarts every daemon.
  var startsCold: Bool {
    let givesFileToAllNodes = file != nil && member == nil
    return restartsAll || givesFileToAllNodes
  }

  /// True if the user has chosen the target's partition, and so given up any other quorate one.
  func keepsOnlyPartition(of target: RepairTarget) -> Bool {
    target.working?.machines.contains { $0.label == choice } ?? false
  }
}
