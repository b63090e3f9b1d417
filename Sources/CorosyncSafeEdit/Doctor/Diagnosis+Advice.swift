import CorosyncConf

/// The corrections that make each advised command one that would be accepted.
extension Diagnosis {
  /// The command that carries out the plan.
  var checkedRepair: RepairCommand {
    let repair = RepairCommand(source: sourceToName)
    return plan.objections.isEmpty && repair.source == nil
      ? repair : repair.checked(against: survey)
  }

  /// Returns findings whose commands can be typed as they stand.
  func advised(_ findings: [Finding]) -> [Finding] {
    let repair = checkedRepair
    return findings.map { completing($0, with: repair) }
  }

  /// Adds the `--force` options that the repair in a finding needs, and their risks.
  private func completing(_ finding: Finding, with repair: RepairCommand) -> Finding {
    var cause = finding.cause
    if cause.isRepairable {
      cause.commands = cause.commands.map { $0.appending(repair.neededOptions) }
      cause.risks = repair.risks
    } else if let advised = cause.advisedRepair {
      let checked = advised.checked(against: survey)
      cause.advice = cause.advice?.replacing(advised.line.description, with: "\(checked.line)")
      cause.risks = checked.risks
    }
    if let advice = cause.deferredAdvice, !acceptsChange(without: finding.node ?? here) {
      cause.advice = advice
    }
    return Finding(node: finding.node, cause: cause, concerned: finding.concerned)
  }

  /// The faults of the network that keep nodes apart, although all run the file of an unfinished move.
  var obstaclesOfMove: [Finding] {
    let runSameFile = machines.allSatisfy { machine in
      machine.state.file == machines.first?.state.file
        && machine.runningVersion == machine.file?.version
    }
    let areApart = Set(machines.map(\.memberIDs)).count > 1
    return runSameFile && areApart ? network.findings.filter(\.cause.kind.isOfNetwork) : []
  }

  /// True if all nodes but one are members that have no fault of files, daemons or links.
  private func acceptsChange(without label: String?) -> Bool {
    guard let label, isWhole(without: [label]) else { return false }
    return !faults(on: labels.filter { $0 != label }).contains { $0.isBlocking && !$0.cause.isNote }
  }
}

extension DoctorReport.Finding {
  /// This finding without the advice to repair, for a plan that has a command for each choice.
  var withoutRepair: Self {
    guard cause.isRepairable else { return self }
    var finding = self
    finding.cause.commands = []
    finding.cause.advice = nil
    return finding
  }

  /// This finding with the advice to repair only after the faults that no repair corrects.
  var deferringRepair: Self { cause.isRepairable ? deferred : self }

  /// This finding with the advice to run its commands only after the other faults are fixed.
  var deferred: Self {
    guard !commands.isEmpty, let remedy else { return self }
    var finding = self
    finding.cause.commands = []
    finding.cause.advice = "when the other faults are fixed, \(remedy)"
    return finding
  }
}
