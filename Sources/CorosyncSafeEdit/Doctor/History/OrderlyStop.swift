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

  /// Adds a ``LogEvent/Kind/peerStop`` for each orderly departure of a node whose log was not read.
  ///
  /// Only a node's own log records a stop by a signal, and the log of a removed node is never read.
  /// The others see such a node leave before the token or a link to it is lost.
  static func addingUnlogged(to entries: [Entry], asked: Set<UInt32>) -> [Entry] {
    var completed: [Entry] = []
    var lastTokenLoss = -Double.infinity
    var lastLinkLoss: [UInt32: Double] = [:]
    for entry in entries {
      switch entry.kind {
      case .tokenLost: lastTokenLoss = entry.time
      case .linkDown: for node in entry.event.nodes { lastLinkLoss[node] = entry.time }
      case .membersJoined: for node in entry.event.nodes { lastLinkLoss[node] = nil }
      case .membersLeft:
        for node in entry.event.nodes where !asked.contains(node) {
          let lastLoss = max(lastTokenLoss, lastLinkLoss[node] ?? -.infinity)
          guard entry.time - lastLoss > timeToNotice else { continue }
          let stop = LogEvent(time: entry.time, kind: .peerStop, nodes: [node])
          completed.append(Entry(node: entry.node, event: stop))
        }
      default: break
      }
      completed.append(entry)
    }
    return completed
  }

  /// Separates the stops and their results from all other events, which are in the order of time.
  static func separate(from entries: [Entry]) -> (stops: [OrderlyStop], others: [Entry]) {
    var ended: [OrderlyStop] = []
    var recent: [OrderlyStop] = []
    var others: [Entry] = []
    for entry in entries {
      ended += recent.filter { $0.end < entry.time }
      recent.removeAll { $0.end < entry.time }
      if let node = entry.stoppedNode {
        // Several lines tell of the same stop.
        if recent.contains(where: { $0.node == node && $0.restart == nil }) { continue }
        recent.append(OrderlyStop(node: node, signs: [entry]))
      } else if entry.kind == .start, let index = recent.lastIndex(where: { $0.node == entry.node })
      {
        recent[index].restart = entry.time
      } else if entry.kind == .membersJoined {
        // This is the only sign of the start of a node whose log was not read.
        for index in recent.indices where entry.event.nodes.contains(recent[index].node) {
          recent[index].restart = recent[index].restart ?? entry.time
        }
        others.append(entry)
      } else if let index = cause(of: entry, among: recent) {
        recent[index].signs.append(entry)
      } else {
        others.append(entry)
      }
    }
    return (ended + recent, others)
  }

  /// The time after which events no longer follow from the stop.
  private var end: Double {
    restart.map { $0 + Self.timeToReconnect } ?? signs[0].time + Self.timeToNotice
  }

  /// Returns the index of the stop that explains an event; nil if none does.
  private static func cause(of entry: Entry, among stops: [OrderlyStop]) -> Int? {
    switch entry.kind {
    case .linkDown, .membersLeft:
      let causes = entry.event.nodes.map { node in stops.lastIndex { $0.node == node } }
      return causes.contains(nil) ? stops.lastIndex { $0.node == entry.node } : causes.last ?? nil
    case .quorumLost, .tokenLate, .tokenLost:
      return stops.lastIndex {
        $0.restart != nil || entry.time < $0.signs[0].time + timeToReconnect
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
