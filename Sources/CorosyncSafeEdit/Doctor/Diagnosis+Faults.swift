import CorosyncConf
import CorosyncStore
import SystemPackage

/// The list of all that is wrong.
extension Diagnosis {
  /// Returns the findings about the whole cluster and about each machine, even those that only
  /// follow from others.
  ///
  /// `others` are the findings of the checks that compare several machines.
  func findings(ofChecks others: [Finding]) -> [Finding] {
    let disputants = unmovedDisputants
    var findings = causesOfCluster.map { Finding(node: nil, cause: $0, sharers: disputants) }
    findings += others
    if hasInterruptedRepair {
      findings.append(
        Finding(node: nil, cause: .repairable(.repairPending, "a repair was interrupted")))
    }
    if isNetworkJudged { findings += network.findings + network.notes }
    for label in labels {
      findings += causes(on: label).map { Finding(node: label, cause: $0) }
    }
    findings += missedChanges
    if let change = plan.awaitedChange {
      let isListed = findings.contains { $0.id == change.id }
      // `here` is nil if the report is not made for one machine, and names them all.
      let isRelevant = filesDiffer || here == nil
      if !isListed, isRelevant { findings.append(change) }
    }
    if let edit = findingOfEdit(explaining: findings) { findings.append(edit) }
    return askingForConfirmation(in: findings)
  }

  /// What to observe before the machines that have not answered are started.
  ///
  /// The machines that have answered need no reminder, because their files are known.
  private var missedChanges: [Finding] {
    let unanswered = Set(missing.filter { $0.node.map(survey.isMember) == false }.map(\.label))
    let newest = machines.filter(\.runsOwnCluster).max { $0.runningVersion < $1.runningVersion }
    let reminders = newest?.diagnostics?.missedChanges ?? []
    return reminders.filter { !unanswered.isDisjoint(with: $0.labels) }.map { reminder in
      let cause = Cause(
        kind: .changeMissed, message: reminder.consequence, advice: reminder.instruction)
      return Finding(node: nil, cause: cause, concerned: Set(reminder.labels))
    }
  }

  /// The members that run different files, between which the user has to choose.
  ///
  /// A move does not explain such a dispute, which has to be settled first.
  private var unmovedDisputants: Set<String> {
    guard plan.question != nil, let divided = survey.dividedPartition else { return [] }
    return Set(divided.machines.map(\.label)).subtracting(moves.flatMap(\.labels))
  }

  /// Replaces the advice to wait or to recover if the change is waiting for the user.
  private func askingForConfirmation(in findings: [Finding]) -> [Finding] {
    guard var request = survey.awaitedDecision(here: here ?? named) else { return findings }
    guard findings.contains(where: { $0.cause.kind == .changeUnfinished }) else {
      // A single change leaves nothing unfinished, and scripts run `doctor` before they confirm it.
      if request.work?.holdReasons == nil, !request.isOfMissedRollback { request.isNote = true }
      return findings + [Finding(node: nil, cause: request, concerned: Set(labels))]
    }
    return findings.map { finding in
      var finding = finding
      switch finding.cause.cure {
      case .wait, .recover: finding.cause = request
      default: return finding
      }
      // The message names its nodes, and the others wait for it as well.
      if request.isOfMissedRollback {
        return Finding(node: nil, cause: request, concerned: Set(labels))
      }
      return finding
    }
  }

  /// Returns the ``faults`` that concern some machines, or all; one that several see is listed once.
  func faults(on labels: [String]? = nil) -> [Finding] {
    var listed: [Finding] = []
    var listedSharedKinds: Set<Cause.Kind> = []
    for finding in faults {
      // Faults of other machines are left out, but an unfinished move concerns every machine.
      if let labels, finding.machines.isDisjoint(with: labels), !finding.cause.isOfRecordedMove {
        continue
      }
      let isShared = finding.cause.has(.shared)
      if isShared {
        let isFirstOfKind = listedSharedKinds.insert(finding.cause.kind).inserted
        guard isFirstOfKind else { continue }
      }
      if finding.cause.kind == .pacemakerUnsettled {
        // What Pacemaker says about the cluster names its own nodes.
        listed.append(Finding(node: nil, cause: finding.cause))
      } else {
        listed.append(isShared ? withSharers(finding) : finding)
      }
    }
    return listed
  }

  /// Returns a finding with all machines that have a fault of its kind.
  private func withSharers(_ finding: Finding) -> Finding {
    let labels = Set(faults.filter { $0.cause.kind == finding.cause.kind }.compactMap(\.node))
    var finding = finding
    guard labels.count > 1 else { return finding }
    finding.sharers = labels
    // What all machines report alike is a fault of the cluster, and needs no names.
    let alike = faults.filter { $0.cause.message == finding.cause.message }.compactMap(\.node)
    finding.namedSubjects = alike.count < machines.count ? alike : []
    return finding
  }

