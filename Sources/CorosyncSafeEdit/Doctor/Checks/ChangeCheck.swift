import CorosyncConf

/// The check for a change of the cluster that has not ended.
///
/// Until it ends, no comparison shows which node has the right file.
enum ChangeCheck: MachineCheck {
  static let subject = "changes"

  static func causes(_ machine: Examination) -> [Cause]? {
    guard machine.health != nil else { return nil }
    guard let (node, change) = machine.openChanges.first(where: { !$0.change.isWorkedOn }) else {
      return []
    }
    return [
      Cause(
        kind: .changeUnfinished, message: "change \(change.id) was left unfinished\(place(node))",
        commands: ["corosync-edit recover"], place: node)
    ]
  }

  /// Returns the cause of differences between files while a program works on a change.
  static func progress(_ machine: Examination) -> Cause? {
    machine.openChanges.first.map { node, change in
      Cause(
        kind: .changeUnfinished, message: "change \(change.id) is in progress\(place(node))",
        advice:
          "ask again when it has ended; \"corosync-edit status\" there shows what it waits for")
    }
  }

  private static func place(_ node: String?) -> String { node.map { " on \(escaped($0))" } ?? "" }
}

extension Examination {
  /// The unfinished changes of the machines whose corosync runs; `node` is nil for this machine.
  ///
  /// A stopped machine does not count, because it takes the file of the members in any case.
  fileprivate var openChanges: [(node: String?, change: MachineHealth.OpenChange)] {
    ([(nil, health)] + others.map { ($0.label, $0.health) }).compactMap { node, health in
      guard health?.machine.cluster != nil, let change = health?.openChange else { return nil }
      return (node, change)
    }
  }
}
