/// Splits the signs of trouble into one group for each incident.
///
/// An instance is one group while it is being collected.
struct IncidentGrouper {
  typealias Entry = IncidentTimeline.Entry

  /// The seconds without a sign after which an incident is over.
  private static let patience = 20.0

  /// The same while a link is down: a watchdog or a fence device acts about a minute later.
  private static let patienceForResults = 150.0

  /// The same if nothing has happened but a delay.
  private static let patienceAfterDelay = 5.0

  /// One direction of a link between two nodes.
  private struct Path: Hashable {
    let node: UInt32
    let peer: UInt32
    let link: UInt8?
  }

  /// The events of the incident so far.
  private var signs: [Entry] = []

  /// The time at which the last sign ended, or at which the links came back.
  private var lastActivity = -Double.infinity
  private var pathsDown: Set<Path> = []

  /// The pairs of nodes that have lost a link or each other.
  private var affectedPairs: Set<Set<UInt32>> = []
  private var hasLostMember = false

  /// True if all lost links are up again, and none has gone down since.
  private var hasRecovered = false

  /// True while all signs are pauses or late tokens.
  private var isOnlyDelay = true

  /// True if a node has joined right after a sign.
  private var isFollowedByJoin = false

  /// True if a node has joined right before the first sign.
  private var beginsWithJoin = false

  /// Returns the groups among events that are in the order of time; no group is empty.
  static func groups(in entries: [Entry]) -> [[Entry]] {
    var groups: [IncidentGrouper] = []
    var current = IncidentGrouper()
    var lastJoin = -Double.infinity
    for entry in entries {
      if entry.kind == .membersJoined { lastJoin = entry.time }
      guard let role = entry.kind.role else {
        current.noteRecovery(entry)
        continue
      }
      if current.isOver(before: entry, role) {
        groups.append(current)
        current = IncidentGrouper()
        current.beginsWithJoin = entry.time - lastJoin <= 1
      }
      current.add(entry)
    }
    return (groups + [current]).filter(\.isTrouble).map(\.signsOfTrouble)
  }

  /// The signs without occasional retransmits, which a healthy cluster logs too.
  ///
  /// They would date the incident too early, and make a node that died seem to have witnessed it.
  private var signsOfTrouble: [Entry] {
    signs.showManyRetransmits ? signs : signs.filter { $0.kind != .retransmits }
  }

  /// True if the group is an incident.
  ///
  /// A few retransmits are none, and neither are the retransmits and late tokens that come with a
  /// join.
  private var isTrouble: Bool {
    var harmless: [LogEvent.Kind] = [.retransmits]
    if isFollowedByJoin { harmless += [.tokenLate, .tokenLost] }
    if signs.contains(where: { !harmless.contains($0.kind) }) { return true }
    let isBrief = lastActivity - (signs.first?.time ?? 0) < Self.patienceAfterDelay
    if isBrief, beginsWithJoin || isFollowedByJoin { return false }
    return signs.showManyRetransmits
  }

  /// True if a sign of trouble belongs to the next incident, and not to this one.
  private func isOver(before entry: Entry, _ role: LogEvent.Kind.RoleInIncident) -> Bool {
    let silence = entry.time - lastActivity
    let canBeginIncident = role == .onset || entry.kind == .fenced
    // After a recovery, new trouble is a new incident.
    if canBeginIncident, hasRecovered, silence > 1 { return true }
    // The same holds after harmless signs, such as those that come with a join.
    if canBeginIncident, silence > Self.patienceAfterDelay, !isTrouble { return true }
    if entry.kind == .linkDown {
      let hitsSurvivors = hasLostMember && !affectedPairs.contains(entry.pair)
      // A lost link between nodes that the loss of a member has spared is a new incident too.
      if hitsSurvivors { return true }
      if isOnlyDelay { return silence > Self.patienceAfterDelay }
    }
    let isAwaited = role == .result && !pathsDown.isEmpty
    return silence > (isAwaited ? Self.patienceForResults : Self.patience)
  }

  private mutating func add(_ sign: Entry) {
    signs.append(sign)
    lastActivity = max(lastActivity, sign.end)
    for peer in sign.event.nodes { affectedPairs.insert([sign.node, peer]) }
    if sign.kind == .membersLeft { hasLostMember = true }
    if ![.pause, .tokenLate].contains(sign.kind) { isOnlyDelay = false }
    if sign.kind == .linkDown {
      pathsDown.formUnion(Self.paths(of: sign))
      hasRecovered = false
    }
  }

  /// Takes note of a link or a member that has come back; ignores all other events.
  private mutating func noteRecovery(_ entry: Entry) {
    let wasDown = !pathsDown.isEmpty
    switch entry.kind {
    case .linkUp where wasDown: pathsDown.subtract(Self.paths(of: entry))
    case .membersJoined where entry.involvesOtherNode:
      if entry.time - lastActivity <= Self.patienceAfterDelay { isFollowedByJoin = true }
      // knet does not log the return of every link.
      pathsDown = pathsDown.filter { !entry.pair.isSuperset(of: [$0.node, $0.peer]) }
    default: return
    }
    guard pathsDown.isEmpty else { return }
    hasRecovered = true
    if wasDown { lastActivity = entry.time }
  }

  private static func paths(of entry: Entry) -> [Path] {
    entry.event.nodes.map { Path(node: entry.node, peer: $0, link: entry.event.link) }
  }
}

extension IncidentTimeline.Entry {
  /// False if the event is only about the node that logged it, as when a node joins itself at its
  /// start.
  fileprivate var involvesOtherNode: Bool { pair.count > 1 }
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
