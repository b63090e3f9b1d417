import CorosyncConf

/// The section about the failures that a cluster survives, by the rules of votequorum.
struct FailuresPageSection {
  private let configuration: Configuration
  let settings: QuorumSettings

  /// True if corosync refuses the file or does not start with it, so that no failure is survived.
  let isRefused: Bool

  init(_ configuration: Configuration) {
    self.configuration = configuration
    settings = QuorumSettings(configuration)
    isRefused = RuleSet.daemonOnly.check(configuration).contains { $0.severity == .error }
  }

  var html: HTML { section("survives", "Fault tolerance", content) }

  private var content: HTML {
    if isRefused {
      return "<p>Corosync refuses this file; see <a href=\"#findings\">Findings</a>.</p>"
    }
    if !settings.isVoting {
      return "<p>No quorum provider is set, so every partition is considered quorate.</p>"
    }
    if configuration.nodes.isEmpty { return "<p>The file lists no nodes.</p>" }
    if configuration.nodes.count > Node.highestCount {
      return "<p>Corosync does not support this many nodes.</p>"
    }
    let table = SurvivedFailuresTable(QuorumSurvey(settings))
    let groups: [(title: String, rows: [SurvivedFailuresTable.Row])] = [
      ("simultaneous node failures", table.failures),
      ("the quorum device is lost", table.deviceFailures),
      ("a link fails", configuration.links.map(row(losing:))),
      ("the cluster splits in two", table.splits),
    ]
    let bodies = groups.filter { !$0.rows.isEmpty }.map { title, rows in
      group(title, SurvivedFailuresTable.merged(rows))
    }
    return """
      <table>
      <thead><tr><th scope="col">What happens</th><th scope="col">Votes left/needed</th>\
      <th scope="col">Still quorate?</th></tr></thead>
      \(bodies)
      </table>
      <ul>
      \((table.sums + QuorumOptionsText(settings).explanations).map { "<li>\($0)</li>" })
      </ul>
      """
  }

  private func group(_ title: String, _ rows: [SurvivedFailuresTable.Row]) -> HTML {
    """
    <tbody>
    <tr><th colspan="3" scope="rowgroup">\(title)</th></tr>
    \(rows.map { self.row($0) })
    </tbody>
    """
  }

  private func row(_ row: SurvivedFailuresTable.Row) -> HTML {
    let look = row.result.isQuorate ? "good" : "bad"
    return """
      <tr><th scope="row">\(row.what)</th><td>\(row.votes)</td>\
      <td class="\(look)">\(row.result.description)</td></tr>
      """
  }

  /// Returns the effect on the cluster when a whole link fails.
  ///
  /// Nodes that have no other link in common don't see each other any more.
  private func row(losing link: LinkNumber) -> SurvivedFailuresTable.Row {
    let groups = groups(without: link)
    let verdicts = settings.verdicts(of: groups)
    let acting = verdicts.filter { !$0.quorate.isEmpty }
    let votes = groups.count == 1 ? verdicts.first.map { "\($0.votes)/\($0.quorum)" } : nil
    let result: SurvivedFailuresTable.Outcome =
      switch acting.count {
      case 0: .notQuorate
      case 1 where groups.count == 1: .quorate
      case 1: .part(NodeAndRoleLabels(settings).list(acting[0].quorate))
      default: .other("\(counted(acting.count, "partition")) quorate: split brain")
      }
    return SurvivedFailuresTable.Row(
      what: "link \(link)", votes: votes ?? "", result: result, key: "link \(link)")
  }

  /// Returns the groups of nodes that still see each other.
  private func groups(without link: LinkNumber) -> [Set<NodeID>] {
    var groups = configuration.nodes.compactMap { $0.id.map { [$0.value] as Set } }
    for other in configuration.links where other != link {
      let members = Set(
        configuration.nodes.filter { $0.addresses[other] != nil }.compactMap(\.id?.value))
      let joined = groups.filter { !$0.isDisjoint(with: members) }
      groups.removeAll { !$0.isDisjoint(with: members) }
      if !joined.isEmpty { groups.append(joined.reduce([]) { $0.union($1) }) }
    }
    return groups
  }
}
