import CorosyncConf

/// Finds the origin and the results of an incident in the events of all nodes.
struct IncidentAnalyzer {
  typealias Entry = IncidentTimeline.Entry

  /// The first thing that happened in an incident.
  struct Beginning {
    let origin: Incident.Origin

    /// Nil if the incident did not begin on a single node.
    let node: UInt32?
    let time: Double
    let message: String

    init(_ origin: Incident.Origin, on node: UInt32? = nil, at time: Double, _ message: String) {
      self.origin = origin
      self.node = node
      self.time = time
      self.message = message
    }
  }

  /// The seconds by which a cause can come before the first sign; the token timeout of a large
  /// cluster is about as long.
  static let lead = 25.0

  /// The same for a shutdown, which stops other services before corosync.
  static let leadOfShutdown = 4 * lead

  private static let eventLimit = 5000

  /// The events that show the trouble; there is at least one.
  let signs: [Entry]

  /// The names of the nodes in the file, by their nodeids.
  let names: [UInt32: String]

  /// The nodes whose logs were read, and those of them whose corosync does not work now.
  let asked: Set<UInt32>
  let idle: Set<UInt32>

  /// The nodes that could not read their logs in full.
  let unread: Set<UInt32>

  /// True if all nodes have the same number of votes.
  let haveEqualVotes: Bool

  /// The events from shortly before the first sign on, without the floods of retransmits.
  let events: [Entry]

  /// The time of the first sign.
  let start: Double
  let linkLosses: [Entry]

  /// The part of the cluster that lost links or left; nil if none did.
  let scope: LinkFaultScope?
  let membership: MembershipLoss

  init(
    signs: [Entry], entries: [Entry], names: [UInt32: String], asked: Set<UInt32>,
    idle: Set<UInt32>, unread: Set<UInt32>,
    haveEqualVotes: Bool
  ) {
    self.signs = signs
    self.names = names
    self.asked = asked
    self.idle = idle
    self.unread = unread
    self.haveEqualVotes = haveEqualVotes
    start = signs.first?.time ?? 0
    let earliestCause = start - Self.leadOfShutdown
    let recent = entries.drop { $0.time < earliestCause }
    events = Array(recent.lazy.filter { $0.kind != .retransmits }.prefix(Self.eventLimit))
    linkLosses = signs.filter { $0.kind == .linkDown }
    let losses = linkLosses.isEmpty ? signs.filter { $0.kind == .membersLeft } : linkLosses
    let lostPairs = Set(losses.flatMap { Self.pairs(of: $0.node, with: $0.event.nodes) })
    let observedPairs = asked.flatMap { Self.pairs(of: $0, with: names.keys) }
    scope = LinkFaultScope.explaining(lostPairs, among: lostPairs.union(observedPairs)).first
    membership = MembershipLoss(signs: signs, scope: scope)
  }

  private static func pairs(of node: UInt32, with peers: some Sequence<UInt32>) -> [Set<UInt32>] {
    peers.filter { $0 != node }.map { [node, $0] }
  }

  func name(_ id: UInt32) -> String { names[id].map { escaped($0) } ?? "nodeid \(id)" }
  func names(_ ids: some Sequence<UInt32>) -> String { list(ids.sorted().map(name)) }

  /// The first departure of members, as the rest of the cluster saw it.
  var departure: Entry? { membership.departures.first }

  // MARK: The origin

  /// The explanation with the best evidence.
  var beginning: Beginning {
    if let fencingOfMember { return fencingOfMember }
    if signs.allSatisfy({ $0.kind == .quorumLost }), let changeOfVotes { return changeOfVotes }
    if let node = signs.first?.stoppedNode, let cause = loggedCause(on: node) { return cause }
    let loggedCauses = suspects.compactMap(loggedCause)
    if let earliest = loggedCauses.min(by: { $0.time < $1.time }) { return earliest }
    if let unloggedEnd { return unloggedEnd }
    if let changeOfFile { return changeOfFile }
    if let removalOfNode { return removalOfNode }
    for node in lostNodes {
      if let silence = silence(of: node) { return silence }
    }
    if let lossOfUnaskedNodes { return lossOfUnaskedNodes }
    return networkFault
  }

