import CorosyncConf
import CorosyncSafeEdit

extension JobReporter {
  /// Plans a repair, shows the plan and asks, carries it out, and prints the result.
  func repair(from node: String?) throws {
    let console = printer.console
    let repair = try refusing(runner.prepareRepair(from: node))
    let faults = repair.plan.hasWork ? repair.faults : []
    let lines = faults + repair.plan.lines(showsDifferences: true)
    if asks, repair.plan.hasWork {
      console.complain(lines)
      guard console.isInteractive, console.agrees(to: "Repair the cluster?") else {
        try printer.decline()
      }
    } else if console.format == .text {
      repair.plan.hasWork ? console.note(lines) : console.output(lines)
    }
    let outcome = try refusing(repair.run())
    try console.printIfJSON(outcome)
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
    var lines = losses.map { "error: \($0)" } + remaining.lines
    for (node, paths) in backups.sorted(by: { $0.key < $1.key }) {
      lines += paths.map { "backup on \(escaped(node)): \(escaped($0))" }
    }
    let condition = result == .repaired ? "" : "once the faults are fixed, "
    for edit in savedEdits {
      lines.append("note: an edit that the cluster had not loaded is saved. If you still want it,")
      lines.append("  \(condition)run on \(escaped(edit.node)): \(edit.command)")
    }
    return lines + next.lines + [summary]
  }
}
