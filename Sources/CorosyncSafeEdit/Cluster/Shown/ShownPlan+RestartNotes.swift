import CorosyncConf

extension ShownPlan {
  /// The effect of a restart during which Pacemaker is in maintenance mode.
  static let heldResources = Effect(
    "resources", "keep running; Pacemaker is in maintenance mode meanwhile")

  /// The plan of a restart as the clauses that the public API has.
  var restartNotes: [String] {
    let ofCorosync = daemons.filter { $0.daemon == SystemService.corosync.name }
    let restarts = (ofCorosync.isEmpty ? daemons : ofCorosync).map(\.restartNote)
    var clauses = causes + changes + restarts + warnings.map { "warning: \($0.message)" }
    if effects.contains(Self.heldResources) {
      clauses.append(
        "Pacemaker will be in maintenance mode meanwhile, and its resources keep running")
    }
    return clauses
  }
}

extension DaemonEffect {
  fileprivate var restartNote: String {
    let names = list(nodes.map { escaped($0) })
    if action == .restartTogether {
      return "\(daemon) will be stopped on \(names), and then started on all of them"
    }
    let isOneCorosync = daemon == SystemService.corosync.name && nodes.count == 1
    return isOneCorosync
      ? "corosync will be restarted on \(names)" : "rolling restart of \(daemon): \(names)"
  }
}
