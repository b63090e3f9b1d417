import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Shows how far a change in steps has got.
struct SeriesOutcomePrinter {
  let target: TargetFile
  let editor: SafeEditor

  /// False if the command makes a pending restart itself.
  var advisesRestart = true

  private var console: Console { target.console }

  /// Shows the result of a series as text; `network` is the one to which a link was moved.
  func show(_ outcome: SeriesOutcome, network: IPNetwork? = nil) {
    let forecast = outcome.leavesStepsToRecover ? editor.forecastRecovery() : nil
    let text = SeriesText(
      outcome: outcome, path: target.path, forced: editor.options.forced, forecast: forecast,
      network: network)
    console.complain(text.failureLines)
    if console.format == .text {
      console.output(text.result(withHealthyMembers: console.isVerbose))
    }
    if text.hasStoppedHalfway {
      console.complain(text.clusterLines(isQuorate: target.cluster?.isQuorateNow))
    }
    // Only the warnings of the last step still apply. Those of a dry run were all in its plan.
    if !editor.options.isDryRun {
      target.screen.warn((outcome.warnings + (outcome.lastStep?.warnings ?? [])).uniqued())
    }
    if advisesRestart { console.note(text.pendingRestart.advice) }
    console.note(leftToDo: FileOutcome.series(outcome).tasksAfterFailure)
    console.complain(text.advice + editor.adviceOnHold(after: outcome.lastStep))
  }
}
