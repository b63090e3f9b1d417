import CorosyncConf

/// An outsider with Pacemaker whose corosync reaches only some members, and so stalls them all.
///
/// Its daemon delivers next to no messages meanwhile. So its Pacemaker can't elect a DC, and without
/// one it never stops, which an orderly stop of corosync waits for.
struct StallingNode {
  private let machine: SurveyedMachine
  private let members: Partition
  private let id: NodeID

  /// Returns nil for any other machine.
  init?(_ machine: SurveyedMachine, beside target: RepairTarget) {
    guard let members = target.working, !members.contains(machine), !machine.isQuorate,
      machine.runsOwnCluster, machine.state[.pacemaker].isRunning,
      let loaded = machine.running?.configuration, let id = machine.state.nodeID,
      !members.machines.contains(where: machine.hasKeyMismatch)
    else { return nil }
    let fate = MissedChange.Fate(of: id, with: loaded, meeting: members.ids, with: target.file)
    guard fate == .stallsMembers else { return nil }
    self.machine = machine
    self.members = members
    self.id = id
  }

  /// The way to stop its corosync; nil if only a loss of power ends it safely.
  var ending: RepairPlan.MachineSteps.StallEnding? {
    if reasonAgainstKill == nil { return .kill }
    return machine.workloads.pacemaker?.controller == nil ? nil : .orderlyStop
  }

  /// The fault if there is no ``ending``; `hasFile` is true if the machine has the cluster's file.
  func cause(hasFile: Bool) -> Cause {
    Cause(
      kind: .pacemakerStuck,
      message: "it stalls the members, its Pacemaker can't stop meanwhile, and killing corosync "
        + "is not safe, because " + (reasonAgainstKill ?? ""),
      advice: hasFile
        ? Self.powerOff : "let the repair replace its file first; then \(Self.powerOff)")
  }

  /// The advice for a machine that has the cluster's file already.
  static let powerOff = "power the machine off; it joins at its next boot"

  /// Why the machine may have something to stop or to lose, as one clause; nil if it has nothing.
  private var reasonAgainstKill: String? {
    if let reason = machine.workloads.reasonAgainstKill { return reason }
    switch machine.diagnostics?.hasHadQuorum {
    case true?: return "it has had quorum since its boot"
    case nil: return "its logs don't show whether it has had quorum since its boot"
    case false?: break
    }
    let views = members.machines.map(\.workloads)
    if views.contains(where: { !$0.readObjections.isEmpty }) {
      return "the workloads of a member can't be read"
    }
    let statuses = views.compactMap(\.pacemaker)
    let isCleanlyOffline = statuses.allSatisfy { $0.isCleanlyOffline(id.rawValue) }
    guard !statuses.isEmpty, isCleanlyOffline else {
      return "the members' Pacemaker does not show it as cleanly offline"
    }
    return nil
  }
}
