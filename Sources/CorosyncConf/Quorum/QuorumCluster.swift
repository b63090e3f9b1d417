/// A simulated cluster: its nodes fail, come back, split and join, and each decides as its daemon
/// would.
///
/// No node runs at first. Time passes only if the caller says so: a change of membership is
/// complete when the function returns, and ``passWindow()`` ends the window of `last_man_standing`.
///
/// The messages of the nodes arrive in the order of their ids, as they do if the token starts at
/// the lowest one. The order matters in one case: if a membership with `wait_for_all` loses a node
/// and gains another, the votes are enough only after the message of the new node. Source: the
/// daemon's exec/votequorum.c, exec/sync.c; corosync-qnetd's algorithms.
public struct QuorumCluster: Sendable {
  /// The settings with which the nodes start.
  public let settings: QuorumSettings

  private(set) var nodes: VotequorumOfAllNodes

  /// The groups of running nodes that see each other; empty if no node runs.
  ///
  /// A node is given by its place, which is its index in `settings.members`.
  private(set) var groups: [[Int]] = []
  var device: SimulatedQnetd?

  /// The settings that the nodes read at their last start or reload.
  private var current: QuorumSettings

  /// Creates a cluster in which no node runs yet.
  public init(_ settings: QuorumSettings) {
    self.settings = settings
    current = settings
    nodes = VotequorumOfAllNodes(count: settings.members.count)
    device = settings.deviceFault == nil ? settings.device.map { _ in SimulatedQnetd() } : nil
  }

  /// Creates a cluster in which all nodes run, and see each other and the device.
  public static func running(_ settings: QuorumSettings) -> QuorumCluster {
    var cluster = QuorumCluster(settings)
    cluster.form([settings.ids])
    return cluster
  }
}

extension QuorumCluster {
  /// Splits the cluster into partitions, given as groups of nodes.
  ///
  /// A node in a group starts if it did not run, and a node in no group dies. The nodes in `device`
  /// see the device; nil means all of them. Unknown ids are ignored, and a node in two groups
  /// belongs to the first one.
  public mutating func form(_ partition: [Set<NodeID>], device reach: Set<NodeID>? = nil) {
    let new = places(of: partition)
    var parts = [Int?](repeating: nil, count: settings.members.count)
    for (number, group) in new.enumerated() { for place in group { parts[place] = number } }
    device?.disconnect(nodes.places.filter { parts[$0] == nil })
    nodes.divide { parts[$0] }
    if new.contains(where: losesAndGains) { nodes.divide { $0 } }
    for group in new {
      let fresh = group.filter { nodes[$0] == nil }
      start(fresh, areAlone: fresh.count == group.count)
    }
    let changed = new.filter { group in
      nodes.kinds(of: group).contains { nodes.examples[$0].members != group }
    }
    groups = new
    for group in changed { beginMembership(group) }
    let connected = device == nil ? [] : Set(new.joined().filter { isSeen($0, by: reach) })
    if device != nil { askDevice(connected, changed: Set(changed.joined())) }
    for group in changed { nodes.change(nodes.kinds(of: group)) { $0.finishMembership() } }
    askDevice(connected, changed: [])
  }

  /// True if nodes of a group lose members and gain others, so that the order of messages matters.
  private func losesAndGains(_ group: [Int]) -> Bool {
    let members = Set(group)
    return nodes.kinds(of: group).contains { kind in
      let former = nodes.examples[kind].members
      return former != group && !members.isSuperset(of: former) && !members.isSubset(of: former)
    }
  }

  private func isSeen(_ place: Int, by reach: Set<NodeID>?) -> Bool {
    reach.map { $0.contains(settings.members[place].id) } ?? true
  }

  /// Shuts nodes down cleanly; without `allow_downscale` this is like a failure.
  public mutating func leave(_ ids: Set<NodeID>) {
    for place in nodes.places where ids.contains(settings.members[place].id) {
      guard nodes[place]?.rules.allowsDownscale == true else { continue }
      nodes.divide { $0 == place }
      nodes.change(nodes.kinds(of: [place])) { $0.setFlag(.leaving, true) }
      tellOthers { $0 == place }
    }
    form(partition.map { $0.subtracting(ids) })
  }

  /// Ends the window of `last_man_standing` on all nodes.
  public mutating func passWindow() {
    nodes.change { if $0.isLastManTimerSet { $0.endLastManWindow() } }
    if let device { askDevice(device.connected, changed: []) }
  }

