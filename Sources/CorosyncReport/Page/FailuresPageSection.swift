import CorosyncConf

/// The section about the failures that a cluster survives, by the rules of votequorum.
struct FailuresPageSection {
  private let configuration: Configuration
  let settings: QuorumSettings

  /// The running cluster from which the failures start; nil if only the file is known.
  private let live: LiveQuorum?

  /// True if corosync refuses the file or does not start with it, so that no failure is survived.
  let isRefused: Bool

  init(_ configuration: Configuration, live: LiveQuorum?) {
    self.configuration = configuration
    self.live = live
    settings = live?.settings ?? QuorumSettings(configuration)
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
    let table = SurvivedFailuresTable(live.map { QuorumSurvey($0) } ?? QuorumSurvey(settings))
    let links = LinkFailureRows(configuration: configuration, settings: settings, live: live)
    let groups: [(title: String, rows: [SurvivedFailuresTable.Row])] = [
      ("simultaneous node failures", table.failures),
      ("the quorum device is lost", table.deviceFailures),
      (links.title, links.rows),
      ("the cluster splits in two", table.splits),
    ]
    let bodies = groups.filter { !$0.rows.isEmpty }.map { title, rows in
      group(title, SurvivedFailuresTable.merged(rows))
    }
    return """
      \(startingPoint)<table>
      <thead><tr><th scope="col">What happens</th><th scope="col">Votes left/needed</th>\
      <th scope="col">Still quorate?</th></tr></thead>
      \(bodies)
      </table>
      <ul>
      \((table.sums + QuorumOptionsText(settings).explanations).map { "<li>\($0)</li>" })
      </ul>
      """
  }

  private var startingPoint: HTML {
    guard let live else {
      let assumption = "From the file alone, as if nothing were down: no daemon was asked."
      return "<p class=\"muted\">\(assumption)</p>\n"
    }
    let look = live.outages.isEmpty ? "muted" : "bad"
    return "<p class=\"\(look)\">Starting from the running cluster: \(live.startingPoint).</p>\n"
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
}
