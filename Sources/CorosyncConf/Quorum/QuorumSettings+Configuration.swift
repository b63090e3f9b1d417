extension QuorumSettings {
  private static let madeUpLimit: UInt32 = 64

  /// Reads the settings as the daemon does when it starts.
  ///
  /// A file without a nodelist has only `expected_votes`. The nodes are then invented, at most 64:
  /// each has `quorum.votes` votes, and their ids start at 1.
  public init(_ configuration: Configuration) {
    let quorum = configuration.quorum
    var members = configuration.nodes.map { node in
      QuorumMember(Self.id(of: node), label: node.label, votes: node.voteCount)
    }
    if members.isEmpty, let expected = quorum.expectedVotes?.value {
      let votes = max(quorum.votes?.value ?? 1, 1)
      members = (0..<min(expected / votes, Self.madeUpLimit))
        .map { QuorumMember(NodeID(rawValue: $0 + 1), label: "node \($0 + 1)", votes: votes) }
    }
    self.init(members: members)
    hasNodeList = !configuration.nodes.isEmpty
    isVoting = quorum.provider?.value == "corosync_votequorum"
    expectedVotes = quorum.expectedVotes?.value
    twoNode = quorum.twoNode?.value ?? false
    waitForAll = quorum.waitForAll?.value
    if quorum.autoTieBreaker?.value == true {
      tieBreaker = AutoTieBreaker(quorum.autoTieBreakerNode?.value)
    }
    lastManStanding = quorum.lastManStanding?.value ?? false
    lastManStandingWindow = quorum.lastManStandingWindow?.value ?? lastManStandingWindow
    allowDownscale = quorum.allowDownscale?.value ?? false
    expectedVotesTracking = quorum.expectedVotesTracking?.value ?? false
    device = quorum.device.map(QuorumDeviceSettings.init)
  }

  /// The id of a node, or the one that the daemon gives it.
  static func id(of node: Node) -> NodeID { node.id?.value ?? madeUpID(of: node) }

  /// The id that the daemon gives to a node without `nodeid` under udp or udpu: the node's IPv4
  /// address as a number.
  private static func madeUpID(of node: Node) -> NodeID {
    guard let address = node.addresses[.lowest],
      case .address(.v4(let number)) = IPOrHostName(address.value)
    else { return NodeID(rawValue: UInt32.max - UInt32(clamping: node.position)) }
    return NodeID(rawValue: number)
  }
}

extension AutoTieBreaker {
  /// Reads `auto_tie_breaker_node` as the daemon does; an invalid text turns the tie breaker off.
  init(_ text: String?) {
    switch text {
    case nil, "lowest": self = .lowest
    case "highest": self = .highest
    case let text?:
      let ids = Self.numbers(text)
      self = ids.isEmpty ? .off : .nodes(ids.map(NodeID.init(rawValue:)))
    }
  }

  /// The numbers at the start of a text, read one after another like strtol(3); 0 ends the list.
  private static func numbers(_ text: String) -> [UInt32] {
    var rest = Substring(text)
    var numbers: [UInt32] = []
    while true {
      rest = rest.drop { $0 == " " || ($0.isASCII && $0.isWhitespace) }
      let isNegative = rest.first == "-"
      if isNegative || rest.first == "+" { rest = rest.dropFirst() }
      let digits = rest.prefix { ("0"..."9").contains($0) }
      guard let number = Int64(digits), number != 0 else { return numbers }
      numbers.append(UInt32(truncatingIfNeeded: isNegative ? -number : number))
      rest = rest.dropFirst(digits.count)
    }
  }
}

extension QuorumDeviceSettings {
  init(_ device: QuorumDevice) {
    let isNet = device.model.value == "net"
    let algorithm = device.net.algorithm.map { Algorithm(rawValue: $0.value) } ?? .ffsplit
    // To the daemon the highest number is the same as a missing key.
    let votes = device.votes.flatMap { $0.value == .max ? nil : $0.value }
    self.init(votes: votes, algorithm: isNet ? algorithm : nil)
    tieBreaker = device.net.tieBreaker.flatMap { DeviceTieBreaker($0.value) } ?? .lowest
    keepsActivePartition = !["off", "no", "0"].contains(
      device.net.keepsActivePartition?.value.lowercased())
  }
}

/// The options in effect, some of which corosync turns on or off by itself.
extension QuorumSettings {
  /// True if `wait_for_all` is in effect; if that key is missing, it has the value of `two_node`.
  public var isWaitingForAll: Bool { waitForAll ?? twoNode }

  /// True if `two_node` is in effect; a tie breaker turns it off.
  public var isTwoNodeInEffect: Bool { twoNode && tieBreaker == .off }

  /// True if `last_man_standing` is in effect; a node with more than one vote turns it off.
  public var isLastManStandingInEffect: Bool {
    lastManStanding && !members.contains { $0.votes > 1 }
  }

  /// The tie breaker in effect.
  public var effectiveTieBreaker: AutoTieBreaker { isTieBreakerOdd ? .off : tieBreaker }

  /// True if a tie breaker is set, but the sum of the nodes' votes is odd and `wait_for_all` is
  /// off.
  ///
  /// The daemon then ignores the tie breaker or does not start.
  var isTieBreakerOdd: Bool {
    tieBreaker != .off && hasNodeList && votesOfNodes % 2 == 1 && !isWaitingForAll
  }

