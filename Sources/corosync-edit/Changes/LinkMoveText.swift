import CorosyncConf
import CorosyncSafeEdit

/// The part of a plan that is about the links that a change moves or replaces.
struct LinkMoveText {
  let plan: LinkMovePlan

  /// For each link that moves, its nodes with their old and new addresses.
  var addresses: [String] {
    plan.movedLinks.flatMap { link in
      let rows = link.nodes.map { node in
        let new = node.old == node.new ? "(unchanged)" : "-> \(redacted(node.new))"
        return ["", escaped(node.label), redacted(node.old), new]
      }
      return ["move link \(link.number):"] + TextTable(rows: rows).unwrappedLines
    }
  }

  /// The paths of the keys that ``addresses`` shows.
  var paths: Set<String> { Set(plan.movedLinks.flatMap(\.nodes).map(\.path)) }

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
