import CorosyncConf

/// Nodes that reach each other on their links, and still form no membership.
///
/// No check has found the cause, so this only says what was seen.
struct MissingMembership {
  private typealias Node = NetworkMeasurements.Node

  /// The seconds after which the nodes are no longer taken to be joining.
  private static let timeToJoin = 60.0

  private let network: NetworkMeasurements

  init(in network: NetworkMeasurements) { self.network = network }

  /// Nil if all nodes that reach each other are members.
  var cause: Cause? {
    guard let observation else { return nil }
    let evidence = mostRepeatedLine.map { "; \($0)" } ?? ""
    var cause = Cause(kind: .membersDiffer, message: observation + evidence)
    guard hasLasted else {
      cause.advice = "they may still be joining; ask again in a minute"
      return cause
    }
    cause.advice = "the cause is unknown, and nothing has changed for over a minute"
    // Without quorum anywhere, a restart of all nodes has none to cost.
    let desk = network.nodes.first(where: \.isHere) ?? network.nodes.first
    if network.isKnownToLackQuorum, let place = desk?.place {
      cause.cure = .restart(.withoutMembership, on: place)
    }
    return cause
  }

  private var observation: String? {
    for node in network.nodes {
      if node.members == nil, node.watch?.isHeldUp == true {
        return "corosync on \(node.name) is too busy to answer, as it is while a membership forms"
      }
      let absent = network.nodes.filter(node.reachesWithoutMembership)
      if absent.isEmpty { continue }
      let names = list(absent.map(\.name))
      return "\(node.name) reaches \(names), but they have not formed a membership"
    }
    return nil
  }

  /// False if any log shows a recent change, or if no log shows how long it has been like this.
  private var hasLasted: Bool {
    guard let seconds = network.nodes.compactMap(\.secondsUnchanged).min() else { return false }
    return seconds >= Self.timeToJoin
  }

  /// The warning or error that all logs together repeat most, as a clause; nil if there is none.
  private var mostRepeatedLine: String? {
    let all = network.nodes.flatMap(\.repeatedLogLines)
    let totals = Dictionary(grouping: all, by: \.pattern).values.map { alike in
      RepeatedLogLine(text: alike[0].text, count: alike.map(\.count).reduce(0, &+))
    }
    guard let line = totals.min(by: { $0.precedes($1) }) else { return nil }
    let sources = network.nodes.filter { node in
      node.repeatedLogLines.contains { $0.pattern == line.pattern }
    }
    return
      "corosync on \(list(sources.map(\.name))) logged \(line.count) times in the last minute: "
      + "\"\(printable(line.text, asOneLine: true))\""
  }
}

extension NetworkMeasurements.Node {
  /// True if a path to another node works, but neither of the two has the other as a member.
  fileprivate func reachesWithoutMembership(_ other: Self) -> Bool {
    guard let members, let watch else { return false }
    if members.contains(other.id) { return false }
    if let theirs = other.members, theirs.contains(id) { return false }
    return watch.paths.contains { $0.peer == other.id && $0.works }
  }
}
