import CorosyncConf

extension JobOutcome {
  /// Describes a repair that a job's command has run.
  init(_ repair: RepairOutcome) {
    let result: Result =
      switch repair.result {
      case .healthy: .unchanged
      case .repaired: .done
      case .dryRun: .dryRun
      case .incomplete, .needsChoice: .uncertain
      }
    // An incomplete repair does not say which of its steps were made.
    let isDone: Bool? = if result == .uncertain { nil } else { result == .done }
    let steps = repair.plan.entries.flatMap { entry in
      entry.steps.map { title in Step(title: "\(escaped(entry.node)): \(title)", isDone: isDone) }
    }
    // The summary of an incomplete repair counts the lesser faults too.
    let lesser = repair.remaining.filter { finding in
      guard !finding.isFatal, !finding.cause.isNote else { return false }
      return finding.cause.has(.costsDeviceVote) || repair.result == .incomplete
    }
    self.init(
      result: result, summary: repair.summary, steps: steps, machines: repair.machines,
      reasons: repair.objections + lesser.map { Objection($0) },
      warnings: repair.savedEdits.map { edit in
        Objection(
          node: edit.node, message: "an edit that the cluster had not loaded is saved",
          advice: (edit.risks + ["to apply it, run on \(escaped(edit.node)): \(edit.command)"])
            .joined(separator: "; "))
      },
      file: LocalDaemonProcess.defaultFile, isPastReturn: true, place: nil, change: nil,
      refusal: nil, isRepair: true)
  }
}
