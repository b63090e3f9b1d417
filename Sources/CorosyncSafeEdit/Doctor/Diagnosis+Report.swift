import CorosyncConf

/// The report of `doctor`.
extension Diagnosis {
  /// Returns the report on one machine, or on the whole cluster.
  ///
  /// `since` is the time from which on the user wants to know the history.
  func report(on named: String? = nil, since: LocalDateTime? = nil) -> DoctorReport {
    if named == nil || named == here, let cause = renameOfStoppedNode {
      return report(only: cause, since: since)
    }
    let shown = named.map { [$0] } ?? labelsToShow
    var findings = named == nil ? findings(onClusterWith: shown) : findings(on: shown)
    // That a machine has left the cluster is no fault of the cluster, but it is why it does not join.
    if shown.count == 1, let label = shown.first, var cause = plan.exclusions[label] {
      cause.isNote = false
      findings = [Finding(node: label == here ? nil : label, cause: cause)]
    }
    if let change = plan.awaitedChange, filesDiffer,
      !findings.contains(where: { $0.id == change.id })
    {
      findings.append(change)
    }
    let isExplainedByEdit = explainEdits(in: &findings)
    findings = advised(findings)
    findings += network.notes.filter { !$0.concerned.isDisjoint(with: shown) }
    let history = history(since: since)
    if since == nil, let note = history.note { findings.append(Finding(node: nil, cause: note)) }
    var report = DoctorReport(
      findings, notAsked: missing.compactMap(\.failure),
      soundSubjects: soundSubjects(on: named.map { [$0] } ?? labels),
      machineCount: shown.count { results[$0] != nil }, history: since == nil ? nil : history)
    if !plan.cutOff.isEmpty {
      let causes = report.causes
      report.causes =
        causes.filter(\.cause.kind.isOfNetwork) + causes.filter { !$0.cause.kind.isOfNetwork }
    }
    // Without asking the other nodes, nobody knows what a repair would do.
    let isPlanKnown = renumbering == nil && missing.allSatisfy { $0.failure != nil }
    if !report.causes.isEmpty, isPlanKnown, plan.hasWork || plan.question != nil {
      report.plan = plan
      if plan.question != nil {
        report.causes = report.causes.map(\.withoutRepair)
      }
      if isExplainedByEdit, plan.hasWork { report.repairToDiscardEdit = checkedRepair }
    }
    let hasOtherFaults = report.causes.contains { !$0.cause.isRepairable }
    if isPlanKnown, plan.isBlocked, hasOtherFaults {
      report.causes = report.causes.map(\.deferringRepair)
    }
    return report
  }

  /// Returns the report on a machine whose whole state has one explanation.
  func report(only cause: Cause, since: LocalDateTime?) -> DoctorReport {
    DoctorReport(
      [Finding(node: nil, cause: cause)], notAsked: [], soundSubjects: [], machineCount: 1,
      history: since.map { history(since: $0) })
  }

  /// The cause if this machine is a renamed cluster of one, whose node would seem to be missing.
  private var renameOfStoppedNode: Cause? {
    guard let here, let machine = survey[here], !machine.state.isRunning else { return nil }
    return RenamedOnlyNode.cause(machine.state, names: machine.names)
  }

  /// All machines, unless this one can't take part, and has to be repaired first.
  private var labelsToShow: [String] {
    guard let here, !plan.cutOff.contains(here) || results[here]?.hasOutsideCause == true,
      causes(on: here).contains(where: \.kind.isBlocking)
    else { return labels }
    return [here]
  }

  private var filesDiffer: Bool {
    Set(machines.map(\.state.file)).count > 1
      || machines.contains { $0.runsOwnCluster && $0.runningVersion != $0.file?.version }
  }

  private func history(since: LocalDateTime?) -> PastIncidentsReport {
    let now = machines.first?.diagnostics?.time ?? 0
    let start = since ?? LocalDateTime(seconds: now - Surveyor.usualLogAge)
    let logs = machines.keyed(by: \.label).compactMapValues(\.diagnostics?.eventLog)
    return PastIncidentsReport(
      since: start, incidents: incidents.filter { $0.end >= start.seconds },
      gaps: labels.compactMap { logs[$0].gap(on: $0) },
      hasLog: logs.values.contains(where: \.hasCorosync))
  }

  /// Returns the subjects that were looked at on all these machines, and have no problem.
  private func soundSubjects(on labels: [String]) -> [String] {
    if missing.contains(where: { labels.contains($0.label) && $0.failure != nil }) { return [] }
    let checked = machines.filter { labels.contains($0.label) }
    var subjects = MachineCheckResults.checks.map { $0.subject }.filter { subject in
      checked.allSatisfy { results[$0.label]?.sound.contains(subject) == true }
    }
    if renumbering != nil {
      subjects.removeAll(where: [AddressCheck.subject, HostNameCheck.subject].contains)
    }
    if renumbering?.cause.isOfRecordedMove == true {
      subjects.removeAll { $0 == UnfinishedChangeCheck.subject }
    }
    let watches = checked.map(\.diagnostics?.watch)
    let paths = watches.flatMap { $0?.paths ?? [] }
    let isQuiet = network.findings.isEmpty && paths.allSatisfy(\.works)
    // Equal settings say nothing about the switches, which only an answered ping of that size does.
    let hasUnansweredPath = paths.contains { ($0.echo?.answered ?? 0) == 0 }
    if !isQuiet || hasUnansweredPath || paths.isEmpty {
      subjects.removeAll { $0 == MTUCheck.subject }
    }
    if isQuiet, !paths.isEmpty, !watches.contains(nil) { subjects.append("links") }
    return checked.isEmpty ? [] : subjects
  }
}
