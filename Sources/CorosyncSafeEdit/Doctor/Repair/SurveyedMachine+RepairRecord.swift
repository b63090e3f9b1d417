extension SurveyedMachine {
  /// The details of an earlier repair; nil if the machine has no record of one.
  var repairRecord: RepairRecord? { state.record?.repair }

  /// True if an earlier repair has begun on the machine, and has not ended there.
  var hasInterruptedRepair: Bool { repairRecord.map { $0.heldBack == nil } ?? false }

  /// The services that an earlier repair still had to start.
  var pendingServices: [SystemService] {
    repairRecord.flatMap { $0.heldBack ?? $0.services[label] } ?? []
  }

  /// True if an earlier repair has decided not to start Pacemaker, and nobody has started it since.
  var isPacemakerHeldBack: Bool {
    repairRecord?.heldBack?.contains(.pacemaker) == true && !state[.pacemaker].isRunning
  }
}
