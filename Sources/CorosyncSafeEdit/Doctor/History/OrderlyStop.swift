import CorosyncConf

/// A deliberate stop of corosync on one node, with the lost links and members that follow from it.
///
/// These are set apart before the other events are grouped. Otherwise a rolling restart would look
/// like a failure of the whole network.
struct OrderlyStop {
  typealias Entry = IncidentTimeline.Entry

  /// The seconds within which the other nodes notice a stop, even with a long token timeout.
  private static let timeToNotice = 30.0

  /// The seconds after a new start in which links may still be reported as down.
  private static let timeToReconnect = 5.0

  let node: UInt32

  /// The stop itself, and then its results.
  private(set) var signs: [Entry]

  /// The time at which corosync started again; nil if it has not.
  private var restart: Double?

  /// The time at which the node was a member again; nil if it is not.
  private var rejoin: Double?

  /// Adds a ``LogEvent/Kind/peerStop`` for each orderly departure of a node whose log lacks that time.
  ///
  /// Only a node's own log records a stop by a signal, and the log of a removed node is never read.
  /// The others see such a node leave before the token or a link to it is lost.
  static func addingUnlogged(to entries: [Entry]) -> [Entry] {
    // The time from which on each node's log shows a running corosync.
    let firstLines = Dictionary(
      keepingFirst: entries.filter(\.kind.showsRunningDaemon).map { ($0.node, $0.time) })
    var completed: [Entry] = []
    var lastTokenLoss = -Double.infinity
    var lastLinkLoss: [UInt32: Double] = [:]
    for (index, entry) in entries.enumerated() {
      switch entry.kind {
      case .tokenLost: lastTokenLoss = entry.time
      case .linkDown: for node in entry.event.nodes { lastLinkLoss[node] = entry.time }
      case .membersJoined: for node in entry.event.nodes { lastLinkLoss[node] = nil }
      case .membersLeft:
        // corosync logs that a leave message is missing only after the departure itself.
        let sameMoment = entries[index...].prefix { $0.time <= entry.time + 1 }
        if sameMoment.contains(where: { $0.kind == .tokenLost }) { lastTokenLoss = entry.time }
        for node in entry.event.nodes {
          let firstLine = firstLines[node] ?? .infinity
          let isMissingFromOwnLog = firstLine > entry.time + IncidentTimeline.clockTolerance
          let lastLoss = max(lastTokenLoss, lastLinkLoss[node] ?? -.infinity)
          let isOrderly = entry.time - lastLoss > timeToNotice
          guard isMissingFromOwnLog, isOrderly else { continue }
          let stop = LogEvent(time: entry.time, kind: .peerStop, nodes: [node])
          completed.append(Entry(node: entry.node, event: stop, isInferred: true))
        }
      default: break
      }
      completed.append(entry)
    }
    return completed
  }

  /// Separates the stops and their results from all other events, which are in the order of time.
  static func separate(from entries: [Entry]) -> (stops: [OrderlyStop], others: [Entry]) {
    // A stop is recent while events can still follow from it, and has ended afterwards.
    var ended: [OrderlyStop] = []
    var recent: [OrderlyStop] = []
    var others: [Entry] = []
    for entry in entries {
      ended += recent.filter { $0.end < entry.time }
      recent.removeAll { $0.end < entry.time }
      if let node = entry.stoppedNode {
        if recent.contains(where: { $0.isToldAgain(by: entry) }) { continue }
        let results = takeEarlyResults(ofStopOf: node, at: entry.time, from: &others)
        recent.append(OrderlyStop(node: node, signs: [entry] + results))
      } else if entry.kind == .start, let index = recent.lastIndex(where: { $0.node == entry.node })
      {
        recent[index].restart = entry.time
      } else if entry.kind == .membersJoined {
        for index in recent.indices { recent[index].noteJoin(entry) }
        others.append(entry)
      } else if let index = cause(of: entry, among: recent) {
        recent[index].signs.append(entry)
      } else {
        others.append(entry)
      }
    }
    return (ended + recent, others)
  }

  /// Notes the return of this node; if its log was not read, that is the only sign of its start.
  private mutating func noteJoin(_ join: Entry) {
    guard join.event.nodes.contains(node) else { return }
    if restart == nil { restart = join.time }
    if join.node != node { rejoin = join.time }
  }

  /// True for another line about this stop, of which each node logs some.
  private func isToldAgain(by entry: Entry) -> Bool {
    guard entry.stoppedNode == node else { return false }
    guard let restart else { return true }
    // With whole seconds or different clocks, the line of a peer can be sorted after the restart.
    return entry.node != node && entry.time <= restart + IncidentTimeline.clockTolerance
  }

  /// Removes and returns the results of a stop that were sorted before the stop itself.
  private static func takeEarlyResults(
    ofStopOf node: UInt32, at time: Double, from entries: inout [Entry]
  ) -> [Entry] {
    let lastOlder = entries.lastIndex { $0.time < time - IncidentTimeline.clockTolerance }
    let firstRecent = lastOlder.map { $0 + 1 } ?? 0
    let recent = Array(entries[firstRecent...])
    // The events are results only if the node has left in order, which loses no token.
    let hasLeft = recent.contains { $0.reports(.membersLeft, of: node) }
    let hasFailed = recent.contains { $0.kind == .tokenLost }
    guard hasLeft, !hasFailed else { return [] }
    func isResult(_ entry: Entry) -> Bool {
      let isLoss = entry.reports(.membersLeft, of: node) || entry.reports(.linkDown, of: node)
      return isLoss || entry.kind == .quorumLost
    }
    entries.removeLast(recent.count)
    entries += recent.filter { !isResult($0) }
    return recent.filter(isResult)
  }

  /// The time after which events no longer follow from the stop.
  private var end: Double {
    if let rejoin { return rejoin + 2 }
    if let restart { return restart + Self.timeToReconnect }
    return signs[0].time + Self.timeToNotice
  }

  /// Returns the index of the stop that explains an event; nil if none does.
  private static func cause(of entry: Entry, among stops: [OrderlyStop]) -> Int? {
    switch entry.kind {
    case .linkDown, .membersLeft:
      func lastStop(of node: UInt32) -> Int? { stops.lastIndex { $0.node == node } }
      let lost = entry.event.nodes
      let hasLostRunningNode = lost.contains { lastStop(of: $0) == nil }
      // Only the stop of the reporting node itself explains the loss of a node that runs on.
      if hasLostRunningNode { return lastStop(of: entry.node) }
      return lost.last.flatMap(lastStop)
    case .quorumLost, .tokenLate, .tokenLost:
      // Quorum and the token suffer right after a stop, and again when the node has restarted.
      return stops.lastIndex { stop in
        let isRightAfterStop = entry.time < stop.signs[0].time + timeToReconnect
        return isRightAfterStop || stop.restart != nil
      }
    default: return nil
    }
  }
}

extension IncidentTimeline.Entry {
  /// The node whose corosync stops deliberately; nil for other events.
  var stoppedNode: UInt32? {
    switch kind {
    case .stop: node
    case .peerStop: event.nodes.first
    default: nil
    }
  }
}
