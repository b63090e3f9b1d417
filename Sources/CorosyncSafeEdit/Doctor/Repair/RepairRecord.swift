import FoundationEssentials

/// What a repair stores in its ``JobRecord`` for the next one.
///
/// It has no steps, because the next repair makes its own plan.
struct RepairRecord: Codable {
  /// The services that the repair has to start after corosync, by the labels of their machines.
  var services: [String: [SystemService]] = [:]

  /// The services that an ended repair has left stopped on this machine; nil if it has not ended.
  var heldBack: [SystemService]?

  var encoded: Data { (try? JSONEncoder().encode(self)) ?? Data() }
}

extension SurveyedMachine {
  /// The details of an earlier repair; nil if the machine has no record of one.
  var repairRecord: RepairRecord? {
    guard let record = state.record, record.isOfRepair else { return nil }
    return (try? JSONDecoder().decode(RepairRecord.self, from: record.details)) ?? RepairRecord()
  }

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
