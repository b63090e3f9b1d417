extension QuorumSettings {
  /// The most nodes that are invented for a file without a nodelist.
  private static let inventedNodeLimit: UInt32 = 64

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
      members = (0..<min(expected / votes, Self.inventedNodeLimit)).map { position in
        let id = NodeID(rawValue: position + 1)
        return QuorumMember(id, label: "node \(id)", votes: votes)
      }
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
  static func id(of node: Node) -> NodeID { node.id?.value ?? derivedID(of: node) }

  /// The id that the daemon gives to a node without `nodeid` under udp or udpu: the node's IPv4
  /// address as a number.
  ///
  /// A node without such an address gets a placeholder, counted down from the highest id so that
  /// it is unlikely to be that of another node.
  private static func derivedID(of node: Node) -> NodeID {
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
      rest = rest.drop { $0.isASCII && $0.isWhitespace }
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
    // A missing algorithm means ffsplit, and an unknown one gives nil.
    let algorithm = device.net.algorithm.map { Algorithm(rawValue: $0.value) } ?? .ffsplit
    // To the daemon the highest number is the same as a missing key.
    let votes = device.votes.flatMap { $0.value == .max ? nil : $0.value }
    self.init(votes: votes, algorithm: isNet ? algorithm : nil)
    tieBreaker = device.net.tieBreaker.flatMap { DeviceTieBreaker($0.value) } ?? .lowest
    let written = device.net.keepsActivePartition?.value.lowercased()
    keepsActivePartition = !["off", "no", "0"].contains(written)
  }
}

/// The options in effect, some of which corosync turns on or off by itself.
extension QuorumSettings {
  /// True if `wait_for_all` is in effect; if that key is missing, it has the value of `two_node`.
  package var isWaitingForAll: Bool { waitForAll ?? twoNode }

  /// True if `two_node` is in effect; a tie breaker turns it off.
  package var isTwoNodeInEffect: Bool { twoNode && tieBreaker == .off }

  /// True if `last_man_standing` is in effect; a node with more than one vote turns it off.
  package var isLastManStandingInEffect: Bool {
    lastManStanding && !members.contains { $0.votes > 1 }
  }

  /// True if the daemons never expect fewer votes than they once did, until all have stopped.
  package var tracksExpectedVotes: Bool { expectedVotesTracking || allowDownscale }

  /// The tie breaker in effect.
  package var effectiveTieBreaker: AutoTieBreaker { isTieBreakerOdd ? .off : tieBreaker }

  /// True if a tie breaker is set, but the sum of the nodes' votes is odd and `wait_for_all` is
  /// off.
  ///
  /// The daemon then ignores the tie breaker or does not start.
  var isTieBreakerOdd: Bool {
    tieBreaker != .off && hasNodeList && votesOfNodes % 2 == 1 && !isWaitingForAll
  }

  /// True if each of two nodes needs the other one, because no option keeps one of them quorate.
  package var needsTwoNode: Bool {
    let isPair = hasNodeList && members.count == 2 && members.allSatisfy { $0.votes == 1 }
    let decidesTies = twoNode || tieBreaker != .off || device != nil
    let expectsBothVotes = expectedVotes == nil || expectedVotes == 2
    return isVoting && isPair && !decidesTies && expectsBothVotes
  }
}
