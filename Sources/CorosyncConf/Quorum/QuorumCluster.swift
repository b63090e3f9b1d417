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
package struct QuorumCluster: Sendable {
  /// The settings with which the nodes start.
  package let settings: QuorumSettings

  /// The state of each running node, by its *place*, which is its index in `settings.members`.
  ///
  /// Nodes in the same state form a *kind*, of which only one node is simulated, its *example*.
  /// Before something happens to only some nodes of a kind, `divide` has to split that kind.
  var nodes: VotequorumOfAllNodes

  /// The places of the running nodes, in groups that see each other; empty if no node runs.
  private(set) var groups: [[Int]] = []

  /// The server of the quorum device; nil if there is none to simulate.
  var device: SimulatedQnetd?

  /// The settings that the nodes read at their last start or reload.
  private var loadedSettings: QuorumSettings

  /// Creates a cluster in which no node runs yet.
  package init(_ settings: QuorumSettings) {
    self.settings = settings
    loadedSettings = settings
    nodes = VotequorumOfAllNodes(count: settings.members.count)
    let hasWorkingDevice = settings.device != nil && settings.deviceFault == nil
    device = hasWorkingDevice ? SimulatedQnetd() : nil
  }

  /// Creates a cluster in which all nodes run, and see each other and the device.
  package static func running(_ settings: QuorumSettings) -> QuorumCluster {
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
  package mutating func form(_ partition: [Set<NodeID>], device reach: Set<NodeID>? = nil) {
    let newGroups = places(of: partition)
    separate(into: newGroups)
    for group in newGroups {
      let stopped = group.filter { nodes[$0] == nil }
      start(stopped, areAlone: stopped.count == group.count)
    }
    let changed = newGroups.filter(isNewMembership)
    groups = newGroups

    // The device is asked while the memberships form, and again when they are complete.
    for group in changed { beginMembership(group) }
    var connected: Set<Int> = []
    if device != nil {
      connected = Set(newGroups.joined().filter { isNode(at: $0, among: reach) })
      askDevice(connected, changed: Set(changed.joined()))
    }
    for group in changed { nodes.change(nodes.kinds(of: group)) { $0.finishMembership() } }
    askDevice(connected, changed: [])
  }

  /// Stops the nodes that are in no group, and splits the kinds whose nodes get into different
  /// groups.
  private mutating func separate(into newGroups: [[Int]]) {
    var groupOfPlace = [Int?](repeating: nil, count: settings.members.count)
    for (number, group) in newGroups.enumerated() {
      for place in group { groupOfPlace[place] = number }
    }
    device?.disconnect(nodes.places.filter { groupOfPlace[$0] == nil })
    nodes.divide { groupOfPlace[$0] }
    if newGroups.contains(where: losesAndGains) { nodes.simulateEachSeparately() }
  }

  private func isNewMembership(_ group: [Int]) -> Bool {
    nodes.kinds(of: group).contains { nodes.examples[$0].members != group }
  }

  /// True if nodes of a group lose members and gain others, so that the order of messages matters.
  private func losesAndGains(_ group: [Int]) -> Bool {
    let members = Set(group)
    return nodes.kinds(of: group).contains { kind in
      let former = nodes.examples[kind].members
      if former == group { return false }
      let losesMembers = !members.isSuperset(of: former)
      return losesMembers && !members.isSubset(of: former)
    }
  }

  /// True if the node at a place has one of the ids; nil stands for all ids.
  private func isNode(at place: Int, among ids: Set<NodeID>?) -> Bool {
    ids.map { $0.contains(settings.members[place].id) } ?? true
  }

  /// Shuts nodes down cleanly; without `allow_downscale` this is like a failure.
  package mutating func leave(_ ids: Set<NodeID>) {
    for place in nodes.places where ids.contains(settings.members[place].id) {
      guard nodes[place]?.rules.allowsDownscale == true else { continue }
      nodes.divide { $0 == place }
      nodes.change(nodes.kinds(of: [place])) { $0.setFlag(.leaving, true) }
      sendNodeInfo(from: { $0 == place })
    }
    form(partition.map { $0.subtracting(ids) })
  }

  /// Ends the window of `last_man_standing` on all nodes.
  package mutating func passWindow() {
    nodes.change { if $0.isLastManTimerSet { $0.endLastManWindow() } }
    if let device { askDevice(device.connected, changed: []) }
  }

  /// Reloads all running nodes with new settings for the same nodes; the membership stays.
  ///
  /// Votes and expected votes change at once, but not the options that are read only at a start.
  /// Nodes that are missing in the new settings keep running with their votes.
  package mutating func reload(_ new: QuorumSettings) {
    loadedSettings = new
    // The order of the messages matters during a reload, so equal nodes can end in different
    // states: one may lose quorum for a moment, while another has heard of the new votes in time.
    nodes.simulateEachSeparately()
    let beforeReload = nodes
    nodes.change { $0.reload(new, startedWith: settings) }
    sendNodeInfo(from: { _ in true })
    // Each node also tells its group if its own votes or its expected votes have changed.
    for group in groups {
      let kinds = nodes.kinds(of: group)
      for place in group {
        guard let old = beforeReload[place], let now = nodes[place] else { continue }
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
  package var partition: [Set<NodeID>] {
    groups.map { Set($0.map { settings.members[$0].id }) }
  }

  /// The decision of each group, in the order of ``partition``.
  package var verdicts: [QuorumVerdict] { groups.map { verdict(of: $0) } }

  private func verdict(of group: [Int]) -> QuorumVerdict {
    let quorate = settings.isVoting ? group.filter(nodes.isQuorate) : group
    // The numbers are those of one node, a quorate one if there is any.
    let speaker = (quorate.first ?? group.first).flatMap { nodes[$0] }
    return QuorumVerdict(
      nodes: group.map { settings.members[$0].id },
      quorate: quorate.map { settings.members[$0].id },
      votes: speaker?.totalVotes ?? 0,
      expectedVotes: speaker?.expected ?? 0,
      quorum: UInt32(speaker?.quorum ?? 0),
      hasDeviceVotes: speaker?.hasDeviceVotes ?? false,
      waitsForAll: speaker?.isWaitingForAll ?? false)
  }

  /// True if there is a group in which all nodes are quorate.
  package var hasQuorum: Bool { verdicts.contains(where: \.isQuorate) }
}

extension QuorumCluster {
  /// Returns the places in each group; a node counts only in its first group, and no group is
  /// empty.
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
    let tieBreakers = Set(VotequorumSettingsOfNode(settings).listed.compactMap(\.self))
    let placesBySettings = Dictionary(grouping: places) { place in
      NodeStartSettings(
        votes: settings.members[place].votes,
        tieBreakerPlace: tieBreakers.contains(place) ? place : nil)
    }
    for equalNodes in placesBySettings.values.sorted(by: { $0[0] < $1[0] }) {
      let example = started(at: equalNodes[0])
      // Equal nodes can still get different states. A node that is quorate alone remembers itself
      // as the node that breaks ties. A node that joins running nodes hears of their quorum either
      // before or after its own message.
      let canDiffer = example.isQuorate || !areAlone
      if canDiffer {
        for place in equalNodes { nodes.start(started(at: place), at: [place]) }
      } else {
        nodes.start(example, at: equalNodes)
      }
    }
  }

  /// Nodes for which this is equal start in the same state.
  private struct NodeStartSettings: Hashable {
    let votes: UInt32

    /// The node's place if `auto_tie_breaker_node` lists it; otherwise nil.
    let tieBreakerPlace: Int?
  }

  /// Returns a node that has just started, and has formed a membership by itself.
  private func started(at place: Int) -> Votequorum {
    var node = Votequorum(own: place, of: settings)
    let isMasterWinsSet = settings.device?.masterWins ?? false
    if isMasterWinsSet, device != nil { node.setFlag(.masterWins, true) }
    node.beginMembership([place])
    node.receive(node.nodeInfo)
    node.finishMembership()
    return node
  }

  /// Begins a new membership: all members receive the message of each member, in the same order.
  private mutating func beginMembership(_ group: [Int]) {
    let kinds = nodes.kinds(of: group)
    nodes.change(kinds) { $0.beginMembership(group) }
    for info in group.compactMap({ nodes.info(of: $0) }) { deliver(info, toKinds: kinds) }
  }

  private mutating func deliver(_ info: Votequorum.NodeInfoMessage, toKinds kinds: [Int]) {
    nodes.change(kinds) { node in
      node.receive(info)
      node.receiveDevice(info)
    }
  }

  /// Sends the messages of some nodes to their groups, one after another.
  private mutating func sendNodeInfo(from isSender: (Int) -> Bool) {
    for group in groups {
      let kinds = nodes.kinds(of: group)
      for place in group where isSender(place) {
        if let info = nodes.info(of: place) { deliver(info, toKinds: kinds) }
      }
    }
  }

  /// Lets corosync-qnetd decide; `changed` are the nodes with a new membership.
  private mutating func askDevice(_ connected: Set<Int>, changed: Set<Int>) {
    guard let deviceSettings = loadedSettings.device, var server = device else { return }
    let view = SimulatedQnetd.ReportedMemberships(
      groups: groups, connected: connected, changed: changed,
      quorate: Set(nodes.places.filter(nodes.isQuorate)),
      ids: settings.members.map(\.id), waitsForAll: settings.waitForAll ?? false,
      settings: deviceSettings)
    let casting = server.votes(in: view)
    device = server
    setDeviceVotes(on: casting)
  }

  /// Gives the device's votes to exactly these nodes; those for which that is new tell the others.
  private mutating func setDeviceVotes(on casting: Set<Int>) {
    nodes.divide { casting.contains($0) }
    // The vote is set on the example of each kind, whose place is `own`.
    var changedExamples: Set<Int> = []
    for place in nodes.examples.map(\.own) {
      nodes.change(nodes.kinds(of: [place])) { node in
        if node.setDeviceVote(casting.contains(place)) { changedExamples.insert(place) }
      }
    }
    if changedExamples.isEmpty { return }
    // All nodes of a changed kind send a message, not only its example.
    let changed = nodes.places.filter { place in
      guard let example = nodes[place] else { return false }
      return changedExamples.contains(example.own)
    }
    let senders = Set(changed)
    sendNodeInfo(from: { senders.contains($0) })
  }
}
