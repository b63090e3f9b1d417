import CorosyncConf
import CorosyncSafeEdit

extension PreparedEdit {
  /// Returns the question before the change, which names its object: `Move link 0?`.
  ///
  /// `typedAction` has what the user has typed, such as `Rename dos to zwei`; without it, the action
  /// follows from the two files.
  func question(about typedAction: String?) -> String {
    let action = typedAction ?? action
    guard let daemons = restarts.shown?.restartedDaemons else { return "\(action)?" }
    let consequence = delivery.stopsAllNodes ? "stop all nodes for it" : "restart \(daemons)"
    return "\(action), and \(consequence)?"
  }

  private var action: String {
    let move = LinkMovePlan(of: self)
    let movedLinks = move.movedLinks.map(\.number)
    let movedPaths = Set(move.movedLinks.flatMap(\.nodes).map(\.path))
    let others = plan.items.filter { item in
      !item.steps.allSatisfy { movedPaths.contains($0.change.name) }
    }
    if others.isEmpty {
      return movedLinks.isEmpty ? "Write the file" : "Move \(text(of: movedLinks))"
    }
    guard movedLinks.isEmpty, others.count == 1 else { return "Make these changes" }
    return others[0].action
  }
}

extension Plan.Item {
  fileprivate var action: String {
    switch kind {
    case .nodeAdded(let node): return "Add \(redacted(node.label))"
    case .nodeRemoved(let node): return "Remove \(redacted(node.label))"
    case .nodeRenumbered(_, let node): return "Change the nodeid of \(redacted(node.label))"
    case .linkAdded(let link, _): return "Add link \(link)"
    case .linkRemoved(let link, _): return "Remove link \(link)"
    case .key:
      let verb = steps.allSatisfy { $0.change.new == nil } ? "Unset" : "Set"
      return "\(verb) \(list(steps.map(\.change.label)))"
    }
  }
}

extension ShownPlan {
  /// The question before a restart, which names the daemons.
  var questionOfRestart: String { "Restart \(restartedDaemons)?" }

  fileprivate var restartedDaemons: String {
    let names = daemons.filter { $0.action != .reload }.map(\.daemon).uniqued()
    return names.isEmpty ? "corosync" : list(names.map(DaemonEffect.displayName(of:)))
  }
}
