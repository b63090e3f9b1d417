import CorosyncConf

/// All that was read for a change; its ``ChangePlan`` follows from this alone.
struct Situation {
  /// What is missing until the members run the change.
  enum Work {
    case nothing, reload, write
  }

  /// The nodes of a cluster that has lost members, because machines have new addresses already.
  struct Renumbering {
    /// The names of the nodes that were found, this one first.
    let nodes: [String]

    /// The members of the quorate partition that can keep running; empty if there is none.
    var members: [String] = []

    /// The other quorate nodes, if only the user can decide that they restart.
    var rivals: [String] = []

    /// True if a partition of the ``rivals`` could keep running in place of the ``members``.
    var hasChoice = false

    /// The links on which addresses change.
    var links: [LinkNumber] = []

    /// See ``EditRequest/disputedNodes``.
    var disputedNodes: Set<NodeID> = []

    var outsiders: [String] { nodes.filter { !members.contains($0) } }
  }

  /// The user's request, with what has to be changed along with it.
  let request: EditRequest

  /// The change from what the members run, with its hazards and the state of the cluster.
  var edit: PreparedEdit
  var work = Work.write

  /// What becomes of the files on disk; nil if they are what the members run.
  var transition: Transition?

  /// Nil unless the cluster has lost members because of addresses that the change corrects.
  var renumbering: Renumbering?

  /// True if the members may have different files, which the change all replaces.
  var filesMayDiffer = false

  /// False if members may run the new content already, so that the change only lets others catch up.
  var isNew = true

  /// What the user should know even if there is nothing to do, one clause each.
  var warnings: [String] = []
}
