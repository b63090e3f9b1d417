/// The state and the decisions of votequorum on one node.
///
/// Follows the daemon's exec/votequorum.c step by step, with its oddities: the quorum has eight
/// bits, votes have 32, and each node has its own idea of the votes that all others expect. Nodes
/// are identified by their place among the members of the settings, which are sorted by id.
struct Votequorum: Sendable, Hashable {
  /// The state of a node, as this node knows it.
  struct Peer: Sendable, Hashable {
    var state = PeerState.unknown
    var votes: UInt32 = 0
    var expected: UInt32 = 0
    var flags: Flags = []
  }

  enum PeerState: Sendable, Hashable { case unknown, member, dead, leaving }

  struct Flags: OptionSet, Sendable, Hashable {
    let rawValue: UInt8
    static let quorate = Flags(rawValue: 1)
    static let leaving = Flags(rawValue: 2)
    static let waiting = Flags(rawValue: 4)
    static let first = Flags(rawValue: 8)
    static let deviceVotes = Flags(rawValue: 16)
    static let masterWins = Flags(rawValue: 32)
  }

  /// The message that a node sends about itself.
  struct NodeInfoMessage: Sendable, Hashable {
    let node: Int
    let votes: UInt32
    let expected: UInt32
    let flags: Flags
    /// The votes of the device, which the daemon sends in a separate message.
    let deviceVotes: UInt32
  }

  private(set) var own: Int
  var rules: VotequorumSettingsOfNode

  /// The state of each node, by place; change everything but flags only through ``update(_:_:)``.
  private(set) var peers: [Peer]
  private(set) var present = MemberTotals()
  var deviceVotes: UInt32
  var isQuorate = false
  var quorum: UInt8 = 0
  var isWaiting: Bool
  var lastManStanding: Bool
  var isLastManTimerSet = false
  var lowest: Int?
  var highest: Int?
  var members: [Int] = []
  var previousMembers: [Int] = []
  var barrier: UInt32
  var trackingBarrier: UInt32 = 0

  init(own: Int, of settings: QuorumSettings) {
    self.own = own
    rules = VotequorumSettingsOfNode(settings)
    peers = Array(repeating: Peer(), count: settings.members.count)
    deviceVotes = rules.deviceVotes
    isWaiting = rules.waitsForAll
    lastManStanding = settings.lastManStanding
    barrier = rules.expected
    let peer = Peer(
      state: .member, votes: settings.members[own].votes, expected: rules.expected,
      flags: isWaiting ? [.first, .waiting] : .first)
    update(own) { $0 = peer }
    recalculate(allowDecrease: false, byCurrentNodes: false)
  }

  var expected: UInt32 {
    get { peers[own].expected }
    set { update(own) { $0.expected = newValue } }
  }

  var nodeInfo: NodeInfoMessage { nodeInfo(at: own) }

  /// The message that the node at `place` sends about itself, if its state is equal to this one.
  func nodeInfo(at place: Int) -> NodeInfoMessage {
    NodeInfoMessage(
      node: place, votes: peers[own].votes, expected: expected, flags: peers[own].flags,
      deviceVotes: deviceVotes)
  }

  /// The state of the node at `place`, which must have the same votes as this node and must always
  /// have been together with it.
  func seen(from place: Int) -> Votequorum {
    guard place != own else { return self }
    var other = self
    other.own = place
    other.peers.swapAt(own, place)
    return other
  }

  /// The votes that this node counts, with those of the device if it casts them.
  var totalVotes: UInt32 {
    peers[own].flags.contains(.deviceVotes) ? present.votes &+ deviceVotes : present.votes
  }

  /// Changes the known state of a node, and keeps the sums in ``present`` up to date.
  mutating func update(_ index: Int, _ change: (inout Peer) -> Void) {
    let old = peers[index]
    change(&peers[index])
    present.replace(old, by: peers[index])
  }

  mutating func setFlag(_ flag: Flags, _ isSet: Bool) {
    if isSet { peers[own].flags.insert(flag) } else { peers[own].flags.remove(flag) }
  }

  mutating func highestExpected() -> UInt32 {
    if let highest = present.highestExpected { return highest }
    let highest = peers.reduce(0) { $1.state == .member ? max($0, $1.expected) : $0 }
    present.highestExpected = highest
    return highest
  }

  /// The sums over all members, which are kept because a large cluster needs them often.
  struct MemberTotals: Sendable, Hashable {
    private(set) var votes: UInt32 = 0
    private(set) var count: UInt32 = 0

    /// The highest expected votes of any member; nil if the value has to be computed again.
    var highestExpected: UInt32? = 0

    mutating func replace(_ old: Peer, by new: Peer) {
      if old.state == .member {
        votes &-= old.votes
        count -= 1
        let isLess = new.state != .member || new.expected < old.expected
        if isLess && old.expected == highestExpected { highestExpected = nil }
      }
      if new.state == .member {
        votes &+= new.votes
        count += 1
        highestExpected = highestExpected.map { max($0, new.expected) }
      }
    }
  }
}

/// The rules that the votequorum of a node follows after it has read its configuration.
///
/// Source: the daemon's `votequorum_readconfig`.
struct VotequorumSettingsOfNode: Sendable, Hashable {
  let expected: UInt32
  let deviceVotes: UInt32
  let twoNode: Bool
  let waitsForAll: Bool
  let tieBreaker: AutoTieBreaker
  let allowsDownscale: Bool
  let tracksExpectedVotes: Bool

  /// The places of the nodes in `auto_tie_breaker_node`; nil for an id that no node has.
  let listed: [Int?]

  /// Reads the settings at a start, or at a reload of a `running` node that started among `places`.
  init(_ settings: QuorumSettings, places: [QuorumMember]? = nil, running: Votequorum? = nil) {
    waitsForAll = settings.isWaitingForAll
    allowsDownscale = settings.allowDownscale
    tracksExpectedVotes = settings.expectedVotesTracking || settings.allowDownscale
    twoNode = settings.isTwoNodeInEffect
    tieBreaker = settings.effectiveTieBreaker
    if case .nodes(let ids) = tieBreaker {
      listed = ids.map { id in (places ?? settings.members).firstIndex { $0.id == id } }
    } else {
      listed = []
    }
    deviceVotes = settings.device == nil ? 0 : settings.votesOfDevice ?? running?.deviceVotes ?? 0
    let written = tracksExpectedVotes ? running?.trackingBarrier ?? 0 : settings.expectedVotes ?? 0
    expected = written != 0 ? written : settings.votesOfNodes &+ settings.deviceVotesAdded
  }
}