  /// Returns the causes of one machine; for one that was not checked, the reason for that.
  private func causes(on label: String) -> [Cause] {
    guard var causes = results[label]?.causes else {
      let cause = plan.obstacles[label] ?? missing.first { $0.label == label }?.cause(in: network)
      return cause.map { [$0] } ?? []
    }
    if plan[label]?.daemon == .start, let recalled = survey[label]?.recalledFault {
      causes.insert(recalled, at: 0)
    }
    // That a machine has left the cluster is no fault of the cluster, but it is why it does not join.
    let isAskedAbout = label == (named ?? here)
    let isOutsideCluster = plan.exclusions[label] != nil
    if isOutsideCluster, isAskedAbout {
      for index in causes.indices { causes[index].isNote = false }
    }
    // If the machine has to move, the faults that a repair postpones get a command that copies its
    // files.
    guard moves.contains(where: { $0.labels.contains(label) }), let machine = survey[label],
      let copy = commandToCopyFiles(to: machine)
    else { return causes }
    return causes.map { cause in
      guard plan.postponed[label]?.contains(cause) == true else { return cause }
      return Cause(
        kind: cause.kind, message: cause.message, commands: [copy.line], place: copy.node)
    }
  }

  /// Returns the way to give a renumbered machine the files without which the move refuses it.
  ///
  /// No repair does that, because the key goes only to machines that have a node's address.
  private func commandToCopyFiles(to machine: SurveyedMachine) -> AdvisedStep? {
    guard let target = plan.target, let id = machine.node(in: target.file)?.id?.value,
      let source = survey[plan.keyHolder ?? target.source], source.label != machine.label
    else { return nil }
    let key = source.key(for: target.file)?.checksum
    let hasFile = machine.file.map { $0.isUsable && $0.describesCluster } ?? false
    if hasFile, machine.hasFiles(of: id, in: target.file, key: key) { return nil }
    let lacksKey = machine.key(for: target.file)?.checksum != key
    var paths: [String] = []
    // The source may only run the cluster's file, and have an invalid one on disk too.
    if !hasFile, source.file?.isUsable == true { paths.append(source.state.path) }
    if lacksKey, let keyPath = target.file.keyPath { paths.append(keyPath) }
    if paths.isEmpty { return nil }
    let copies: [ShellCommand] = paths.map { path in
      "scp -p \(path) \(machine.label + ":" + path)"
    }
    return AdvisedStep(.standalone, ShellCommand(inOrder: copies)).on(source.place)
  }

  private var causesOfCluster: [Cause] {
    if let question = plan.question {
      return [.repairable(question.subject == .key ? .keyDiffers : .fileDiffers, question.reason)]
    }
    if let (label, file) = plan.incomplete, let member = survey[label] {
      let quorateHere = survey.machines.first { $0.label == here && $0.isQuorate }
      return [
        Cause(
          kind: .runningFileLost, message: "\(file.problem); add that to the rebuilt file",
          cure: .completeRebuiltFile(on: (quorateHere ?? member).place))
      ]
    }
    guard plan.sharedFile != nil else { return [] }
    let path = Pmxcfs().sharedFile.string
    let message =
      if plan.keepsEditOfCopies {
        "\(UnloadedEdit.summary(ofLeftBehind: path)); a repair keeps the edit, and updates that file"
      } else {
        "\(path) is not the configuration that the cluster should run"
      }
    return [.repairable(.copyOutdated, message)]
  }

  /// True if a repair has left its record, which only the next one closes.
  private var hasInterruptedRepair: Bool {
    if hasRecordedMove || survey.machines.contains(where: \.state.hasRunner) { return false }
    return plan.staleRecords.contains { survey[$0]?.hasInterruptedRepair == true }
  }

  private var filesDiffer: Bool {
    let differBetweenMachines = Set(machines.map(\.state.file)).count > 1
    let differFromRunning = machines.contains { machine in
      machine.runsOwnCluster && machine.runningVersion != machine.file?.version
    }
    return differBetweenMachines || differFromRunning
  }

  /// True if the faults of the network are listed.
  ///
  /// In the middle of a move, links are down on purpose. Then the network is judged only if all
  /// nodes run the same file, and still have different members.
  private var isNetworkJudged: Bool {
    guard hasRecordedMove else { return true }
    let allRunTheFile = !filesDiffer && machines.allSatisfy(\.runsOwnCluster)
    let areApart = Set(machines.map(\.memberIDs)).count > 1
    return allRunTheFile && areApart
  }
}
