import CorosyncStore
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

    /// The nodes that the move leaves out; nil for none.
    var absent: [String]?
  }

  /// A fault that keeps a node out, and that no survey can measure while its corosync is stopped.
  struct NetworkFault: Codable {
    /// True if only corosync's port is closed; false if no packets pass.
    let isClosedPort: Bool

    /// The fault, and the way to fix it by hand, as one clause each.
    let message: String
    let remedy: String?
  }

  /// The services that the repair has to start after corosync, by the labels of their machines.
  var services: [String: [SystemService]] = [:]

  /// The services that an ended repair has left stopped on this machine; nil if it has not ended.
  var heldBack: [SystemService]?

  /// The fault for which the repair has left corosync stopped on this machine; nil for none.
  var networkFault: NetworkFault?

  /// The move that the repair is a part of; nil for other repairs.
  var move: Move?

  var encoded: Data { (try? JSONEncoder().encode(self)) ?? Data() }
}

extension JobRecord {
  /// The details of a repair; nil for the record of a job.
  var repair: RepairRecord? {
    guard isOfRepair else { return nil }
    return (try? JSONReader.decode(RepairRecord.self, from: details)) ?? RepairRecord()
  }
}
