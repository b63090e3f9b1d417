import CorosyncConf

/// The report of `doctor`.
extension Diagnosis {
  /// Returns the report on the ``named`` machine, or on the whole cluster.
  ///
  /// `since` is the time from which on the user wants to know the history, and `edits` has the
  /// advice for the ``edits``.
  func report(since: LocalDateTime? = nil, advising edits: [UnloadedEdit] = []) -> DoctorReport {
    if named == nil || named == here, let cause = renameOfStoppedNode {
      return report(only: cause, since: since)
    }
    let shown = named.map { [$0] } ?? labels
    let chooser = NextStepChooser(diagnosis: self, desk: here, advisedEdits: edits)
    let faults = faults(on: named.map { [$0] })
    let next = faults.allSatisfy(\.cause.isNote) ? NextStep() : chooser.choose()
    var findings = faults.map { fault in
      guard fault.cause.isNote else { return fault.solved(by: next) }
      var note = fault
      note.steps = fault.cause.steps.compactMap {
        chooser.accepted($0, for: fault)?.seen(from: here)
      }
      note.usualStep = note.steps.first { $0.purpose == nil }
      return note
    }
    if let note = noteAgainstRestart { findings.append(note) }
    findings += notesOnWeakLinks(of: shown)
    let history = history(since: since)
    if since == nil, let note = history.note { findings.append(Finding(node: nil, cause: note)) }
    var report = DoctorReport(
      findings.map { $0.seen(from: here) }, next: next, notAsked: missing.compactMap(\.failure),
      soundSubjects: soundSubjects(on: shown), machineCount: shown.count { results[$0] != nil },
      history: since == nil ? nil : history)
    report.summary = QuorumSummary(self)?.description
    // The faults of the network come first if other work has to wait for them.
    if !plan.cutOff.isEmpty || hasRecordedMove {
      let causes = report.causes
      report.causes =
        causes.filter { $0.cause.has(.ofNetwork) } + causes.filter { !$0.cause.has(.ofNetwork) }
    }
    let isReplacedByMove = (!moves.isEmpty || hasRecordedMove) && next.usualStep?.work != .repair
    if !report.causes.isEmpty, isPlanKnown, !isReplacedByMove, plan.hasWork || plan.question != nil
    {
      report.plan = plan
    }
    return report
  }

  /// Returns the report on a machine whose whole state has one explanation.
  func report(only cause: Cause, since: LocalDateTime?) -> DoctorReport {
    let steps = cause.steps.map { $0.seen(from: here) }
    let next = steps.isEmpty ? NextStep() : NextStep(action: .offering(steps), solved: [cause])
    return DoctorReport(
      [Finding(node: nil, cause: cause).solved(by: next)], next: next, notAsked: [],
      soundSubjects: [], machineCount: 1,
      history: since.map { history(since: $0) })
  }

  /// The cause if this machine is a renamed cluster of one, whose node would seem to be missing.
  private var renameOfStoppedNode: Cause? {
    guard let here, let machine = survey[here], !machine.state.isRunning else { return nil }
    return RenamedOnlyNode.cause(on: here, machine.state, names: machine.names)
  }

  private func history(since: LocalDateTime?) -> PastIncidentsReport {
    let now = machines.first?.diagnostics?.time ?? 0
    let start = since ?? LocalDateTime(seconds: now - Surveyor.usualLogAge)
    let logs = machines.keyed(by: \.label).compactMapValues(\.diagnostics?.eventLog)
    return PastIncidentsReport(
      since: start, incidents: incidents.filter { $0.end >= start.seconds },
      gaps: labels.compactMap { logs[$0].gap(on: $0, since: start) },
      hasLog: logs.values.contains(where: \.hasCorosync))
  }

  /// Returns the subjects that were looked at on all these machines, and have no problem.
  private func soundSubjects(on labels: [String]) -> [String] {
    if missing.contains(where: { labels.contains($0.label) && $0.failure != nil }) { return [] }
    let checked = machines.filter { labels.contains($0.label) }
    var subjects = MachineCheckResults.checks.map { $0.subject }.filter { subject in
      checked.allSatisfy { results[$0.label]?.sound.contains(subject) == true }
    }
    if !moves.isEmpty || hasRecordedMove
      || faults.contains(where: { $0.cause.kind == .nameServerDown })
    {
      subjects.removeAll(where: [AddressCheck.subject, HostNameCheck.subject].contains)
    }
    if faults.contains(where: { $0.cause.kind == .changeUnfinished }) {
      subjects.removeAll { $0 == UnfinishedChangeCheck.subject }
    }
    if QuorumSummary(self)?.hasOneQuorum != true {
      subjects.removeAll(where: [QuorumCheck.subject, PacemakerCheck.subject].contains)
    }
    let watches = checked.map(\.diagnostics?.watch)
    let paths = watches.flatMap { $0?.paths ?? [] }
    let isQuiet =
      network.findings.isEmpty && paths.allSatisfy(\.works)
      && !faults.contains { $0.cause.kind == .pingTimersOutdated }
    // Equal settings say nothing about the switches, which only an answered ping of that size does.
    let hasUnansweredPath = paths.contains { ($0.echo?.answered ?? 0) == 0 }
    if !isQuiet || hasUnansweredPath || paths.isEmpty {
      subjects.removeAll { $0 == MTUCheck.subject }
    }
    if isQuiet, !paths.isEmpty, !watches.contains(nil) { subjects.append("links") }
    return checked.isEmpty ? [] : subjects
  }
}
