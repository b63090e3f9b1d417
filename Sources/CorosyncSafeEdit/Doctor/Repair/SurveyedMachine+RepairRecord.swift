import CorosyncConf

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

  /// The fault of the network for which an earlier repair has left corosync stopped; nil if
  /// corosync runs.
  var recalledFault: Cause? {
    guard !state.isRunning, let fault = repairRecord?.networkFault else { return nil }
    return Cause(
      kind: fault.isClosedPort ? .portFiltered : .networkCut,
      message: "the last repair left corosync stopped, because it found that "
        + printable(fault.message, asOneLine: true),
      advice: fault.remedy.map { printable($0, asOneLine: true) }, cure: .repair, isRecalled: true)
  }

  /// True if an earlier repair has decided not to start Pacemaker, and nobody has started it since.
  var isPacemakerHeldBack: Bool {
    guard let heldBack = repairRecord?.heldBack else { return false }
    return heldBack.contains(.pacemaker) && !state[.pacemaker].isRunning
  }
}

extension RepairRecord.NetworkFault {
  /// Returns nil for a finding that a survey makes without the daemon too.
  init?(_ finding: DoctorReport.Finding) {
    guard [.portFiltered, .addressRewritten, .networkCut].contains(finding.cause.kind) else {
      return nil
    }
    self.init(
      isClosedPort: finding.cause.kind == .portFiltered, message: finding.cause.message,
      remedy: finding.remedy)
  }
}
