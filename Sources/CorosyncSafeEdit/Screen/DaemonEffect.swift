import CorosyncConf

/// Something that a command does to a daemon on some nodes.
package struct DaemonEffect: Sendable, Equatable {
  /// The raw value is the name in JSON.
  package enum Action: String, Sendable {
    case reload, start, stop

    /// The daemon restarts on one node after the other.
    case restart

    /// The daemon stops on all of the nodes before it starts on any.
    case restartTogether = "restart-together"

    /// A rollback restarts the daemon where that turns out to be needed.
    case restartIfNeeded = "restart-if-needed"
  }

  /// The name of the service.
  package let daemon: String
  package let action: Action

  /// The names of the nodes, in the order in which they are dealt with.
  package fileprivate(set) var nodes: [String]

  /// Returns the name of a daemon as people write it.
  package static func displayName(of daemon: String) -> String {
    daemon == SystemService.pacemaker.name ? "Pacemaker" : escaped(daemon)
  }

  /// The effect that a rollback of this one has.
  var undone: DaemonEffect {
    let opposite: Action =
      switch action {
      case .reload: .reload
      case .start: .stop
      case .stop: .start
      case .restart, .restartTogether, .restartIfNeeded: .restartIfNeeded
      }
    return DaemonEffect(daemon: daemon, action: opposite, nodes: nodes)
  }
}

extension SystemService {
  /// Returns the effect of an action on nodes; empty if there are none.
  package func effects(_ action: DaemonEffect.Action, on nodes: [String]) -> [DaemonEffect] {
    nodes.isEmpty ? [] : [DaemonEffect(daemon: name, action: action, nodes: nodes)]
  }
}

extension DaemonEffect.Action {
  /// Returns the restart of daemons that are stopped together.
  static func restart(ofGroupWith count: Int) -> Self { count > 1 ? .restartTogether : .restart }
}

extension [DaemonEffect] {
  /// The effects with one element for each daemon and action, in the order of their first mention.
  var merged: [DaemonEffect] {
    var merged: [DaemonEffect] = []
    for effect in self {
      let index = merged.firstIndex { $0.daemon == effect.daemon && $0.action == effect.action }
      if let index {
        merged[index].nodes = (merged[index].nodes + effect.nodes).uniqued()
      } else {
        merged.append(effect)
      }
    }
    return merged
  }
}
