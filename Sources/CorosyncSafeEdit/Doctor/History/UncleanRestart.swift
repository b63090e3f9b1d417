/// A start of corosync whose previous run has no end in the log.
///
/// The node's own log does not say when that run ended. The restart belongs to the incident in which
/// the others lost the node, however long ago. If all nodes were reset at once, there is none.
struct UncleanRestart {
  typealias Entry = IncidentTimeline.Entry

  private let entry: Entry

  /// The time of the last line of the previous run.
  private let lastSignOfLife: Double

  /// The times between which the others can have lost that run.
  private let lastArrival: Double
  private let nextArrival: Double

  /// Adds each unclean restart among `entries` to the signs of its incident, or to a new group.
  static func adding(from entries: [Entry], to groups: [[Entry]]) -> [[Entry]] {
    var groups = groups
    var unwitnessed: [[Entry]] = []
    let positions = entries.indices.filter { entries[$0].kind == .uncleanRestart }
    for position in positions.suffix(IncidentTimeline.limit) {
      let restart = UncleanRestart(at: position, in: entries)
      if let index = groups.lastIndex(where: { $0.contains(where: restart.isWitnessed) }) {
        groups[index].append(restart.entry)
      } else if let firstRestart = unwitnessed.last?.first,
        restart.lastSignOfLife < firstRestart.time
      {
        unwitnessed[unwitnessed.count - 1].append(restart.entry)
      } else {
        unwitnessed.append([restart.entry])
      }
    }
    return groups.map { signs in signs.sorted { $0.time < $1.time } } + unwitnessed
  }

  private init(at position: Int, in entries: [Entry]) {
    let restart = entries[position]
    let node = restart.node
    let before = entries[..<position]
    let lastLine = before.last { $0.node == node && $0.kind.showsRunningDaemon }
    let arrival = before.last { earlier in
      let isOwnStart = earlier.node == node && earlier.kind == .start
      let isJoin = earlier.reports(.membersJoined, of: node) && earlier.time < restart.time
      return isOwnStart || isJoin
    }
    let rejoin = entries[position...].first { $0.reports(.membersJoined, of: node) }
    entry = restart
    lastSignOfLife = lastLine?.time ?? -.infinity
    lastArrival = arrival?.time ?? -.infinity
    nextArrival = min(rejoin?.time ?? .infinity, restart.time + IncidentAnalyzer.lead)
  }

  private func isWitnessed(by sign: Entry) -> Bool {
    // After a quick restart, a departure is logged just after the arrival that reveals it.
    let time = sign.time - 0.5
    guard time > lastArrival, time <= nextArrival else { return false }
    if sign.reports(.membersLeft, of: entry.node) { return true }
    // A node that was still running would have logged the loss of the link too.
    let wasSilent = sign.time > lastSignOfLife + IncidentTimeline.clockTolerance
    return wasSilent && sign.reports(.linkDown, of: entry.node)
  }
}
