/// The events of all nodes, grouped into incidents.
struct IncidentTimeline {
  /// An event with the node that logged it; its time is that of this machine's clock.
  struct Entry: Sendable {
    let node: UInt32
    let event: LogEvent

    /// True if no log has the event, which only follows from others.
    var isInferred = false

    var time: Double { event.time }
    var kind: LogEvent.Kind { event.kind }

    /// True if this is an event of a kind that another node has logged about `peer`.
    func reports(_ kind: LogEvent.Kind, of peer: UInt32) -> Bool {
      event.kind == kind && node != peer && event.nodes.contains(peer)
    }
  }

  /// The highest number of incidents, because each needs a search in all events.
  static let limit = 400

  /// The difference in seconds from which the times of a machine's events are corrected.
  static let clockTolerance = 3.0

  /// The incidents, the oldest first.
  let incidents: [Incident]

  /// Merges the events of nodes.
  ///
  /// - Parameters:
  ///   - logs: The events of the nodes that were asked.
  ///   - names: The names of all nodes.
  ///   - idle: The nodes that were asked, and whose corosync does not run or is stopped.
  ///   - unread: The nodes that were asked, and could not read their logs in full.
  ///   - haveEqualVotes: True if all nodes have the same number of votes.
  init(
    logs: [UInt32: [LogEvent]], names: [UInt32: String], idle: Set<UInt32> = [],
    unread: Set<UInt32> = [], haveEqualVotes: Bool = true
  ) {
    let logged = logs.sorted { $0.key < $1.key }
      .flatMap { node, events in
        Self.withoutInitialLackOfQuorum(events).map { Entry(node: node, event: $0) }
      }
      .sorted { $0.time < $1.time }
    let entries = OrderlyStop.addingUnlogged(to: logged)
    let (stops, others) = OrderlyStop.separate(from: entries)
    let faults = UncleanRestart.adding(from: entries, to: IncidentGrouper.groups(in: others))
    incidents = Self.withinLimit(faults + stops.map(\.signs)).map { signs in
      Incident(
        IncidentAnalyzer(
          signs: signs, entries: entries, names: names, asked: Set(logs.keys), idle: idle,
          unread: unread,
          haveEqualVotes: haveEqualVotes))
    }
  }

  /// Every node starts without quorum, which is no loss.
  private static func withoutInitialLackOfQuorum(_ events: [LogEvent]) -> [LogEvent] {
    var endOfStartup = -Double.infinity
    var kept: [LogEvent] = []
    for event in events {
      if event.kind == .start { endOfStartup = event.time + 5 }
      if event.kind == .membersLeft { endOfStartup = -.infinity }
      if event.kind != .quorumLost || event.time >= endOfStartup { kept.append(event) }
    }
    return kept
  }

  /// Returns the newest groups in the order of time; harmless ones are left out first.
  private static func withinLimit(_ groups: [[Entry]]) -> [[Entry]] {
    let sorted = groups.sorted { $0[0].time < $1[0].time }
    let ranked = sorted.filter { !$0.showOutage } + sorted.filter(\.showOutage)
    return ranked.suffix(limit).sorted { $0[0].time < $1[0].time }
  }
}
