extension [Hazard] {
  /// Returns the hazards that are worth showing beside these errors of the new file.
  ///
  /// Hazards are predicted from the nodes and values that corosync finds in the file. If corosync
  /// refuses the file, these are not the ones that were meant: a node with the nodeid of another
  /// looks like a change of that node's addresses. Keys that nothing reads are still shown, because
  /// they often are the cause of the error, unless the error is about that very key.
  package func independent(of errors: [Diagnostic]) -> [Hazard] {
    let rules = Set(errors.map(\.rule))
    let stages = rules.compactMap(RuleSet.standard.stage(of:))
    let isAmbiguous = !rules.isDisjoint(with: [
      DuplicateAddressRule.id, DuplicateNodeIDUnseenRule.id,
    ])
    guard isAmbiguous || stages.contains(where: \.isDaemonRefusal) else {
      return withoutMovesToWrongAddresses
    }
    // After a lost brace all keys are in wrong sections.
    if !rules.isDisjoint(with: SyntaxRule.ids) { return [] }
    let reported = Set<Range<Int>?>(errors.map(\.range))
    return filter { KeyNotReadHazard.ids.contains($0.id) && !reported.contains($0.range) }
  }

  /// True if a node gets an address that can't work, so that making the change in steps won't help.
  package var hasWrongAddress: Bool { contains(where: \.isOfWrongAddress) }

  /// The steps of a move matter only once its addresses are right.
  private var withoutMovesToWrongAddresses: [Hazard] {
    hasWrongAddress ? filter { !$0.isRemovedBySteps } : self
  }
}

extension Hazard {
  fileprivate var isOfWrongAddress: Bool { id == .addressNotHere || id == .linkAddressUnusable }
}