  /// True if each of two nodes needs the other one, because no option keeps one of them quorate.
  public var needsTwoNode: Bool {
    let isPair = hasNodeList && members.count == 2 && members.allSatisfy { $0.votes == 1 }
    let decidesTies = twoNode || tieBreaker != .off || device != nil
    return isVoting && isPair && !decidesTies && (expectedVotes ?? 2) == 2
  }
}

// MARK: Votes

/// The votes and the quorum that votequorum counts if all nodes and the device are present.
public struct QuorumCount: Sendable, Hashable {
  /// The votes of the nodes and the device.
  public let votes: UInt32

  /// The expected votes.
  public let expectedVotes: UInt32

  /// The votes needed for quorum, cut to eight bits as in the daemon.
  public let quorum: UInt32

  /// True if the votes needed for quorum do not fit into eight bits.
  var isCut: Bool { Self.majority(of: expectedVotes) > UInt32(UInt8.max) }

  /// The smallest number that is more than half of `votes`.
  public static func majority(of votes: UInt32) -> UInt32 { (votes &+ 2) / 2 }
}

extension QuorumSettings {
  /// The votes if all nodes and the device are present.
  ///
  /// Takes time linear in the number of nodes. For partitions, use ``QuorumCluster``.
  public var count: QuorumCount {
    let node = members.isEmpty ? nil : Votequorum(amongAllOf: self)
    return QuorumCount(
      votes: votesOfNodes &+ (votesOfDevice ?? 0), expectedVotes: node?.expected ?? 0,
      quorum: node.map { UInt32($0.quorum) } ?? 0)
  }

  /// The sum of the nodes' votes, which wraps at 32 bits as in the daemon.
  public var votesOfNodes: UInt32 { members.reduce(0) { $0 &+ $1.votes } }

  /// True if the nodes have one vote on average, so that the daemon can compute the device's votes.
  var hasOneVotePerNode: Bool { UInt32(clamping: members.count) == votesOfNodes }

  /// The votes that the daemon computes for a device without `votes`; 0 if it computes none.
  var deviceVotesAdded: UInt32 {
    guard let device, device.votes == nil, expectedVotes == nil, hasOneVotePerNode, !members.isEmpty
    else { return 0 }
    return votesOfNodes &- 1
  }

  /// The votes of the device; nil if there is no device or the daemon can't compute its votes.
  public var votesOfDevice: UInt32? {
    guard let device else { return nil }
    return device.votes ?? (deviceVotesAdded > 0 ? deviceVotesAdded : nil)
  }
}

extension Votequorum {
  /// Makes the first node of a cluster in which all nodes and the device are present.
  fileprivate init(amongAllOf settings: QuorumSettings) {
    self.init(own: 0, of: settings)
    let expected = rules.expected
    for (place, member) in settings.members.enumerated() {
      update(place) { $0 = Peer(state: .member, votes: member.votes, expected: expected) }
    }
    setFlag(.deviceVotes, settings.device != nil && settings.deviceFault == nil)
    recalculate(allowDecrease: true, byCurrentNodes: false)
  }
}

// MARK: Faults

/// Settings that corosync or corosync-qdevice refuses; the messages about them are in the rules.
///
/// Source: the daemon's `votequorum_readconfig`; corosync-qdevice(8).
extension QuorumSettings {
  /// A reason why corosync does not start with the settings.
  ///
  /// A reload still accepts such settings.
  public enum StartFault: Sendable, Hashable {
    /// An option that can't be used with a quorum device; the text is the name of its key.
    case optionWithDevice(String)
    /// `auto_tie_breaker` with `last_man_standing`, if the number of votes is odd and
    /// `wait_for_all` is off.
    case tieBreakerWithLastManStanding
    /// The device has no `votes`, and the daemon can't compute them.
    case deviceVotesMissing
    /// The device's votes leave fewer than two of `expected_votes` for the nodes.
    case deviceVotesTooHigh
  }

  /// All reasons why corosync does not start; empty if it does.
  public var startFaults: [StartFault] {
    guard isVoting else { return [] }
    var faults: [StartFault] = []
    if isTieBreakerOdd && lastManStanding { faults.append(.tieBreakerWithLastManStanding) }
    guard let device else { return faults }
    let options = [
      ("two_node", twoNode), ("last_man_standing", lastManStanding),
      ("auto_tie_breaker", effectiveTieBreaker != .off), ("allow_downscale", allowDownscale),
    ]
    for (name, isOn) in options where isOn { faults.append(.optionWithDevice(name)) }
    if device.votes == nil, expectedVotes != nil || !hasOneVotePerNode {
      faults.append(.deviceVotesMissing)
    }
    if let expectedVotes, let votes = device.votes, votes > 0,
      Int32(bitPattern: expectedVotes &- votes) < 2
    {
      faults.append(.deviceVotesTooHigh)
    }
    return faults
  }

  /// The reason why corosync-qdevice never casts the device's votes.
  enum DeviceFault: Hashable {
    /// corosync-qdevice does not have the model or algorithm.
    case unknown
    /// The algorithm is ffsplit, but the device or a node does not have exactly one vote.
    case ofDeviceVotes, ofNodeVotes
    /// The algorithm is 2nodelms, but there are not exactly two nodes.
    case ofNodeCount
  }

  /// The reason why the device's votes are never cast; nil if they are or if there is no device.
  var deviceFault: DeviceFault? {
    guard let device else { return nil }
    switch device.algorithm {
    case nil: return .unknown
    case .ffsplit where device.votes != 1: return .ofDeviceVotes
    case .ffsplit where members.contains { $0.votes != 1 }: return .ofNodeVotes
    case .twoNodeLMS where members.count != 2: return .ofNodeCount
    default: return nil
    }
  }
}
