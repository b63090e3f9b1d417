/// Checks that a change of the votes in a running cluster can't cause split brain.
///
/// While a change is loaded or undone, some nodes run the old file and some the new one. If the
/// network splits between them at that moment, each part counts the votes by its own file. So every
/// set of nodes that has quorum by one file must overlap every set that has it by the other. A
/// change that breaks this rule is a *jump*.
struct QuorumOverlapCheck {
  /// A node or the quorum device, which votes for only one part.
  private enum NodeOrDevice: Hashable {
    case node(NodeID)
    case device
  }

  private let old: QuorumSettings
  private let new: QuorumSettings

  /// The voters that vote for the members now.
  private let present: Set<NodeOrDevice>

  /// The voters that may vote for some part during the change.
  private let possible: [NodeOrDevice]

  /// Returns nil if the change can't lead to two quorate parts that neither file allows by itself.
  ///
  /// With `two_node`, a split leaves both nodes quorate before or after the change too.
  init?(from old: Configuration, to new: Configuration, cluster: ClusterState?) {
    let before = QuorumSettings(old)
    var after = QuorumSettings(new)
    // The tie breaker is only read at a start.
    after.tieBreaker = before.tieBreaker
    guard before != after, Self.needsMajority(before), Self.needsMajority(after) else { return nil }
    self.old = before
    self.new = after
    let staying = before.ids.intersection(after.ids)
    let members = cluster?.joinedIDs ?? staying
    // A removed node is off unless it is a member. A single new node is started after the change,
    // but several come from a prepared file, with which they may run already.
    let added = after.ids.subtracting(before.ids)
    let mayRunAlready = added.count > 1 ? added : []
    let nodes = staying.union(members).union(mayRunAlready)
    let assumedVote: ClusterState.DeviceVote = before.device == nil ? .missing : .cast
    let vote = cluster?.quorum?.device ?? assumedVote
    var present = Set(members.map(NodeOrDevice.node))
    if vote == .cast { present.insert(.device) }
    self.present = present
    var possible = nodes.sorted().map(NodeOrDevice.node)
    if before.device != nil || vote != .missing { possible.append(.device) }
    self.possible = possible
  }

  /// True if a part is quorate only with a majority of the votes of known nodes.
  private static func needsMajority(_ settings: QuorumSettings) -> Bool {
    guard settings.isVoting, settings.hasNodeList else { return false }
    // `isCut` means that the quorum has overflowed its eight bits, and is less than a majority.
    return !settings.isTwoNodeInEffect && !settings.count.isCut
  }

  /// Nodes that have quorum with the new file while others have it with the old one; nil if there
  /// are none.
  var jump: [NodeID]? { Self.jump(from: old, to: new, among: possible) }

  /// True if the present members alone can form two such parts.
  var dividesMembers: Bool {
    Self.jump(from: old, to: new, among: possible.filter(present.contains)) != nil
  }
}

// MARK: Two majorities

extension QuorumOverlapCheck {
  /// The weight of each voter, and the weight that gives quorum.
  ///
  /// Weights count half votes, so that the tie breaker can be half a vote: a vote weighs 2, and the
  /// node that breaks ties weighs 1 more. With 4 nodes the quorum is 3 votes, and the needed weight
  /// is 5, which two nodes reach only if one of them breaks ties.
  private struct VotesWithTieBreak {
    let weights: [NodeOrDevice: Int]
    let needed: Int

    init(_ settings: QuorumSettings) {
      var weights = QuorumOverlapCheck.votes(in: settings).mapValues { 2 * $0 }
      if settings.deviceFault != nil { weights[.device] = nil }
      let count = settings.count
      if count.expectedVotes.isMultiple(of: 2), let node = settings.nodeThatBreaksTies {
        weights[.node(node), default: 0] += 1
      }
      self.weights = weights
      needed = max(2 * Int(count.quorum) - 1, 0)
    }

    subscript(voter: NodeOrDevice) -> Int { weights[voter] ?? 0 }

    func hasQuorum(_ voters: some Sequence<NodeOrDevice>) -> Bool {
      voters.reduce(0) { $0 + self[$1] } >= needed
    }
  }

  private static func votes(in settings: QuorumSettings) -> [NodeOrDevice: Int] {
    var votes = Dictionary(
      settings.members.map { (NodeOrDevice.node($0.id), Int($0.votes)) }, uniquingKeysWith: +)
    votes[.device] = settings.votesOfDevice.map { Int($0) }
    return votes
  }

  /// Returns the nodes of a part that has quorum by `new` while the other voters have it by `old`.
  private static func jump(
    from old: QuorumSettings, to new: QuorumSettings, among voters: [NodeOrDevice]
  ) -> [NodeID]? {
    let old = VotesWithTieBreak(old)
    let new = VotesWithTieBreak(new)
    guard let part = lightestQuoratePart(of: voters, quorateBy: new, lightestBy: old) else {
      return nil
    }
    let others = voters.filter { !part.contains($0) }
    guard old.hasQuorum(others) else { return nil }
    var nodes: [NodeID] = []
    for case .node(let id) in part { nodes.append(id) }
    return nodes.sorted()
  }

