import CorosyncConf
import CorosyncStore
import SystemPackage

extension SafeEditor {
  /// Checks that the cluster runs the file, and that all members have the same file.
  ///
  /// No job may be unfinished, no change may have stopped partway or lack its guard, and no rollback
  /// may be held. On Proxmox VE, the pmxcfs of each member must be in the cluster, too.
  ///
  /// The other nodes are asked only if ``EditOptions/reach`` is set; a member that does not answer
  /// is a problem then. Throws ``NoClusterError`` if no running corosync uses the file, and
  /// ``SafeEditError`` if the file or the daemon can't be read.
  public func verify() throws -> VerifyReport {
    var report = try verifyCorosync()
    report.problems += pmxcfsProblems(in: report.running, others: report.others)
    let links = linksBetweenOthers(in: report)
    report.problems += links.problems
    report.linksNotChecked = links.unchecked
    if options.reach != nil { report.problems += problemsOfUncheckedMembers(in: report) }
    report.unfinishedWork = try reader.unfinishedWork()
    report.problems.insert(contentsOf: try unattendedChanges(in: report.running), at: 0)
    // A series that is a step of a job is covered by that job.
    if report.unfinishedWork?.kind == .job { return report }
    if let work = report.unfinishedWork, work.holdReasons != nil || work.state == .rollingBack {
      report.problems.insert(
        VerifyReport.Problem(kind: .unfinishedJob, description: "\(work)"), at: 0)
      return report
    }
    let series = try stoppedSeries(
      others: report.others, areAllAsked: report.notAsked.isEmpty, at: clock.now())
    if let series { report.problems.insert(series, at: 0) }
    return report
  }

  /// Returns a problem for each node with an open change on which no program is working.
  private func unattendedChanges(in running: ClusterComparison) throws(SafeEditError)
    -> [VerifyReport.Problem]
  {
    if let own = try unattendedChange() {
      return [VerifyReport.Problem(kind: .unfinishedJob, description: own.message(on: nil))]
    }
    let members = running.configuration.nodes(in: running.state.joinedIDs).map(\.label)
    return unattendedChanges(on: members).map { node, change in
      VerifyReport.Problem(
        kind: .unfinishedJob, node: node,
        description: "\(escaped(node)): \(change.message(on: node))")
    }
  }

  /// Checks the file and corosync on all members, but nothing that runs on top of them.
  ///
  /// Without `explainsAbsences`, no time is spent on the machines of offline nodes.
  func verifyCorosync(explainsAbsences: Bool = true) throws -> VerifyReport {
    typealias Problem = VerifyReport.Problem
    guard let running = try compareWithCluster() else {
      throw NoClusterError(joinCheck: try joinCheck())
    }
    let copies = copyFaults(in: running)
    let (others, missing) = try otherNodes()
    let file = try rethrowing(store.read()).bytes
    let ownMessages = running.messages

    // A missing address is looked for only as the cause of other problems on this node.
    var problems: [Problem] = []
    if !ownMessages.isEmpty {
      problems += addressProblems(in: running.configuration, running.state)
    }
    if let job = try unfinishedJob() {
      problems.append(Problem(kind: .unfinishedJob, description: job.description))
    }
    problems += absences(in: running, askingMachines: explainsAbsences)
    problems += running.messagesAboutMembers.map { Problem(kind: .runningState, description: $0) }
    problems += copies.messages.map { Problem(kind: .otherFile, description: $0) }
    for other in others {
      problems += problemsOfOtherNode(other, comparedTo: file, besides: ownMessages)
    }
    return VerifyReport(
      problems: problems, notAsked: copies.missing + missing, path: store.file.path.string,
      file: file, running: running, others: others,
      linkCounters: cluster?.linkCounters(of: running.configuration) ?? [])
  }

  /// Returns a problem for each member whose files or links are unknown, although it was asked.
  private func problemsOfUncheckedMembers(in report: VerifyReport) -> [VerifyReport.Problem] {
    let ofFiles = report.notAsked.map { node in
      VerifyReport.Problem(kind: .notChecked, node: node.label, description: node.notChecked)
    }
    let withProblem = Set((report.problems + ofFiles).compactMap(\.node))
    let ofLinks = report.linksNotChecked.filter { !withProblem.contains($0) }.map { label in
      VerifyReport.Problem(
        kind: .notChecked, node: label,
        description: "\(escaped(label)) could not be checked: it did not report its links")
    }
    return ofFiles + ofLinks
  }

  /// Returns the problems of another node, without the `known` ones that this node sees too.
  private func problemsOfOtherNode(
    _ other: OtherNode, comparedTo file: [UInt8], besides known: [String]
  ) -> [VerifyReport.Problem] {
    var problems: [VerifyReport.Problem] = []
    func add(_ kind: VerifyReport.Problem.Kind, _ text: String) {
      let description = escaped(other.label) + text
      problems.append(VerifyReport.Problem(kind: kind, node: other.label, description: description))
    }
    if other.file != file { add(.otherFile, " has a different corosync.conf from this node") }
    let messages = other.comparison?.messages ?? ["it does not respond"]
    for text in messages where !known.contains(text) { add(.runningState, ": \(text)") }
    return problems
  }

  /// Returns the problems of this machine's interfaces with the addresses of its node.
  private func addressProblems(in file: Configuration, _ state: ClusterState)
    -> [VerifyReport.Problem]
  {
    let machine = localMachine.report()
    let own = file.locations(in: state, nil).filter { $0.node == state.localNode }
    return own.compactMap { location in
      guard let address = location.addresses.first,
        let fault = AddressCheck.fault(of: address, on: location.link, machine)
      else { return nil }
      return VerifyReport.Problem(kind: .address, description: fault.message)
    }
  }

  /// Returns a problem for each node that is offline, with the reasons if its machine can be asked.
  private func absences(in running: ClusterComparison, askingMachines: Bool) -> [VerifyReport
    .Problem]
  {
    let nodes = running.configuration.nodes(awayFrom: running.state)
    let reach = askingMachines && !nodes.isEmpty ? options.reach : nil
    // The nodes are reported as offline even if no reason can be found.
    let diagnosis = reach.flatMap {
      try? Diagnosis.atAGlance(by: $0, state: store.journal.directory.path)
    }
    return nodes.map(\.label).map { label in
      let check = diagnosis.flatMap { JoinFailureReasons(of: label, in: $0) }
      let failure = diagnosis?.survey.unreachable.first { $0.label == label }
      let description =
        if let check {
          "\(notMembers([label])): \(check.problems.joined(separator: "; "))"
        } else if let failure {
          "\(failure.isReached ? notMembers([label]) : "\(label) is offline"), and \(failure.problem)"
        } else {
          "\(label) is offline"
        }
      return VerifyReport.Problem(
        kind: .nodeAway, node: label, description: description, joinCheck: check)
    }
  }
}
