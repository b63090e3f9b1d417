import CorosyncConf

/// The edits on disk that a change has met, and that the cluster has not loaded.
package struct HandEdits: Sendable {
  /// The edits that the change saves and replaces before it begins.
  var replaced: [UnloadedEdit] = []

  /// The edits for which the change is refused.
  package internal(set) var obstacles: [UnloadedEdit] = []

  /// What the user must know if the running file was rebuilt from a damaged map; empty otherwise.
  var rebuildWarnings: [String] = []
}

/// What the nodes have found when they checked a change.
package struct NodeChecks: Sendable {
  struct Problem: Sendable {
    /// The problem, as one clause.
    let message: String

    /// The address in the new file that it is about; nil if it is about no single one.
    var range: Range<Int>?
  }

  /// The names of the nodes that each get the file; empty for a single file.
  var nodes: [String] = []

  /// The problems that don't stop the change.
  var problems: [Problem] = []

  /// The facts about the nodes that are worth knowing, one clause each.
  var notes: [String] = []

  /// The problems that refuse only a user's own change; see ``PlanReviewer/completing(_:_:)``.
  var risks: [Objection] = []

  /// The links that the change sets up, as the nodes see them.
  var newLinks: [LinkReport] = []

  /// The daemons that a repair stops and starts to bring renumbered nodes back.
  var daemonsOfRejoin: [DaemonEffect] = []

  /// The messages of the ``problems``, each once.
  package var warnings: [String] { problems.map(\.message).uniqued() }

  mutating func warn(_ messages: [String]) { problems += messages.map { Problem(message: $0) } }
}

extension PreparedEdit {
  /// The restarts that are a part of a change, or follow it.
  package struct Restarts: Sendable, Equatable {
    /// Their plan; nil if there are none.
    package internal(set) var shown: ShownPlan?

    /// True if corosync-qdevice restarts with the new timeout before the change is written.
    var beginWithDevice = false
  }

  /// What the plan on the screen needs besides the checked change.
  struct Presentation: Sendable {
    /// The warnings, notes and tasks of the ``ChangeReview``.
    let review: ShownPlan

    /// The programs that run on top of corosync; nil without a running cluster.
    let workloads: Workloads?

    /// True if the user has supplied or restores a file, and not only named what to change in it.
    var isOfWholeFile = false
  }
}