  /// Reloads all running nodes with new settings for the same nodes; the membership stays.
  ///
  /// Votes and expected votes change at once, but not the options that are read only at a start.
  /// Nodes that are missing in the new settings keep running with their votes.
  public mutating func reload(_ new: QuorumSettings) {
    current = new
    // Each node is simulated separately from now on: one that loses its quorum for a moment gets it
    // back from a node that hears of the votes earlier.
    nodes.divide { $0 }
    let before = nodes
    nodes.change { $0.reload(new, startedWith: settings) }
    tellOthers { _ in true }
    for group in groups {
      let kinds = nodes.kinds(of: group)
      for place in group {
        guard let old = before[place], let now = nodes[place] else { continue }
        let votes = now.peers[place].votes
        let expected = now.rules.expected
        if votes != old.peers[place].votes {
          nodes.change(kinds) { $0.receiveVotes(votes, of: place) }
        }
        if expected != old.expected { nodes.change(kinds) { $0.receiveExpectedVotes(expected) } }
      }
    }
  }
}

extension QuorumCluster {
  /// The running nodes, in their groups.
  public var partition: [Set<NodeID>] {
    groups.map { Set($0.map { settings.members[$0].id }) }
  }

  /// The decision of each group, in the order of ``partition``.
  public var verdicts: [QuorumVerdict] { groups.map { verdict(of: $0) } }

  private func verdict(of group: [Int]) -> QuorumVerdict {
    let quorate = group.filter { !settings.isVoting || nodes[$0]?.isQuorate == true }
    let speaker = (quorate.first ?? group.first).flatMap { nodes[$0] }
    return QuorumVerdict(
      nodes: group.map { settings.members[$0].id },
      quorate: quorate.map { settings.members[$0].id },
      votes: speaker?.totalVotes ?? 0, expectedVotes: speaker?.expected ?? 0,
      quorum: UInt32(speaker?.quorum ?? 0),
      hasDeviceVotes: speaker?.peers[speaker?.own ?? 0].flags.contains(.deviceVotes) ?? false,
      waitsForAll: speaker.map { $0.rules.waitsForAll && $0.isWaiting } ?? false)
  }

  /// True if there is a group in which all nodes are quorate.
  public var hasQuorum: Bool { verdicts.contains(where: \.isQuorate) }
}

extension QuorumCluster {
  private func places(of partition: [Set<NodeID>]) -> [[Int]] {
    var isTaken = [Bool](repeating: false, count: settings.members.count)
    return partition.compactMap { group in
      let places = settings.members.indices.filter {
        !isTaken[$0] && group.contains(settings.members[$0].id)
      }
      for place in places { isTaken[place] = true }
      return places.isEmpty ? nil : places
    }
  }

  /// Starts nodes of one group; `areAlone` is true if no other node of the group runs.
  private mutating func start(_ places: [Int], areAlone: Bool) {
    let listed = Set(VotequorumSettingsOfNode(settings).listed.compactMap(\.self))
    let alike = Dictionary(grouping: places) { place in
      NodeStartSettings(
        votes: settings.members[place].votes, listed: listed.contains(place) ? place : nil)
    }
    for places in alike.values.sorted(by: { $0[0] < $1[0] }) {
      let example = started(at: places[0])
      // Two kinds of nodes are simulated one by one, because their states can differ. A node that
      // is quorate alone remembers itself as the node that breaks ties. A node that joins running
      // nodes hears of their quorum either before or after its own message.
      if example.isQuorate || !areAlone {
        for place in places { nodes.start(started(at: place), at: [place]) }
      } else {
        nodes.start(example, at: places)
      }
    }
  }

  private struct NodeStartSettings: Hashable {
    let votes: UInt32
    let listed: Int?
  }

  private func started(at place: Int) -> Votequorum {
    var node = Votequorum(own: place, of: settings)
    if settings.device?.masterWins == true && device != nil { node.setFlag(.masterWins, true) }
    node.beginMembership([place])
    node.receive(node.nodeInfo)
    node.finishMembership()
    return node
  }

  /// Begins a new membership: all members receive the message of each member, in the same order.
  private mutating func beginMembership(_ group: [Int]) {
    let kinds = nodes.kinds(of: group)
    nodes.change(kinds) { $0.beginMembership(group) }
    for info in group.compactMap({ nodes.info(of: $0) }) { tell(info, kinds) }
  }

  private mutating func tell(_ info: Votequorum.NodeInfoMessage, _ kinds: [Int]) {
    nodes.change(kinds) { node in
      node.receive(info)
      node.receiveDevice(info)
    }
  }

  /// Sends the messages of some nodes to their groups, one after another.
  private mutating func tellOthers(_ isSpeaking: (Int) -> Bool) {
    for group in groups {
      let kinds = nodes.kinds(of: group)
      for place in group where isSpeaking(place) {
        if let info = nodes.info(of: place) { tell(info, kinds) }
      }
    }
  }

  private mutating func askDevice(_ connected: Set<Int>, changed: Set<Int>) {
    guard let deviceSettings = current.device, var server = device else { return }
    let view = SimulatedQnetd.ReportedMemberships(
      groups: groups, connected: connected, changed: changed,
      quorate: Set(nodes.places.filter { nodes[$0]?.isQuorate == true }),
      ids: settings.members.map(\.id), waitsForAll: settings.waitForAll ?? false,
      settings: deviceSettings)
    let votes = server.votes(in: view)
    device = server
    nodes.divide { votes.contains($0) }
    var speakers: Set<Int> = []
    for place in nodes.examples.map(\.own) {
      nodes.change(nodes.kinds(of: [place])) { node in
        if node.setDeviceVote(votes.contains(place)) { speakers.insert(place) }
      }
    }
    if speakers.isEmpty { return }
    let speaking = Set(
      nodes.places.filter { place in nodes[place].map { speakers.contains($0.own) } ?? false })
    tellOthers { speaking.contains($0) }
  }
}

