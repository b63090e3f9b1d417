import CorosyncConf
import CorosyncReport

/// The part of a plan that is about the links that a change adds, moves or replaces.
struct LinkPlanText {
  private let edit: PreparedEdit
  private let plan: LinkMovePlan

  init(of edit: PreparedEdit) {
    self.edit = edit
    plan = LinkMovePlan(of: edit)
  }

  /// A table for each added link that the nodes have examined.
  var additions: [String] {
    edit.addedLinks.flatMap { link in
      let rows = link.ends.map { (node: $0.label, address: redacted($0.address)) }
      return table("add", link.number, rows)
    }
  }

  /// A table for each link that moves, with the old and the new addresses.
  var moves: [String] {
    plan.movedLinks.flatMap { link in
      let addresses = link.nodes.map { node in
        [redacted(node.old), node.old == node.new ? "(unchanged)" : "-> \(redacted(node.new))"]
      }
      let rows = zip(link.nodes.map(\.label), TextTable(rows: addresses).unwrappedLines)
      return table("move", link.number, rows.map { (node: $0, address: $1) })
    }
  }

  /// The paths of the keys that ``moves`` shows.
  var paths: Set<String> { Set(plan.movedLinks.flatMap(\.nodes).map(\.path)) }

  private typealias Row = (node: String, address: String)

  /// Sorts rows like the nodes of the new file; the rows of other nodes come last.
  private func inOrderOfNodelist(_ rows: [Row]) -> [Row] {
    let labels = edit.candidate.labels(of: edit.candidate.nodeIDs)
    var sorted: [Row] = []
    for label in labels { sorted += rows.filter { $0.node == label } }
    return sorted + rows.filter { !labels.contains($0.node) }
  }

  /// Returns the heading and the rows of a link, with the measurements if the nodes have made any.
  private func table(_ verb: String, _ link: LinkNumber, _ rows: [Row]) -> [String] {
    let file = edit.candidate
    let protocolName = file.usesSCTP(on: link) ? "SCTP" : "UDP"
    let heading = "\(verb) link \(link) (\(protocolName) port \(file.port(of: link)))"
    let rows = inOrderOfNodelist(rows)
    guard let report = edit.checks.newLinks.first(where: { $0.number == link && !$0.isTemporary })
    else {
      return [heading]
        + TextTable(rows: rows.map { ["", escaped($0.node), $0.address] }).unwrappedLines
    }
    // The empty first column indents the table.
    let cells = rows.map { node, address in
      ["", escaped(node), address] + Self.facts(of: report.ends.first { $0.label == node })
    }
    let head = ["", "node", "address", "interface", "MTU", "latency"]
    return [heading] + TextTable(rows: [head] + cells).unwrappedLines
  }

  private static func facts(of end: LinkReport.End?) -> [String] {
    guard let end, let interface = end.interfaceText else { return ["-", "-", "-"] }
    // "0.0 ms" would look like a failed measurement.
    let latency = end.latency.map { millisecondsText(max($0, 0.1)) }
    return [
      escaped(interface), end.mtu?.description ?? "-", latency ?? "-",
    ]
  }

  /// The links that carry the traffic during and after the change, and the ports of temporary links.
  var effects: [ShownPlan.Effect] {
    let ports = plan.temporaryLinks.map { link in
      let addresses = link.hasNewAddresses ? "the new addresses" : "the old addresses"
      let place = plan.movedLinks.isEmpty ? "" : " on \(addresses)"
      return ShownPlan.Effect("ports", "UDP \(link.port) for temporary link \(link.number)\(place)")
    }
    guard let traffic else { return ports + shorterToken }
    return [ShownPlan.Effect("traffic", traffic)] + lossOfRedundancy + ports + shorterToken
  }

  /// An effect if link 0 is absent for a step, so that corosync adds no `token_coefficient`.
  private var shorterToken: [ShownPlan.Effect] {
    guard plan.replacedLinks.contains(.lowest) else { return [] }
    let usual = min(edit.live.timers.token, edit.candidate.timers.token)
    let ofSteps = edit.intermediateContents.map { Configuration(Document($0)).timers.token }
    guard let shortest = ofSteps.min(), shortest < usual else { return [] }
    return [
      ShownPlan.Effect("token", "timeout drops from \(usual) to \(shortest) while link 0 is absent")
    ]
  }

  /// An effect if the change removes links, and leaves only one.
  private var lossOfRedundancy: [ShownPlan.Effect] {
    let links = edit.candidate.links
    guard links.count == 1, edit.live.links.count > 1 else { return [] }
    return [
      ShownPlan.Effect("redundancy", "ends; if \(text(of: links)) fails, no other takes over")
    ]
  }

  /// The clause about the traffic during and after the change; nil if there is nothing to say.
  private var traffic: String? {
    let forecast = TrafficForecast(after: edit)
    // `plan.carriers` are the links that carry the traffic while others are replaced.
    if plan.carriers.isEmpty { return forecast.map { "afterwards \(Self.clause(for: $0))" } }
    let temporary = plan.temporaryLinks.map(\.number)
    let kind = plan.carriers.allSatisfy(temporary.contains) ? "temporary " : ""
    let later = forecast.map(Self.clause) ?? "on \(text(of: plan.replacedLinks))"
    return "on \(kind)\(text(of: plan.carriers)) meanwhile, then \(later)"
  }

  /// Returns the words for the links after the change, such as `on link 1, with link 0 on standby`.
  private static func clause(for forecast: TrafficForecast) -> String {
    var clause = "on \(text(of: forecast.active))"
    if !forecast.standby.isEmpty { clause += ", with \(text(of: forecast.standby)) on standby" }
    if !forecast.down.isEmpty {
      clause += ", while \(text(of: forecast.down)) \(forecast.down.count == 1 ? "is" : "are") down"
    }
    return clause
  }

  /// The way to make a new link the active one; empty unless it will be on standby.
  var notes: [String] {
    guard let (link, priority) = TrafficForecast(after: edit)?.promotion else { return [] }
    let command: ShellCommand = "corosync-edit link set \(link) --priority \(priority)"
    return ["to prefer link \(link) afterwards: \(here: command)"]
  }
}

extension PreparedEdit {
  /// Those of the new links whose numbers only the new file has.
  var addedLinks: [LinkReport] {
    checks.newLinks.filter { !$0.isTemporary && !live.links.contains($0.number) }
  }
}
