import CorosyncConf
import CorosyncReport

/// A plan as blocks of lines.
///
/// Empty parts are left out. The changed lines come first, so that they can't push the summary off
/// the screen, and warnings come last, where they are read.
package struct PlanLayout {
  package struct Line {
    package let text: String

    /// True for a line of a unified diff.
    package var isOfDiff = false
  }

  private let plan: ShownPlan

  /// True to put tasks for afterwards into one line if they are many, or unlikely to apply.
  private let foldsTasks: Bool

  /// The most tasks for afterwards that are never folded.
  private static let shortListLength = 4

  package init(plan: ShownPlan, foldingTasks: Bool = false) {
    self.plan = plan
    foldsTasks = foldingTasks
  }

  /// What will happen; this is the result of a dry run.
  package var body: [[Line]] {
    let blocks = [plain(plan.causes)] + differences + [changes, effects, steps]
    return blocks.filter { !$0.isEmpty }
  }

  /// What the operator has to know or do.
  package var remarks: [[Line]] {
    let tasks = plan.prerequisites.flatMap { $0.lines(headed: "to do first") } + tasksAfterwards
    let messages = plan.notes.map { "note: \($0)" } + plan.warnings.flatMap(\.lines)
    return [plain(tasks), plain(messages)].filter { !$0.isEmpty }
  }

  private var tasksAfterwards: [String] {
    let heading = "to do after the change"
    guard foldsTasks else { return plan.afterwards.flatMap { $0.lines(headed: heading) } }
    let unlikely = plan.afterwards.compactMap(\.shortForm)
      .map { "\(heading): \($0) (see --dry-run)" }
    let likely = plan.afterwards.filter { $0.shortForm == nil }
    let count = likely.flatMap(\.items).count
    if count > Self.shortListLength {
      return ["\(heading): \(count) tasks, listed at the end and by --dry-run"] + unlikely
    }
    return likely.flatMap { $0.lines(headed: heading) } + unlikely
  }

  private func plain(_ lines: [String]) -> [Line] { lines.map { Line(text: $0) } }

  private func section(_ heading: String, _ lines: [String]) -> [Line] {
    lines.isEmpty ? [] : plain(["\(heading):"] + lines.map { "  \($0)" })
  }

  private var changes: [Line] { section(plan.heading ?? "change", plan.changes) }

  private var differences: [[Line]] {
    plan.differences.map { difference in
      plain(["\(difference.heading):"]) + difference.lines.map { Line(text: $0, isOfDiff: true) }
    }
  }

  private var effects: [Line] {
    var rows: [[String]] = []
    var previousSubject: String?
    for effect in plan.allEffects {
      // A subject is named only in the first of its rows.
      rows.append([effect.subject == previousSubject ? "" : effect.subject, effect.text])
      previousSubject = effect.subject
    }
    return section("effect", TextTable(rows: rows).unwrappedLines)
  }

  private var steps: [Line] {
    let heading =
      switch plan.steps.fate {
      case .made: "steps"
      case .verified: "steps, each verified on all nodes"
      case .rolledBack: "steps to roll back"
      case .cancelled: "steps to cancel"
      }
    return section(heading, plan.steps.list.map { "\($0.number). \(printable($0.title))" })
  }
}

extension ShownPlan {
  /// One effect for each daemon, corosync first, and then the other effects.
  var allEffects: [Effect] {
    let corosync = SystemService.corosync.name
    let names = (daemons.map(\.daemon) + pendingRestarts.keys.sorted()).uniqued()
    let ordered = names.filter { $0 == corosync } + names.filter { $0 != corosync }
    return ordered.map { Effect(DaemonEffect.displayName(of: $0), text(forDaemon: $0)) } + effects
  }

  private func text(forDaemon name: String) -> String {
    let actions = daemons.filter { $0.daemon == name }
    // A plain "reloads" means on all nodes. If the daemon starts or stops on some, it reloads only
    // on the others, and these are named.
    let startsOrStops = actions.contains { $0.action == .start || $0.action == .stop }
    let clauses = actions.map { effect in
      effect.action == .reload && !startsOrStops ? "reloads" : effect.clause
    }
    let text = clauses.joined(separator: "; ")
    if let pending = pendingRestarts[name] {
      return clauses.isEmpty ? pending : "\(text), but \(pending)"
    }
    return daemons.allSatisfy { $0.action == .reload } ? "\(text); nothing restarts" : text
  }
}

extension DaemonEffect {
  fileprivate var clause: String {
    let names = list(nodes.map { escaped($0) })
    return switch action {
    case .reload: "reloads on \(names)"
    case .start: "starts on \(names)"
    case .stop: "stops on \(names)"
    case .restart: "restarts on \(names)\(nodes.count > 1 ? ", one at a time" : "")"
    case .restartTogether: "restarts on \(names)\(nodes.count > 1 ? ", all at once" : "")"
    case .restartIfNeeded: "restarts on \(names), where that is needed"
    }
  }
}

extension ShownPlan.Tasks {
  /// Returns the tasks below a heading; nothing if there are none.
  package func lines(headed heading: String) -> [String] {
    items.isEmpty ? [] : ["\(heading)\(place):"] + items.map { "  \($0)" }
  }
}

extension ShownPlan.Warning {
  fileprivate var lines: [String] {
    ["\(position.map { "\($0): " } ?? "")warning: \(message)"] + details
  }
}
