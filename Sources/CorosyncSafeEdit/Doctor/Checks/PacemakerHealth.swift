import CorosyncConf

/// The reasons why a machine's Pacemaker would take over no resources, for the ``PacemakerCheck``.
struct PacemakerHealth {
  private let machine: MachineCheckInput

  init(of machine: MachineCheckInput) { self.machine = machine }

  private var daemon: PacemakerDaemon? { machine.diagnostics?.pacemakerDaemon }
  private var unit: SystemdUnitState? { machine.diagnostics?.services?["pacemaker"] }
  private var workloads: Workloads? { machine.state.workloads.value }

  /// True if Pacemaker is enabled at boot, or if somebody has tried to start it.
  var isWanted: Bool {
    if let unit {
      return unit.load == "loaded" && (unit.file == "enabled" || unit.active != "inactive")
    }
    return daemon != nil && machine.state.services.value?["pacemaker"]?.isEnabled == true
  }

  /// True if its process runs, or if systemd is about to start that.
  var isStarted: Bool {
    ["active", "activating"].contains(unit?.active) || daemon?.age != nil
  }

  /// True during its first minute, and while systemd lets it wait for sbd.
  private var isStarting: Bool {
    guard let daemon else { return false }
    if daemon.age != nil { return daemon.isInFirstMinute }
    // Without a process, an answer shows that it has started since the machine was examined.
    if workloads?.pacemaker != nil { return true }
    return unit?.active == "activating" && ["success", ""].contains(unit?.result)
  }

  /// The cause if Pacemaker has given up; nil also if it is meant to be off since.
  var failure: Cause? {
    guard let failure = daemon?.failure else { return nil }
    guard machine.state.isRunning else {
      if let cause = machine.state.endByPacemaker { return cause }
      guard failure.isOfFencing, machine.state.isEndedByPacemaker else { return nil }
      return machine.ending(.corosyncFailed, failure.messageOfEndedCorosync)
    }
    guard isStarted || isWanted || failure.hasEndedCorosync, !failure.isOfFencing else {
      return nil
    }
    let manager = machine.diagnostics?.manager
    let start = isStarted ? manager?.restart("pacemaker", nil) : manager?.start("pacemaker")
    return Cause(
      kind: .pacemakerFailed,
      message: "Pacemaker has given up, and logged: \(escaped(failure.reason))",
      advice: machine.state.adviceAfterFailure(start.map { machine.state.line($0) }))
  }

  /// The cause or note if Pacemaker runs on a member of corosync, and gives no status.
  var silence: Cause? {
    guard machine.state.cluster != nil, let workloads, workloads.pacemaker == nil else {
      return nil
    }
    let failure = workloads.pacemakerFailure
    guard failure != nil || (isStarted && daemon != nil) else { return nil }
    if isStarting, failure?.isTimeout != true { return Self.starting }
    return Cause(
      kind: .pacemakerSilent,
      message: "Pacemaker could not be checked: "
        + (failure?.description ?? "it was started, but its CIB manager is not listening"),
      advice: "until it answers, the node may not monitor or take over resources; see \(Self.log)")
  }

  /// Returns the cause or note if Pacemaker answers, and the node is not online in it.
  ///
  /// A Pacemaker that has lost touch still shows its last state, so the other members count too.
  func absence(in status: PacemakerStatus) -> Cause? {
    guard daemon != nil, let cluster = machine.state.cluster else { return nil }
    let peers = machine.others.filter { $0.state.cluster?.members == cluster.members }
    let views = peers.compactMap(\.workloads.pacemaker).filter { $0.controller != nil }
    let isOnline = ([status] + views).allSatisfy { $0.isOnline(cluster.node) }
    if isOnline, status.controller != nil { return nil }
    if isStarting { return Self.starting }
    return Cause(
      kind: .pacemakerOffline,
      message: "it is a member of corosync, but not online in Pacemaker, so it takes over no "
        + "resources",
      advice: "to see why, read \(Self.log)")
  }

  /// Returns the cause for the members that were not examined, and that a status has offline.
  func unaskedMembers(in status: PacemakerStatus) -> Cause? {
    guard let cluster = machine.state.cluster else { return nil }
    let examined = Set(machine.others.compactMap(\.state.cluster?.node) + [cluster.node])
    let offline = cluster.members.filter { !examined.contains($0) && !status.isOnline($0) }
    let ids = Set(offline.map { NodeID(rawValue: $0) })
    let names = (machine.configuration?.nodes(in: ids) ?? []).map { escaped($0.label) }
    if names.isEmpty { return nil }
    return Cause(
      kind: .pacemakerUnsettled,
      message: "corosync has \(list(names)) online, but Pacemaker does not",
      advice: "unless Pacemaker is meant to be off there, run doctor there")
  }

  fileprivate static let log = "\(PacemakerDaemon.logFile) on that node"

  private static let starting = Cause(
    kind: .pacemakerStarting,
    message: "Pacemaker is starting, and the node is not online in it yet",
    isNote: true)
}

extension MachineState {
  /// True if Pacemaker has told corosync to exit, and nobody has started that since.
  fileprivate var isEndedByPacemaker: Bool {
    guard !isRunning, let diagnostics = diagnostics.value,
      let failure = diagnostics.pacemakerDaemon?.failure, failure.hasEndedCorosync
    else { return false }
    return !diagnostics.eventLog.events.contains { $0.kind == .start && $0.time > failure.time }
  }

  /// The cause if Pacemaker has ended corosync, and would do so again after a mere start.
  var endByPacemaker: Cause? {
    guard isEndedByPacemaker, let diagnostics = diagnostics.value,
      let failure = diagnostics.pacemakerDaemon?.failure, !failure.isOfFencing
    else { return nil }
    let starts = ["corosync", "pacemaker"].map(diagnostics.manager.start)
    return Cause(
      kind: .pacemakerEndedCorosync, message: failure.messageOfEndedCorosync,
      advice: adviceAfterFailure(ShellCommand(inOrder: starts.map { line($0) })))
  }

  /// Returns the advice to correct a failure before `start`, which is nil without a service manager.
  fileprivate func adviceAfterFailure(_ start: ShellCommand?) -> String {
    let then = start.map { "; then run there: \(command: $0)" } ?? ", and then restart Pacemaker"
    return "correct that first, with the details in \(PacemakerHealth.log)\(then)"
  }
}

extension PacemakerDaemon.Failure {
  fileprivate var messageOfEndedCorosync: String {
    "Pacemaker has stopped corosync, and logged: \(escaped(reason))"
  }
}
