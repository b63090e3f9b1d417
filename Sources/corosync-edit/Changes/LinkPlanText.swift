import CorosyncConf
import CorosyncSafeEdit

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

  private func table(_ verb: String, _ link: LinkNumber, _ rows: [(node: String, address: String)])
    -> [String]
  {
    let file = edit.candidate
    let heading =
      "\(verb) link \(link) (\(file.usesSCTP(on: link) ? "SCTP" : "UDP") port \(file.port(of: link))):"
    guard let report = edit.newLinks.first(where: { $0.number == link && !$0.isTemporary }) else {
      return [heading]
        + TextTable(rows: rows.map { ["", escaped($0.node), $0.address] }).unwrappedLines
    }
    let cells = rows.map { node, address in
      ["", escaped(node), address] + Self.facts(of: report.ends.first { $0.label == node })
    }
    let head = ["", "node", "address", "interface", "MTU", "latency"]
    return [heading] + TextTable(rows: [head] + cells).unwrappedLines
  }

  private static func facts(of end: LinkReport.End?) -> [String] {
    guard let end, !end.interfaces.isEmpty else { return ["-", "-", "-"] }
    var interface = end.interfaces.joined(separator: ", ")
    if !end.nics.isEmpty, Set(end.nics) != Set(end.interfaces) {
      interface += " \(end.bypassesInterface ? "via" : "on") \(end.nics.joined(separator: ", "))"
    }
    // "0.0 ms" would look like a failed measurement.
    let latency = end.latency.map { millisecondsText(max($0, 0.1)) }
    return [
      escaped(interface), end.mtu?.description ?? "-", latency ?? "-",
    ]
  }

  /// The links that carry the traffic after the change.
  var traffic: [String] {
    guard let forecast = TrafficForecast(after: edit) else { return [] }
    var line = "afterwards, \(text(of: forecast.active)) will carry the traffic"
    if !forecast.standby.isEmpty { line += ", with \(text(of: forecast.standby)) on standby" }
    if !forecast.down.isEmpty {
      line += ", while \(text(of: forecast.down)) \(forecast.down.count == 1 ? "is" : "are") down"
    }
    guard let (link, priority) = forecast.promotion else { return [line] }
    let command: ShellCommand = "corosync-edit link set \(link) --priority \(priority)"
    return [line, "  to prefer link \(link) then: \(here: command)"]
  }

  /// The links that keep the nodes connected meanwhile.
  var interimLinks: [String] {
    let temporary = plan.temporaryLinks.map { link in
      let addresses = link.hasNewAddresses ? "the new addresses" : "the old addresses"
      let place = plan.movedLinks.isEmpty ? "" : " on \(addresses)"
      return "temporary link \(link.number) will use UDP port \(link.port)\(place)"
    }
    if plan.carriers.isEmpty { return temporary }
    let verb = plan.replacedLinks.count == 1 ? "is" : "are"
    return temporary + [
      "\(text(of: plan.carriers)) will carry the traffic while \(text(of: plan.replacedLinks)) "
        + "\(verb) replaced"
    ]
  }
}

extension PreparedEdit {
  /// Those of the new links whose numbers only the new file has.
  var addedLinks: [LinkReport] {
    newLinks.filter { !$0.isTemporary && !live.links.contains($0.number) }
  }
}