  /// The nodes on which the incident may have begun.
  private var suspects: [UInt32] {
    switch scope {
    case .node(let id): [id]
    case .between(let near, let far): near + far
    case nil where !uncleanRestarts.isEmpty: uncleanRestarts.map(\.node)
    case .everywhere, nil: names.keys.sorted()
    }
  }

  /// The nodes that another node has lost, on a link or as members.
  var lostNodes: [UInt32] {
    let losses = signs.filter { [.linkDown, .membersLeft].contains($0.kind) }
    return Set(losses.flatMap(\.event.nodes)).sorted()
  }

  var uncleanRestarts: [Entry] { signs.filter { $0.kind == .uncleanRestart } }

  /// True if a node of the file has lost quorum, other than the one that was stopped.
  func hasLostQuorum(besides stopped: UInt32?) -> Bool {
    signs.contains { $0.kind == .quorumLost && $0.node != stopped && names[$0.node] != nil }
  }

  /// True if the trouble began with a change, within the time that knet needs to notice it.
  var beginsWithChange: Bool {
    events.contains { entry in
      [.change, .reload].contains(entry.kind) && (0..<4).contains(start - entry.time)
    }
  }

  /// The origin if the trouble began with a change, and cost neither quorum nor a node of the file.
  private var changeOfFile: Beginning? {
    guard beginsWithChange, let recentChange else { return nil }
    let departed = membership.departures.flatMap(\.event.nodes)
    let hasLostListedNode = departed.contains { names[$0] != nil }
    if hasLostListedNode || hasLostQuorum(besides: nil) { return nil }
    let hasLostOnlyLinks = departed.isEmpty && !linkLosses.isEmpty
    guard hasLostOnlyLinks else { return recentChange }
    // A change can remove a link, but the link may also have failed just then.
    return Beginning(
      .change, at: recentChange.time,
      "\(recentChange.message), and a link went down; possible causes: \(causesOfLinkLoss)")
  }

  /// The change of the file shortly before the first sign, which need not be the cause.
  var recentChange: Beginning? { change(before: start) }

  /// The change that a node has loaded in the second in which it lost quorum, and no member.
  var changeOfVotes: Beginning? {
    let loss = signs.first { sign in
      guard sign.kind == .quorumLost else { return false }
      let sameSecond = events.filter { $0.node == sign.node && abs($0.time - sign.time) <= 1 }
      return sameSecond.contains { $0.kind == .reload && $0.time <= sign.time }
        && !sameSecond.contains { $0.kind == .membersLeft }
    }
    return loss.flatMap { change(before: $0.time) }
  }

  private func change(before time: Double) -> Beginning? {
    let justBefore = (time - Self.lead / 2)...time
    let recent = events.filter { justBefore.contains($0.time) }
    if let change = recent.last(where: { $0.kind == .change }) {
      let command = escaped(change.event.name ?? "")
      return Beginning(.change, at: change.time, "the file was changed by \"\(command)\"")
    }
    guard let reload = recent.last(where: { $0.kind == .reload }) else { return nil }
    return Beginning(.change, at: reload.time, "corosync reloaded its configuration")
  }

  /// The origin if a node has left, and was taken out of the file at once.
  ///
  /// `pvecm delnode` first kills the node's corosync, which looks like a power failure to the others.
  private var removalOfNode: Beginning? {
    guard let departure, departure.event.nodes.count == 1 else { return nil }
    let node = departure.event.nodes[0]
    let isInFile = names[node] != nil
    let isFollowedByReload = events.contains { entry in
      entry.kind == .reload && (0...10).contains(entry.time - departure.time)
    }
    guard !isInFile, isFollowedByReload else { return nil }
    return Beginning(.change, at: start, "\(name(node)) was removed from the cluster")
  }

  /// The origin if links were lost only to nodes whose logs were not read.
  private var lossOfUnaskedNodes: Beginning? {
    let lost = Set(linkLosses.flatMap(\.event.nodes))
    guard !lost.isEmpty, lost.isDisjoint(with: asked), departure != nil else { return nil }
    return Beginning(
      .silence, at: start,
      "\(names(lost)) stopped responding: power or network may have failed, but the logs there "
        + "were not read")
  }
}
