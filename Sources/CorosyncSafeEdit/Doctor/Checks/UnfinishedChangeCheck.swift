import CorosyncConf

/// The check for a change of the cluster that has not ended.
///
/// Until it ends, no comparison shows which node has the right file.
enum UnfinishedChangeCheck: MachineCheck {
  static let subject = "changes"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let diagnostics = machine.diagnostics else { return .skipped }
    if let failure = diagnostics.unreadableRecords ?? machine.state.jobFault {
      return .problem(
        .changeUnfinished, printable(failure.message, asOneLine: true),
        advice: failure.advice.isEmpty ? nil : printable(failure.advice, asOneLine: true))
    }
    for open in machine.openChanges {
      guard let fault = open.diskFault else { continue }
      return .problem(
        .changeUnfinished, "change \(open.id) can't complete\(open.place): \(escaped(fault))",
        advice: "repair that disk, and the nodes will finish the change automatically")
    }
    if let cause = job(machine) ?? series(machine) {
      return .found([advisingStartFirst(cause, machine)])
    }
    guard let open = machine.openChanges.first(where: { !$0.isWorkedOn }) else {
      // The journal is found through the file.
      return machine.state.file == nil ? .skipped : .sound
    }
    let work = UnfinishedWork(
      kind: .change, state: .stopped,
      description: "change \(open.id) was left unfinished\(open.place)")
    return .found([cause(for: work, on: machine.place(of: open.node))])
  }

  /// Returns the cause for work whose record is on a machine.
  private static func cause(for work: UnfinishedWork, on place: CommandPlace) -> Cause {
    let advisor = UnfinishedWorkAdvisor(work)
    switch work.state {
    case .running, .rollingBack: return Cause(about: work, advice: advisor.clause, cure: .wait)
    // Whether `recover` would work is for the choice of the next step to find out.
    case .waiting, .held, .stopped:
      return Cause(about: work, advice: advisor.hint, cure: .recover(on: place))
    }
  }

  /// Returns the cause with another cure if `recover` can't work until a stopped corosync runs
  /// again.
  ///
  /// `recover` and the guards need the daemons of all members to tell how a step has ended.
  private static func advisingStartFirst(_ cause: Cause, _ machine: MachineCheckInput) -> Cause {
    if cause.work?.state == .running || machine.isRollbackHeld { return cause }
    if machine.startsAnyDaemon { return .repairable(cause.kind, cause.message) }
    let stopped = machine.states.first { _, state in !state.isRunning && state.isMemberInJob }
    guard let (node, state) = stopped else { return cause }
    if machine.awaitsGuards {
      return Cause(kind: cause.kind, message: cause.message, advice: Cause.waitForGuards)
    }
    guard machine.awaitsRecovery,
      let member = machine.states.first(where: { $0.state.cluster?.isQuorate == true })
    else { return cause }
    // The repair waits for `recover`, and `recover` waits for this node, so the user has to start it.
    // If the stopped node has another file, it first gets that of the quorate member.
    let source = state.file == member.state.file ? nil : machine.place(of: member.node).name
    return Cause(
      kind: cause.kind, message: "\(cause.message), and needs corosync on all members",
      cure: .startForRecovery(
        start: state.systemctl(.start), source: source, on: machine.place(of: node)))
  }

  /// Returns the cause for a job that is unfinished on one of the machines.
  private static func job(_ machine: MachineCheckInput) -> Cause? {
    let jobs = machine.states.compactMap { node, state in
      state.job.map { (node: node, job: $0, canResume: state.isRunning && state.isMemberInJob) }
    }
    let running = jobs.first { $0.job.process != nil }
    guard let (node, job, _) = running ?? jobs.first(where: \.canResume) ?? jobs.first else {
      return nil
    }
    var changes = machine.states.compactMap { $0.state.diagnostics.value?.openChange }
    changes.prefer { $0.holdReasons != nil }
    var work = UnfinishedWork(
      job, seconds: changes.first?.secondsToConfirm, holdReasons: changes.first?.holdReasons)
    work.hasOfflineNodes = changes.first?.hasOfflineNodes == true
    return cause(for: work, on: machine.place(of: node))
  }

  /// Returns the cause for a series of changes that is unfinished on one of the machines.
  private static func series(_ machine: MachineCheckInput) -> Cause? {
    var all = machine.states.compactMap { node, state in
      state.diagnostics.value?.openSeries.map { (node: node, series: $0) }
    }
    // The machine that works on the series is preferred, and then the one on which it began.
    all.prefer { $0.series.isOwn }
    all.prefer { $0.series.state != .stopped }
    guard let (node, series) = all.first else { return nil }
    let work = UnfinishedWork(
      kind: .series, state: series.state,
      description: printable(series.description, asOneLine: true))
    return cause(for: work, on: machine.place(of: node))
  }
}

extension MachineDiagnostics.OpenSeries {
  fileprivate var state: UnfinishedWork.State {
    if isRollingBack { return .rollingBack }
    return isWorkedOn ? .running : .stopped
  }
}

/// An unfinished change on one machine.
private struct DiagnosedOpenChange {
  /// The name of the machine; nil for the one that is examined.
  let node: String?
  let id: String
  let isWorkedOn: Bool
  let diskFault: String?

  var place: String { node.map { " on \(escaped($0))" } ?? "" }
}

extension MachineCheckInput {
  /// The states, each with the name of its machine; the name is nil for the examined one.
  fileprivate var states: [(node: String?, state: MachineState)] {
    [(nil, state)] + others.filter { $0.kinship != .foreign }.map { ($0.label, $0.state) }
  }

  /// Returns another machine, or with nil the examined one.
  fileprivate func place(of node: String?) -> CommandPlace {
    others.first { $0.label == node }?.place ?? place
  }

  /// The unfinished changes of the machines whose corosync runs.
  ///
  /// A stopped machine does not count, because it takes the file of the members in any case.
  fileprivate var openChanges: [DiagnosedOpenChange] {
    states.compactMap { node, state in
      guard state.cluster != nil, let change = state.diagnostics.value?.openChange else {
        return nil
      }
      return DiagnosedOpenChange(
        node: node, id: escaped(change.id), isWorkedOn: change.isWorkedOn,
        diskFault: state.diskFault)
    }
  }
}

extension MachineState {
  /// False if the machine joins or leaves the cluster in its unfinished job.
  fileprivate var isMemberInJob: Bool {
    let outsiders = jobFolder.value?.record?.machines.filter { !$0.isMember } ?? []
    let machine = ThisMachine(hostName: hostName, addresses: ipAddresses)
    let ownEntryAsOutsider = machine.find(among: outsiders) {
      ThisMachine.Candidate(names: [$0.name], addresses: [])
    }
    return ownEntryAsOutsider == nil
  }
}