/// The quorum state of a partition.
public struct QuorumVerdict: Sendable, Hashable {
  /// The nodes of the group, sorted by id.
  public let nodes: [NodeID]

  /// The quorate nodes of the group: all or none, unless a device votes for some of them only.
  public let quorate: [NodeID]

  /// The votes of the nodes in the group, and of the device if it votes for them.
  public let votes: UInt32

  /// The votes that the nodes expect in this state.
  public let expectedVotes: UInt32

  /// The votes needed for quorum.
  public let quorum: UInt32

  /// True if the device votes for the group.
  public let hasDeviceVotes: Bool

  /// True if the group waits until all nodes have been present at once.
  public let waitsForAll: Bool

  /// True if all nodes of the group are quorate.
  public var isQuorate: Bool { !quorate.isEmpty && quorate.count == nodes.count }

  /// True if some nodes of the group are quorate and others are not.
  public var isDivided: Bool { !quorate.isEmpty && quorate.count < nodes.count }
}

// MARK: A cluster that runs

extension QuorumCluster {
  /// Makes the cluster as it is after it has loaded a change and the removed nodes are gone.
  ///
  /// Before the change the cluster ran with `old`. `state` is the report of one node from that
  /// time; nil means that all nodes ran.
  package init(loading new: Configuration, over old: Configuration, seen state: ClusterState?) {
    let running = QuorumSettings(old).withOptions(of: state?.quorum)
    self.init(loading: QuorumSettings(new), over: running, seen: state)
  }

  /// Makes the same cluster from the settings that it loads, and those that it ran before.
  init(loading after: QuorumSettings, over before: QuorumSettings, seen state: ClusterState?) {
    self = state.map { QuorumCluster(before, seen: $0) } ?? .running(before)
    let wereQuorate = before.members.indices.map { nodes[$0]?.isQuorate ?? false }
    reload(after)
    let staying = partition.map { $0.intersection(after.ids) }
    if staying == partition { return }
    form(staying)
    nodes.divide { wereQuorate[$0] }
    nodes.change { $0.hearLate(thatAllWereQuorate: wereQuorate[$0.own]) }
  }

  /// Makes a cluster in the state that one of its nodes reports.
  ///
  /// Assumes that all nodes were together once.
  ///
  /// Values that can differ from the settings are taken from the report, such as expected votes
  /// that were set by hand or by `last_man_standing`. The device keeps its current vote, because
  /// its server is not simulated.
  init(_ settings: QuorumSettings, seen state: ClusterState) {
    self = .running(settings)
    device = nil
    form([state.joinedIDs])
    guard let seen = state.quorum else { return }
    let isCasting = seen.totalVotes > settings.votes(of: state.joinedIDs)
    nodes.change { $0.adopt(seen, deviceVotes: isCasting) }
  }

  /// Makes the same cluster for further failures, after each of which the device decides anew.
  ///
  /// A device that does not vote now never does.
  init(_ settings: QuorumSettings, continuing state: ClusterState, hasDeviceVote: Bool) {
    self = .running(settings)
    form([state.joinedIDs])
    if !hasDeviceVote { device = nil }
    guard let seen = state.quorum else { return }
    let isCasting = device != nil
    nodes.change { node in
      node.adopt(seen, deviceVotes: isCasting)
      // The real nodes may have lost a tie that the simulated ones have won.
      if !seen.isQuorate { node.isQuorate = false }
    }
  }
}

extension Votequorum {
  /// Receives the new expected votes a second time, in a message that was delayed until after the
  /// loss of members.
  ///
  /// A reload closes the links to removed nodes, and the token can be lost on those links. The node
  /// that started the reload then sends its message only in the next membership.
  fileprivate mutating func hearLate(thatAllWereQuorate wereQuorate: Bool) {
    if wereQuorate && rules.waitsForAll { setWaiting(false) }
    receiveExpectedVotes(rules.expected)
  }

  fileprivate mutating func adopt(_ seen: ClusterState.QuorumState, deviceVotes: Bool) {
    setFlag(.deviceVotes, deviceVotes)
    if seen.isQuorate {
      // The group is quorate, so treat it as the winner of any tie, whichever nodes it lost before.
      previousMembers = members
      lowest = members.first
      highest = members.last
    }
    if rules.waitsForAll { setWaiting(!seen.isQuorate) }
    expectOfMembers(seen.expectedVotes)
    recalculate(allowDecrease: true, byCurrentNodes: false)
  }
}
