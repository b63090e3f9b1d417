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
    /// `wait_for_all` still withholds quorum.
    static let waiting = Flags(rawValue: 4)
    /// The node has not been in a membership with others since its start.
    static let first = Flags(rawValue: 8)
    /// The quorum device casts its votes on the node.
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

  /// The place of this node.
  private(set) var own: Int

  /// The settings that this node has loaded.
  var rules: VotequorumSettingsOfNode

  /// The state of each node, by place; change everything but flags only through ``update(_:_:)``.
  private(set) var peers: [Peer]

  /// The sums over the ``peers`` that are members now.
  private(set) var present = MemberTotals()

  /// The votes of the quorum device, whether it casts them or not.
  var deviceVotes: UInt32
  var isQuorate = false

  /// The votes needed for quorum.
  var quorum: UInt8 = 0

  /// The daemon's `wait_for_all_status`: true after a start or a loss of quorum, until all expected
  /// votes are present.
  var isWaiting: Bool

  /// True if `last_man_standing` is in effect; a member with several votes turns it off.
  var lastManStanding: Bool

  /// True while the window of `last_man_standing` runs, after which the expected votes are lowered.
  var isLastManTimerSet = false

  /// The places of the lowest and the highest member when the votes were last enough for quorum.
  var lowest: Int?
  var highest: Int?

  /// The places of the members, in ascending order, now and in the membership before.
  var members: [Int] = []
  var previousMembers: [Int] = []

  /// The expected votes below which `allow_downscale` does not go.
  var downscaleBarrier: UInt32

  /// The highest expected votes so far, for `expected_votes_tracking`.
  var trackingBarrier: UInt32 = 0

  init(own: Int, of settings: QuorumSettings) {
    self.own = own
    rules = VotequorumSettingsOfNode(settings)
    peers = Array(repeating: Peer(), count: settings.members.count)
    deviceVotes = rules.deviceVotes
    isWaiting = rules.waitsForAll
    lastManStanding = settings.lastManStanding
    downscaleBarrier = rules.expected
    let peer = Peer(
      state: .member, votes: settings.members[own].votes, expected: rules.expected,
      flags: isWaiting ? [.first, .waiting] : .first)
    update(own) { $0 = peer }
    recalculate(allowDecrease: false, byCurrentNodes: false)
  }

  /// The votes that this node expects.
  var expected: UInt32 {
    get { peers[own].expected }
    set { update(own) { $0.expected = newValue } }
  }

  var nodeInfo: NodeInfoMessage { nodeInfo(at: own) }

  /// The message of this node, as if an equal node at `place` had sent it.
  func nodeInfo(at place: Int) -> NodeInfoMessage {
    NodeInfoMessage(
      node: place, votes: peers[own].votes, expected: expected, flags: peers[own].flags,
      deviceVotes: deviceVotes)
  }

  /// Returns the state of an equal node at `place`: this state, with the two nodes swapped.
  ///
  /// That node must have the same votes as this one, and must always have been together with it.
  func seen(from place: Int) -> Votequorum {
    guard place != own else { return self }
    var other = self
    other.own = place
    other.peers.swapAt(own, place)
    return other
  }

  /// True if the quorum device casts its votes on this node.
  var hasDeviceVotes: Bool { peers[own].flags.contains(.deviceVotes) }

  /// True if `wait_for_all` withholds quorum.
  var isWaitingForAll: Bool { rules.waitsForAll && isWaiting }

  /// The votes that this node counts, with those of the device if it casts them.
  var totalVotes: UInt32 { hasDeviceVotes ? present.votes &+ deviceVotes : present.votes }

  /// Changes the known state of a node, and keeps the sums in ``present`` up to date.
  mutating func update(_ index: Int, _ change: (inout Peer) -> Void) {
    let old = peers[index]
    change(&peers[index])
    present.replace(old, by: peers[index])
  }

  mutating func setFlag(_ flag: Flags, _ isSet: Bool) {
    if isSet { peers[own].flags.insert(flag) } else { peers[own].flags.remove(flag) }
  }

  /// Returns the highest expected votes of any member, and caches them in ``present``.
  mutating func highestExpected() -> UInt32 {
    if let highest = present.highestExpected { return highest }
    var highest: UInt32 = 0
    for peer in peers where peer.state == .member { highest = max(highest, peer.expected) }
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
        // If the member with the highest value leaves or lowers it, the next highest is unknown.
        let leavesOrLowers = new.state != .member || new.expected < old.expected
        if leavesOrLowers && old.expected == highestExpected { highestExpected = nil }
      }
      if new.state == .member {
        votes &+= new.votes
        count += 1
        highestExpected = highestExpected.map { max($0, new.expected) }
      }
    }
  }
}
