import CorosyncConf
import FoundationEssentials

/// What a repair stores in its ``JobRecord`` for the next one.
///
/// It has no steps, because the next repair makes its own plan.
struct RepairRecord: Codable {
  /// A change of addresses that `recover` has to finish.
  struct Move: Codable {
    /// The file before the move, and after it.
    let former: Data
    let wanted: Data

    /// The node that changes the quorate partition; nil if all nodes restart.
    var member: String?
  }

  /// The services that the repair has to start after corosync, by the labels of their machines.
  var services: [String: [SystemService]] = [:]

  /// The services that an ended repair has left stopped on this machine; nil if it has not ended.
  var heldBack: [SystemService]?

  /// The move that the repair is a part of; nil for other repairs.
  var move: Move?

  var encoded: Data { (try? JSONEncoder().encode(self)) ?? Data() }
}

extension JobRecord {
  /// The details of a repair; nil for the record of a job.
  var repair: RepairRecord? {
    guard isOfRepair else { return nil }
    return (try? JSONDecoder().decode(RepairRecord.self, from: details)) ?? RepairRecord()
  }
}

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
