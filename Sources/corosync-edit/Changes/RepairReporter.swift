import CorosyncConf
import CorosyncSafeEdit

extension JobReporter {
  /// Plans a repair, shows the plan and asks, carries it out, and prints the result.
  func repair(from node: String?) throws {
    let console = printer.console
    let repair = try refusing(runner.prepareRepair(from: node))
    let plan = repair.shown
    if repair.plan.hasWork {
      try confirm(plan, asking: "Repair the cluster?")
    } else if console.format == .text {
      // This is the choice that the user has to make, if there is one.
      console.output(colored: PlanLayout(plan: plan).body.colored)
    }
    let outcome = try refusing(repair.run())
    try printer.screen.printIfJSON(outcome)
    console.complain(outcome.reasons.lines)
    if console.format == .text { console.output(outcome.lines) }
    try outcome.exitStatus.throwUnlessDone()
  }
}

extension RepairOutcome {
  fileprivate var exitStatus: ExitStatus {
    switch result {
    case .healthy, .repaired, .dryRun: .done
    case .needsChoice: .refused
    case .incomplete: plan.hasWork ? .uncertain : .refused
    }
  }

  fileprivate var lines: [String] {
    // The plan has named the faults.
    if result == .dryRun { return [summary] }
    var lines = losses.map { "error: \($0)" } + remaining.lines
    for (node, paths) in backups.sorted(by: { $0.key < $1.key }) {
      lines += paths.map { "backup on \(escaped(node)): \(escaped($0))" }
    }
    let condition = result == .repaired ? "" : "once the faults are fixed, "
    for edit in savedEdits {
      lines.append("note: an edit that the cluster had not loaded is saved. If you still want it,")
      lines.append("  \(condition)run on \(escaped(edit.node)): \(edit.command)")
      lines += edit.risks.map { "    \($0)" }
    }
    return lines + next.lines + [summary]
  }
}