  /// Returns the voters with quorum by `new` that weigh least by `old`; nil if none have quorum.
  ///
  /// That part leaves the most old weight to the others. Finding it is a knapsack problem, in which
  /// a voter's new weight is its gain and its old weight is its cost. The table is small because
  /// the quorum has only eight bits.
  private static func lightestQuoratePart(
    of voters: [NodeOrDevice], quorateBy new: VotesWithTieBreak, lightestBy old: VotesWithTieBreak
  ) -> Set<NodeOrDevice>? {
    let candidates = voters.filter { new[$0] > 0 }
    // `leastCost[weight]`: the lowest cost at which the candidates so far gain at least `weight`;
    // nil if they can't.
    var leastCost: [Int?] = [0] + Array(repeating: nil, count: new.needed)
    // `isTaken[candidate][weight]`: true if that candidate has lowered `leastCost[weight]`.
    var isTaken: [[Bool]] = []
    for voter in candidates {
      let gain = new[voter]
      let cost = old[voter]
      var row = Array(repeating: false, count: leastCost.count)
      // From the highest weight down, so that `costOfRest` never includes this voter already.
      for weight in leastCost.indices.reversed() {
        guard let costOfRest = leastCost[max(weight - gain, 0)] else { continue }
        let costWithVoter = costOfRest + cost
        if let costWithout = leastCost[weight], costWithout <= costWithVoter { continue }
        leastCost[weight] = costWithVoter
        row[weight] = true
      }
      isTaken.append(row)
    }
    guard leastCost[new.needed] != nil else { return nil }

    // Walks back through the candidates to collect those of the best part.
    var part = Set<NodeOrDevice>()
    var weight = new.needed
    for (voter, row) in zip(candidates, isTaken).reversed() where row[weight] {
      part.insert(voter)
      weight = max(weight - new[voter], 0)
    }
    return part
  }
}

// MARK: Steps

extension QuorumOverlapCheck {
  /// The settings to load before the new ones, so that no reload has a ``jump``; nil if there are
  /// none with which the members keep their quorum.
  ///
  /// They have the nodes and the device of the old file. The votes of new nodes are only expected.
  var stages: [QuorumSettings]? {
    guard VotesWithTieBreak(old).hasQuorum(present) else { return nil }
    var stages: [QuorumSettings] = []
    var remainingPath = path[...]
    // Each round goes as far along the path as one reload safely can.
    while true {
      let loaded = stages.last ?? old
      func isSafe(_ stage: QuorumSettings) -> Bool {
        Self.jump(from: loaded, to: stage, among: possible) == nil
      }
      if isSafe(new) { return stages }
      // A binary search finds how far the stages are safe. It does not look at each of them, so the
      // chosen one is checked again.
      let reachable = remainingPath.prefix(remainingPath.prefixCount(where: isSafe))
      guard let farthest = reachable.lastIndex(where: { isUsable($0) && isSafe($0) }) else {
        return nil
      }
      stages.append(remainingPath[farthest])
      remainingPath = remainingPath[(farthest + 1)...]
    }
  }

  /// The settings between the old and the new ones, each one vote away from the one before.
  ///
  /// The changes that help the members keep their quorum come first.
  private var path: [QuorumSettings] {
    var votes = Self.votes(in: old)
    let goal = Self.votes(in: new)
    let voters = old.ids.union(new.ids).sorted().map(NodeOrDevice.node) + [.device]
    var path: [QuorumSettings] = []
    // First the present voters gain votes and the absent ones lose them; then the reverse.
    let phases = [
      (isPresent: true, change: 1), (isPresent: false, change: -1),
      (isPresent: true, change: -1), (isPresent: false, change: 1),
    ]
    for (isPresent, change) in phases {
      for voter in voters where present.contains(voter) == isPresent {
        // The length is limited, because a file can have billions of votes.
        while path.count < 1024 {
          let missing = goal[voter, default: 0] - votes[voter, default: 0]
          guard missing.signum() == change else { break }
          votes[voter, default: 0] += change
          path.append(settings(with: votes))
        }
      }
    }
    return path
  }

  /// Returns the old settings with these votes.
  private func settings(with votes: [NodeOrDevice: Int]) -> QuorumSettings {
    var settings = old
    for (place, member) in old.members.enumerated() {
      settings.members[place].votes = UInt32(clamping: votes[.node(member.id)] ?? 0)
    }
    settings.device?.votes = UInt32(clamping: votes[.device] ?? 0)
    // Without `expected_votes`, a node that is cut off expects only the votes of the listed nodes.
    // So the key is needed if the device or a new node has votes.
    let all = UInt32(clamping: votes.values.reduce(0, +))
    let hasVotesBeyondNodeList = all != settings.votesOfNodes
    if old.expectedVotes != nil || hasVotesBeyondNodeList { settings.expectedVotes = all }
    return settings
  }

  /// True if the cluster can run with a stage: it is valid and safe, and the members have quorum.
  private func isUsable(_ stage: QuorumSettings) -> Bool {
    let keepsDevice = stage.device?.votes != 0 && stage.deviceFault == old.deviceFault
    guard keepsDevice, stage.startFaults.isEmpty, !stage.count.isCut else { return false }
    return VotesWithTieBreak(stage).hasQuorum(present) && stage.danger == nil
  }
}

extension QuorumSettings {
  /// The node whose half keeps quorum if the whole cluster splits evenly; nil if there is none.
  fileprivate var nodeThatBreaksTies: NodeID? {
    switch effectiveTieBreaker {
    case .off: nil
    case .lowest: members.first?.id
    case .highest: members.last?.id
    case .nodes(let listed): listed.first(where: ids.contains)
    }
  }
}
