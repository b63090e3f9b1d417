import CorosyncConf

/// The report of `doctor`.
extension Diagnosis {
  /// Returns the report on the ``named`` machine, or on the whole cluster.
  ///
  /// `since` is the time from which on the user wants to know the history, and `edits` has the
  /// advice for the ``edits``. `recovery` is what `recover` would do on this machine.
  func report(
    since: LocalDateTime? = nil, advising edits: [UnloadedEdit] = [],
    recovery: RecoveryForecast? = nil
  ) -> DoctorReport {
    let includesThisMachine = named == nil || named == here
    if includesThisMachine, let cause = renameOfStoppedNode {
      return report(only: cause, since: since)
    }
    let shown = named.map { [$0] } ?? labels
    let chooser = NextStepChooser(
      diagnosis: self, desk: here, advisedEdits: edits, forecast: recovery)
    let faults = faults(on: named.map { [$0] })
    let next = faults.allSatisfy(\.cause.isNote) ? NextStep() : chooser.choose()
    var findings = faults.map { fault in
      fault.cause.isNote ? withAcceptedSteps(fault, chooser) : fault.solved(by: next)
    }
    if let note = noteAgainstRestart { findings.append(note) }
    findings += notesOnWeakLinks(of: shown)
    let history = history(since: since)
    // Unless the user has asked for the history, it is only summed up in a note.
    if since == nil, let note = history.note { findings.append(Finding(node: nil, cause: note)) }
    var report = DoctorReport(
      findings.map { $0.seen(from: here) }, next: next, notAsked: missing.compactMap(\.failure),
      soundSubjects: soundSubjects(on: shown), machineCount: shown.count { results[$0] != nil },
      history: since == nil ? nil : history)
    report.summary = QuorumSummary(self)?.description
    // The faults of the network come first if other work has to wait for them.
    let waitsForNetwork = !plan.cutOff.isEmpty || hasRecordedMove
    if waitsForNetwork {
      let causes = report.causes
      report.causes =
        causes.filter { $0.cause.has(.ofNetwork) } + causes.filter { !$0.cause.has(.ofNetwork) }
    }
    if !report.causes.isEmpty, showsPlan(before: next) { report.plan = plan }
    return report
  }

  /// Returns a note with those of its steps that the cluster would accept now.
  private func withAcceptedSteps(_ note: Finding, _ chooser: NextStepChooser) -> Finding {
    var finding = note
    finding.steps = note.cause.steps.compactMap { step in
      chooser.accepted(step, for: note)?.seen(from: here)
    }
    // A step with a purpose is one of several choices; the usual one has none.
    finding.usualStep = finding.steps.first { $0.purpose == nil }
    return finding
  }

  /// True if a link has to move, or if its move has begun.
  private var involvesMove: Bool { !moves.isEmpty || hasRecordedMove }

  /// True if a repair has something to do or to ask, and no move takes its place.
  private func showsPlan(before next: NextStep) -> Bool {
    let isReplacedByMove = involvesMove && next.usualStep?.work != .repair
    guard isPlanKnown, !isReplacedByMove else { return false }
    return plan.hasWork || plan.question != nil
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
    let hasFailedToAsk = missing.contains { labels.contains($0.label) && $0.failure != nil }
    let checked = machines.filter { labels.contains($0.label) }
    if hasFailedToAsk || checked.isEmpty { return [] }

    var subjects = MachineCheckResults.checks.map { $0.subject }.filter { subject in
      checked.allSatisfy { results[$0.label]?.sound.contains(subject) == true }
    }
    let contradicted = faults(on: named.map { [$0] }).filter { !$0.cause.isNote }
      .flatMap(\.cause.kind.contradictedChecks).map { $0.subject }
    subjects.removeAll(where: (contradicted + subjectsDisprovedByCluster).contains)

    let watches = checked.map(\.diagnostics?.watch)
    let paths = watches.flatMap { $0?.paths ?? [] }
    let areLinksSound =
      !paths.isEmpty && paths.allSatisfy(\.works) && network.findings.isEmpty
      && !hasFault(.pingTimersOutdated) && !hasFault(.corosyncNotAsked)
    // Equal MTU settings say nothing about the switches, so the MTU is sound only if pings have
    // passed on every path.
    let hasUnansweredPath = paths.contains { ($0.echo?.answered ?? 0) == 0 }
    if !areLinksSound || hasUnansweredPath { subjects.removeAll { $0 == MTUCheck.subject } }
    let wereAllWatched = !watches.contains(nil)
    if areLinksSound, wereAllWatched { subjects.append("links") }
    return subjects
  }

  /// The subjects with a problem in the cluster as a whole, even if each machine passes their check.
  private var subjectsDisprovedByCluster: [String] {
    var subjects: [String] = []
    if involvesMove || hasFault(.nameServerDown) {
      subjects += [AddressCheck.subject, HostNameCheck.subject]
    }
    if hasFault(.changeUnfinished) { subjects.append(UnfinishedChangeCheck.subject) }
    let hasOneQuorum = QuorumSummary(self)?.hasOneQuorum ?? false
    if !hasOneQuorum { subjects += [QuorumCheck.subject, PacemakerCheck.subject] }
    return subjects
  }

  private func hasFault(_ kind: Cause.Kind) -> Bool { faults.contains { $0.cause.kind == kind } }
}
