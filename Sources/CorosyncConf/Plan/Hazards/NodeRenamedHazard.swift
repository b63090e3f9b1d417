/// A second name for a nodeid while Pacemaker runs.
///
/// Corosync accepts it. Pacemaker keeps the old name beside the new one, and elects no controller
/// any more as soon as one of its nodes restarts. It also remembers the name of a removed node.
/// Source: Pacemaker 2.1.5, "share the same cluster nodeid".
enum NodeRenamedHazard: HazardRule {
  static let ids: [Hazard.ID] = [.nodeRenamed]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let known = subject.host?.machine?.namesInPacemaker else { return [] }
    let before = subject.old.nodesByID
    return subject.new.nodes.compactMap { node in
      guard let id = node.id?.value, let name = node.name else { return nil }
      let nameInOldFile = before[id]?.name?.value
      guard name.value != nameInOldFile else { return nil }
      guard let former = known[id] ?? nameInOldFile, name.value != former else { return nil }
      let advice =
        if before[id] == nil {
          "first remove that node from Pacemaker: \(PacemakerCommand.forget(former))"
        } else {
          order
        }
      return hazard(
        "Pacemaker knows nodeid \(id) as '\(escaped(former))', and with a second name, "
          + "'\(redacted(name.value))', it stops managing resources on all nodes",
        advice: advice, at: name.range)
    }
  }

  /// The order in which a node is renamed while all resources keep running.
  private static let order =
    "(1) run here: \(PacemakerCommand.startMaintenance) (2) on all nodes: systemctl stop "
    + "pacemaker (3) repeat this change (4) on all nodes: systemctl start pacemaker (5) when no "
    + "constraint uses the old name: \(PacemakerCommand.endMaintenance)"
}
