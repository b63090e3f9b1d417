import CorosyncConf

extension ChangePlan {
  /// The way in which a member can take the file of another node.
  struct CopyVerdict {
    /// True if no single reload can load the file.
    let needsRestart: Bool

    /// The objections that remain in that way.
    let objections: [Objection]
  }

  /// Judges a file that a repair gives to a member of a quorate partition.
  ///
  /// The file must arrive byte for byte, which rules steps out. The member may have no file at all, so
  /// there is only the plan from what it runs, and no ``Situation``.
  ///
  /// `restoresNodeIDs` is true if all daemons already have the nodeids in the file. A reload that
  /// changes a nodeid then only corrects what the member knows of the others.
  static func verdict(onCopy plan: Plan, restoresNodeIDs: Bool) -> CopyVerdict {
    var hazards = plan.hazards.filter { $0.kind != .notice }
    if restoresNodeIDs { hazards.removeAll { $0.id == .nodeIDChanged && $0.kind == .accepted } }
    let remaining = hazards.filter { $0.kind == .accepted && $0.remedy == nil }
    let isRenumbered = hazards.contains { $0.id == .nodeIDChanged }
    return CopyVerdict(
      needsRestart: plan.isReloadRefused || isRenumbered || remaining.count < hazards.count,
      objections: remaining.map { Objection($0) })
  }
}
