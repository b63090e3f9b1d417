package import CorosyncConf

/// The output of `quorum simulate` for people.
package enum QuorumSimulationText {
  /// Returns the lines about the failures that a cluster survives.
  package static func lines(_ survey: QuorumSurvey, warnings: [String], path: String) -> [String] {
    let options = QuorumOptionsText(survey.settings)
    let explanations = options.explanations.flatMap { $0.wrapped() }
    var text = ["file:    \(path)"] + options.head(survey.whole)
    if let live = survey.live { text += "now:     \(live.startingPoint)".wrapped() }
    text += lines(of: warnings)
    text += tables(survey)
    if !explanations.isEmpty { text += [""] + explanations }
    return text
  }

  /// Returns the effect of a change on quorum, with the results before and after side by side.
  package static func lines(
    _ effect: QuorumEffect, warnings: [String], from before: QuorumSurvey, to after: QuorumSurvey
  ) -> [String] {
    [effect.lines.before, effect.lines.after] + lines(of: warnings) + [""]
      + comparison(before, after)
  }

  private static func lines(of warnings: [String]) -> [String] {
    warnings.flatMap { "warning: \($0)".wrapped() }
  }

  private static func tables(_ survey: QuorumSurvey) -> [String] {
    guard survey.settings.isVoting, survey.settings.members.count > 1 else { return [] }
    let table = SurvivedFailuresTable(survey)
    return titled("simultaneous failures (votes left/needed):", table.failures)
      + titled("when the device is lost too:", table.deviceFailures)
      + titled("when the cluster splits in two:", table.splits)
      + [""] + table.sums.flatMap { $0.wrapped() }
  }

  private static func titled(_ title: String, _ rows: [SurvivedFailuresTable.Row]) -> [String] {
    if rows.isEmpty { return [] }
    return ["", title] + SurvivedFailuresTable.lines(SurvivedFailuresTable.merged(rows))
  }

  private static func comparison(_ before: QuorumSurvey, _ after: QuorumSurvey) -> [String] {
    let old = results(SurvivedFailuresTable(before))
    let new = results(SurvivedFailuresTable(after))
    let newKeys = new.map(\.key)
    let keys = newKeys + old.map(\.key).filter { !newKeys.contains($0) }
    let width = min(max(keys.map(\.count).max() ?? 0, 12), 36)
    func line(_ key: String, _ was: String, _ isNow: String) -> String {
      "  \(LineWrapping.padded(key, to: width))  \(LineWrapping.padded(was, to: 18))  \(isNow)"
    }
    func result(of key: String, in results: [(key: String, result: String)]) -> String {
      results.first { $0.key == key }?.result ?? "-"
    }
    let rows = keys.map { key in line(key, result(of: key, in: old), result(of: key, in: new)) }
    return [line("", "before", "after")] + rows
  }

  /// Returns one result for each number of failed nodes, and for each split.
  private static func results(_ table: SurvivedFailuresTable) -> [(key: String, result: String)] {
    var results: [(key: String, result: String)] = []
    for row in table.failures + table.deviceFailures + table.splits {
      guard let key = row.key else { continue }
      if let last = results.indices.last, results[last].key == key {
        if results[last].result != "\(row.result)" { results[last].result = "depends on which" }
      } else {
        results.append((key, "\(row.result)"))
      }
    }
    return results
  }
}
