import CorosyncConf
import CorosyncSafeEdit

extension DoctorReport {
  /// The words for those checks whose names in JSON say too little.
  private static let subjectWords = [
    "changes": "pending changes", "file": "corosync.conf", "key file": "authkey",
    "release": "version",
  ]

  /// The report as text, without its ``summary``.
  var lines: [String] {
    var lines: [String] = []
    if let history { lines += history.lines + [""] }
    if causes.isEmpty {
      let verdict = history == nil ? "no problems found" : "no current problems found"
      lines.append("\(verdict) on \(counted(machineCount, "node"))")
    }
    lines += causeLines + notes.lines
    if isPlanNext, let plan { lines += Self.outline(of: plan.shown) }
    if !soundSubjects.isEmpty {
      let subjects = soundSubjects.map { Self.subjectWords[$0] ?? $0 }
      lines.append("checks passed: \(subjects.joined(separator: ", "))")
    }
    return lines + next.lines
  }

  /// Returns a repair's plan without the changed lines and the steps, which `--fix` shows.
  private static func outline(of plan: ShownPlan) -> [String] {
    var outline = plan
    // Without a heading, the plan is a choice between files, which their differences explain.
    if plan.heading != nil { outline.differences = [] }
    outline.steps = ShownPlan.Steps()
    let layout = PlanLayout(plan: outline)
    return (layout.body + layout.remarks).joined().map(\.text)
  }

  /// The causes; the nodes whose only known problem is a refused ssh login share one text.
  private var causeLines: [String] {
    let refused = notAsked.filter { node in
      node.refusedLogin != nil && causes.contains { $0.isNotChecked && $0.node == node.label }
    }
    guard let login = RefusedLoginText(refused) else { return causes.lines }
    let labels = Set<String?>(refused.map(\.label))
    let others = causes.filter { !($0.isNotChecked && labels.contains($0.node)) }
    return others.lines + ["warning: \(login.problem)"] + login.hints
  }
}
