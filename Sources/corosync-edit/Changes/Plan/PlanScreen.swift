import CorosyncConf
import CorosyncSafeEdit
import Synchronization

/// Shows the plans of one command, asks its question, and follows its steps.
///
/// A dry run, a question and `--yes` all print through here, and the JSON gets what was printed.
final class PlanScreen: Sendable {
  let console: Console
  let progress: StepProgress

  /// All that was shown so far; nil before the first plan.
  private let shown = Mutex<ShownPlan?>(nil)

  /// True if the plan is the result of the command, which `--quiet` does not hide.
  private let isDryRun: Bool

  init(_ console: Console, isDryRun: Bool = false) {
    self.console = console
    self.isDryRun = isDryRun
    progress = StepProgress(console)
  }

  /// Shows a plan about which nobody is asked.
  func show(_ plan: ShownPlan) {
    remember(plan)
    let layout = PlanLayout(plan: plan)
    let isText = console.format == .text
    let showsBody = isDryRun || !console.isQuiet
    if isText, showsBody { console.output(colored: spaced(layout.body)) }
    if console.isQuiet { return }
    // The remarks go to the error output, so they are shown beside JSON too.
    console.complain(colored: isText ? spaced(layout.remarks) : layout.remarks.colored)
  }

  /// Shows a plan, and returns true if the user agrees to it; without a `question` nobody is asked.
  func confirm(_ plan: ShownPlan, asking question: String?, or editAgain: EditAgainOffer? = nil)
    -> Bool
  {
    guard let question else {
      show(plan)
      return true
    }
    remember(plan)
    // The summary has to be on the screen at the question.
    let layout = PlanLayout(plan: plan, foldingTasks: console.isInteractive)
    console.complain(colored: spaced(layout.body + layout.remarks))
    guard console.isInteractive else { return false }
    return editAgain?.agrees(to: question, on: console) ?? console.agrees(to: question)
  }

  /// Joins blocks, with an empty line after each.
  private func spaced(_ blocks: [[PlanLayout.Line]]) -> [ColoredLine] {
    blocks.flatMap { [$0].colored + [ColoredLine("")] }
  }

  private func remember(_ plan: ShownPlan) {
    shown.withLock { earlier in earlier = earlier?.adding(plan) ?? plan }
    progress.expect(plan.steps)
  }

  /// Forgets the plans so far, because the change is planned anew.
  func startOver() { shown.withLock { $0 = nil } }

  /// True if the user was told of all these effects on daemons.
  func hasAnnounced(_ daemons: [DaemonEffect]) -> Bool {
    guard let plan = shown.withLock({ $0 }) else { return false }
    return daemons.allSatisfy(plan.daemons.contains)
  }

  private var shownWarnings: [String] { shown.withLock { $0?.warnings.map(\.message) ?? [] } }

  /// Prints those warnings of a result that no plan has shown.
  func warn(_ warnings: [String]) { warn(warnings.map { Objection(message: $0) }) }

  func warn(_ warnings: [Objection]) {
    let known = Set(shownWarnings)
    for warning in warnings where !known.contains(warning.description) {
      console.note("warning: \(warning)")
      if !warning.advice.isEmpty { console.note("  \(warning.advice)") }
    }
  }

  /// Prints a result with the plan that was shown, if the format is JSON.
  ///
  /// `warnings` are those that the result has in its own field of that name.
  func printIfJSON(_ result: some Encodable, warnings: [String] = []) throws {
    guard let plan = shown.withLock({ $0 }) else { return try console.printIfJSON(result) }
    let additions: JSONObject = [
      "preview": ChangePreview(plan), "warnings": (shownWarnings + warnings).uniqued(),
    ]
    try console.printIfJSON(CombinedJSONObject(parts: [result, additions]))
  }
}

/// One JSON object with the fields of several; of equal fields the last one counts.
struct CombinedJSONObject: Encodable {
  let parts: [any Encodable]

  func encode(to encoder: any Encoder) throws { for part in parts { try part.encode(to: encoder) } }
}
