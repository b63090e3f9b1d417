import CorosyncConf

/// The state of Pacemaker before a restart, which every member stores beside the job's record.
struct PacemakerSnapshot: Codable, Sendable, Hashable {
  /// The forecast before the first node stopped; empty if it is not known.
  var forecast = PacemakerForecast()

  /// The node attributes before the first node stopped.
  var attributes: [PacemakerNodeAttribute]

  /// The transient attributes of cluster nodes that await their restore; nil if none is due.
  var pending: [PacemakerNodeAttribute]?

  /// The warnings about attributes that could not be restored.
  var warnings: [Objection] = []

  /// Returns the likely causes of a changed forecast: changed attributes, and lost connections.
  ///
  /// `isRolling` is false if all nodes were stopped together.
  func causes(current: [PacemakerNodeAttribute], offlineRemoteNodes: [String], isRolling: Bool)
    -> [Objection]
  {
    let before = Dictionary(keepingFirst: attributes.map { ($0.key, $0.value) })
    let after = Dictionary(keepingFirst: current.map { ($0.key, $0.value) })
    let changed = (attributes + current).map(\.key).uniqued().filter { before[$0] != after[$0] }
    let disconnected = offlineRemoteNodes.filter { node in
      forecast.current.contains { $0.node == node }
    }
    return changed.map { Self.cause($0, from: before[$0], to: after[$0], isRolling: isRolling) }
      + disconnected.map {
        Objection(
          message: "possible cause: remote node \(escaped($0)) is not reconnected and probed until "
            + "maintenance mode ends")
      }
  }

  private static func cause(
    _ key: PacemakerNodeAttribute.Key, from old: String?, to new: String?, isRolling: Bool
  ) -> Objection {
    let change =
      "possible cause: attribute \(key) was \(escaped(old ?? "unset")), and is now "
      + escaped(new ?? "unset")
    if key.isUtilization { return Objection(message: change) }
    let command = PacemakerTool.setAttribute(key.name, of: key.node, to: old).command
    if key.isRemote, new == nil {
      // After a stop of all nodes, a permanent copy does not change the forecast.
      return Objection(
        message: "\(change), because a remote node loses transient attributes when it reconnects",
        advice: isRolling ? "make it permanent until the job has ended: \(here: command)" : "")
    }
    if key.isTransient { return Objection(message: change) }
    let hint = key.name == "standby" ? " (see PCMK_node_start_state)" : ""
    return Objection(message: change + hint, advice: "reset it: \(here: command)")
  }
}
