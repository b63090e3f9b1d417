/// Trouble in the past of a cluster: what came first, on which node, and what followed.
struct Incident: Sendable {
  /// The first thing that the logs show.
  enum Origin: String, Sendable {
    case pause, crash, reset, shutdown, stop, change, card, watchdog, fence

    /// The node has logged nothing, or could not be asked.
    case silence

    /// corosync has exited because the other nodes run a higher `config_version`.
    case outdatedFile = "outdated-file"
    case linkDown = "link-down"
    case overload
    case bigFrames = "big-frames"
    case unknown
  }

  /// A later event, as one clause.
  struct Result: Sendable, Hashable {
    let time: Double
    let text: String
  }

  let origin: Origin

  /// The time of the origin, and of the last sign of trouble, in seconds since 1970.
  let time: Double
  let end: Double

  /// The name and id of the node at which it began; nil if there is no single one.
  let node: String?
  let nodeID: UInt32?

  /// The origin as one clause, which names the node.
  let message: String
  let results: [Result]

  /// What was lost, one clause each: members and quorum, or else links; may be empty.
  let losses: [String]

  /// True if the file was changed or reloaded shortly before.
  private let followsChange: Bool

  /// True if another node than the one at which it began has lost quorum.
  private let costsQuorum: Bool

  /// The events that show the trouble.
  private let signs: [IncidentTimeline.Entry]

  /// The node that probably missed the messages which were sent again; nil if none were.
  let missingNode: UInt32?

  init(_ analyzer: IncidentAnalyzer) {
    signs = analyzer.signs
    missingNode = analyzer.missingNode
    let first = analyzer.beginning
    origin = first.origin
    time = first.time
    message = first.message
    node = first.node.flatMap { analyzer.names[$0] }
    nodeID = first.node
    costsQuorum = analyzer.hasLostQuorum(besides: first.node)
    end = signs.last?.time ?? first.time
    results = analyzer.results(of: first)
    losses = analyzer.losses
    followsChange = analyzer.recentChange != nil
  }

  /// True if the network is to blame: a NIC has failed, or neither a node nor a change explains it.
  var isOfNetwork: Bool {
    if origin == .card { return true }
    return !followsChange && [.linkDown, .overload, .bigFrames, .unknown].contains(origin)
  }

  /// True if somebody wanted it to happen, and the remaining nodes have kept their quorum.
  var isIntended: Bool { [.shutdown, .stop, .change].contains(origin) && !costsQuorum }

  /// True if more than a link was lost: a member, a daemon or quorum.
  var isOutage: Bool { signs.showOutage }

  /// How bad an incident is, the least first.
  enum Severity: Comparable {
    case harmless, plannedOutage, outage

    /// Quorum was lost, a node was fenced, or several nodes were reset.
    case severeOutage
  }

  var severity: Severity {
    if !isOutage { return .harmless }
    if [.stop, .shutdown].contains(origin) { return .plannedOutage }
    let isWorst = signs.contains { [.quorumLost, .fenced, .watchdog].contains($0.kind) }
    let hasHitSeveralNodes = signs.count { $0.kind == .uncleanRestart } > 1
    return isWorst || hasHitSeveralNodes ? .severeOutage : .outage
  }

  /// True if messages were sent again, and more than a few.
  var hasManyRetransmits: Bool { signs.showManyRetransmits }

  /// Returns the times at which a link between two nodes went down, from the log that has more.
  func timesDown(between pair: Set<UInt32>, on link: UInt8) -> [Double] {
    let downs = signs.filter { $0.kind == .linkDown && $0.event.link == link && $0.pair == pair }
    let byReporter = Dictionary(grouping: downs, by: \.node).values
    let longest = byReporter.max { $0.count < $1.count } ?? []
    return longest.map(\.time)
  }
}

extension IncidentTimeline.Entry {
  /// The node that logged the event, and those that it is about.
  var pair: Set<UInt32> { Set([node] + event.nodes) }

  /// The time at which the event was over; only a pause has a duration.
  var end: Double { event.end }
}

extension [IncidentTimeline.Entry] {
  /// True if a member, a daemon or quorum was lost.
  var showOutage: Bool {
    let kinds: [LogEvent.Kind] = [
      .membersLeft, .quorumLost, .fenced, .watchdog, .crash, .uncleanRestart, .stop, .peerStop,
    ]
    return contains { kinds.contains($0.kind) }
  }

  /// True if there are more retransmits than a healthy cluster has now and then.
  var showManyRetransmits: Bool { retransmits >= 10 }

  /// The number of logged retransmits, with a bound that keeps the conversion from trapping.
  var retransmits: Int {
    let total = filter { $0.kind == .retransmits }.map(\.event.amount).reduce(0, +)
    return Int(Swift.min(total, 1e12))
  }
}
