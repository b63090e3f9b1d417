extension SurveyedMachine {
  /// The details of an earlier repair; nil if the machine has no record of one.
  var repairRecord: RepairRecord? { state.record?.repair }

  /// True if an earlier repair has begun on the machine, and has not ended there.
  var hasInterruptedRepair: Bool {
    guard let repairRecord else { return false }
    return repairRecord.heldBack == nil
  }

  /// The services that an earlier repair still had to start.
  var pendingServices: [SystemService] {
    guard let repairRecord else { return [] }
    return repairRecord.heldBack ?? repairRecord.services[label] ?? []
  }

  /// True if an earlier repair has decided not to start Pacemaker, and nobody has started it since.
  var isPacemakerHeldBack: Bool {
    guard let heldBack = repairRecord?.heldBack else { return false }
    return heldBack.contains(.pacemaker) && !state[.pacemaker].isRunning
  }
}
