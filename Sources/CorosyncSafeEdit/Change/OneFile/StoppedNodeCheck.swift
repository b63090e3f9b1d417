import CorosyncConf

/// The check before a change on a node whose corosync is stopped, which changes only its own file.
///
/// That file gets a higher `config_version`. Once the node has joined with it, corosync exits on
/// the next node that restarts.
struct StoppedNodeCheck {
  let reach: NodeReach

  /// Throws unless corosync is known to be stopped on all other nodes too, or runs this content.
  ///
  /// - Returns: A warning that names the nodes that keep another file.
  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String] {
    // A syntax error can hide the nodes.
    let file = edit.live.document.isWellFormed ? edit.live : edit.candidate
    guard let own = ThisMachine().node(in: file) else { return [] }
    let others = file.nodes.filter { $0 !== own }
    var objections: [Objection] = []
    var running: [String] = []
    var stopped: [String] = []
    for (node, answer) in zip(others, reach.reports(of: others.map { reach.destination(of: $0) })) {
      switch answer {
      case .success(let report) where report.bytes == edit.bytes || report.hasAndRunsExample:
        continue
      case .success(let report) where report.isRunning: running.append(escaped(node.label))
      case .success: stopped.append(escaped(node.label))
      case .failure(let failure): objections.append(Objection(unreachable: failure))
      }
    }
    if let first = running.first {
      let objection = Self.objection(
        "corosync is stopped on this node but running on \(list(running))",
        advice: "start it here first, or run the command on \(first)")
      throw .objected([objection])
    }
    guard objections.isEmpty else {
      let objection = Self.objection(
        "corosync is stopped on this node, and may be running on others",
        advice: "start it here first")
      throw .objected(objections + [objection])
    }
    if stopped.isEmpty { return [] }
    return [
      "only this node's file was changed; copy it to \(list(stopped)) before you start corosync"
    ]
  }

  private static func objection(_ state: String, advice: String) -> Objection {
    Objection(
      id: "corosync-stopped", message: "\(state), which would not get the change",
      advice: "\(advice); to change only this node's file, add --here")
  }
}
