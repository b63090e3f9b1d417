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
    let keys = new.map(\.key) + old.map(\.key).filter { key in !new.contains { $0.key == key } }
    let width = min(max(keys.map(\.count).max() ?? 0, 12), 36)
    func line(_ key: String, _ was: String, _ isNow: String) -> String {
      "  \(LineWrapping.padded(key, to: width))  \(LineWrapping.padded(was, to: 18))  \(isNow)"
    }
    return [line("", "before", "after")]
      + keys.map { key in
        line(
          key, old.first { $0.key == key }?.result ?? "-",
          new.first { $0.key == key }?.result ?? "-")
      }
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

/// The names of nodes, and of groups of nodes with the same role.
package struct NodeAndRoleLabels {
  private let labels: [NodeID: String]
  private let roles: [QuorumRole]

  /// `roles` are those of the running nodes; nil if all nodes run.
  package init(_ settings: QuorumSettings, roles: [QuorumRole]? = nil) {
    labels = Dictionary(keepingFirst: settings.members.map { ($0.id, escaped($0.label)) })
    self.roles = roles ?? settings.roles
  }

  package func name(_ id: NodeID) -> String { labels[id] ?? "nodeid \(id)" }

  package func list(_ ids: some Sequence<NodeID>) -> String {
    ids.map { name($0) }.joined(separator: ", ")
  }

  /// Describes a group of nodes, given by their number for each role: `uno and 2 of the others`.
  func kind(_ counts: [Int]) -> String {
    let parts = zip(roles, counts).filter { $1 > 0 }.map { part($0, $1) }
    return CorosyncConf.list(parts)
  }

  func any(_ count: Int) -> String { "any \(counted(count, "node"))" }

  private func part(_ role: QuorumRole, _ count: Int) -> String {
    if count == role.nodes.count && count <= 2 { return list(role.nodes.map(\.id)) }
    if roles.count == 1 { return any(count) }
    let plain = roles.filter { !$0.breaksTies }
    if plain.count == 1 { return "\(count) of the others" }
    return "\(count) of those with \(counted(role.votes, "vote"))"
  }
}
