/// The events of all nodes, grouped into incidents.
struct IncidentTimeline {
  /// An event with the node that logged it; its time is that of this machine's clock.
  struct Entry: Sendable {
    let node: UInt32
    let event: LogEvent

    var time: Double { event.time }
    var kind: LogEvent.Kind { event.kind }
  }

  /// The incidents, the oldest first.
  let incidents: [Incident]

  /// Merges the events of nodes.
  ///
  /// - Parameters:
  ///   - logs: The events of the nodes that were asked.
  ///   - names: The names of all nodes.
  ///   - idle: The nodes that were asked, and whose corosync does not run or is stopped.
  init(logs: [UInt32: [LogEvent]], names: [UInt32: String], idle: Set<UInt32> = []) {
    let logged = logs.sorted { $0.key < $1.key }
      .flatMap { node, events in events.map { Entry(node: node, event: $0) } }
      .sorted { $0.time < $1.time }
    let asked = Set(logs.keys)
    let entries = OrderlyStop.addingUnlogged(to: logged, asked: asked)
    let (stops, others) = OrderlyStop.separate(from: entries)
    let groups = Self.groups(in: others).filter(Self.isTrouble) + stops.map(\.signs)
    // Only the last incidents are looked at closely, because each needs a search in all events.
    incidents = groups.sorted { $0[0].time < $1[0].time }.suffix(200).map {
      Incident(.init(signs: $0, entries: entries, names: names, asked: asked, idle: idle))
    }
  }

  /// Splits the signs of trouble where all links were up again, or where nothing happened for long.
  private static func groups(in entries: [Entry]) -> [[Entry]] {
    var groups: [[Entry]] = []
    var down: Set<[UInt32]> = []
    var hasRecovered = false
    var last = -Double.infinity
    for entry in entries {
      let path = [entry.node] + entry.event.nodes + [UInt32(entry.event.link ?? 0)]
      if entry.kind == .linkUp, down.remove(path) != nil, down.isEmpty {
        hasRecovered = true
        last = entry.time
      }
      guard let role = entry.kind.role else { continue }
      // A watchdog or a fence device acts about a minute after the loss of a node.
      let patience: Double = role == .result && !down.isEmpty ? 150 : 20
      let isNew = role == .onset && hasRecovered && entry.time - last > 1
      if isNew || entry.time - last > patience {
        groups.append([])
        down = []
        hasRecovered = false
      }
      if entry.kind == .linkDown {
        down.insert(path)
        hasRecovered = false
      }
      groups[groups.count - 1].append(entry)
      last = max(last, entry.time + (entry.kind == .pause ? entry.event.amount : 0))
    }
    return groups
  }

  /// False for a few retransmits, and for the lack of quorum with which every node starts.
  private static func isTrouble(_ group: [Entry]) -> Bool {
    group.contains { ![.retransmits, .quorumLost].contains($0.kind) }
      || group.retransmits >= 10
  }
}

extension LogEvent.Kind {
  fileprivate enum RoleInIncident {
    /// An incident can begin with such an event.
    case onset
    /// Such an event follows from others, if there are any.
    case result
  }

  /// The role in an incident; nil for events that are no trouble by themselves.
  fileprivate var role: RoleInIncident? {
    switch self {
    case .linkDown, .tokenLate, .pause, .crash, .bigFramesLost: .onset
    case .retransmits, .tokenLost, .membersLeft, .quorumLost, .fenced, .watchdog: .result
    default: nil
    }
  }
}
