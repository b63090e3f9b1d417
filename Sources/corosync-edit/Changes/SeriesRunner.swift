import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Shows how far a change in steps has got.
struct SeriesRunner {
  let target: TargetFile
  let editor: SafeEditor

  private var console: Console { target.console }

  /// Shows the result of a series as text; `network` is the one to which a link was moved.
  func show(_ outcome: SeriesOutcome, network: IPNetwork? = nil) {
    let text = SeriesText(
      outcome: outcome, path: target.path, forced: editor.options.forced, network: network)
    console.complain(text.failureLines)
    if console.format == .text {
      if case .dryRun = outcome.ending { showSteps(of: outcome.series, from: outcome.position) }
      console.output(text.result(withHealthyMembers: console.isVerbose))
    }
    if text.hasStoppedHalfway {
      console.complain(text.clusterLines(isQuorate: target.cluster?.isQuorateNow))
    }
    // Only the warnings of the last step still apply.
    var warnings = (outcome.warnings + (outcome.lastStep?.warnings ?? [])).uniqued()
    // These were shown before the question, which a dry run does not ask.
    if !editor.options.isDryRun, let shown = outcome.checkedEdit?.warningsOfChecks {
      warnings.removeAll(where: shown.contains)
    }
    console.note(warnings.map { "warning: \($0)" })
    console.note(text.adviceForOfflineNodes(asking: editor.reports(of:)))
    console.complain(text.advice)
  }

  /// Shows the remaining steps, with the lines that each one changes.
  private func showSteps(of plan: ChangeSeries.Plan, from position: Int) {
    let contents = numbered(plan.contents, from: position)
    for (index, title) in plan.titles.enumerated().dropFirst(position) {
      console.output("step \(index + 1) of \(plan.titles.count): \(title)")
      let lines = LineDifference(from: contents[index], to: contents[index + 1]).lines
      console.output(lines.map { "  \($0)" })
    }
    console.output(
      "each step is verified on all nodes, with all links connected, before the next one starts")
  }

  /// Returns the contents, in which each one after `position` has the next higher `config_version`.
  private func numbered(_ contents: [[UInt8]], from position: Int) -> [[UInt8]] {
    let documents = contents.map { Document($0, release: target.release) }
    guard let version = Configuration(documents[position]).totem.configVersion?.value,
      version <= UInt64.max - UInt64(contents.count)
    else { return contents }
    return documents.enumerated().map { index, document in
      guard index > position else { return document.bytes }
      let raise = SetConfigVersion(version + UInt64(index - position))
      return (try? raise.apply(to: document).bytes) ?? document.bytes
    }
  }
}
