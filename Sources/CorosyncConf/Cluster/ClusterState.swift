/// The state of a running cluster, as one of its nodes reports it.
public struct ClusterState: Sendable, Hashable, Codable {
  /// A node that is in the membership, or was in it since the local node started.
  public struct Member: Sendable, Hashable, Codable {
    /// The id of the node.
    public let id: NodeID

    /// True if the node is in the membership now.
    public let isJoined: Bool

    /// The `config_version` that the node announced last; nil if it has announced none.
    public let configVersion: UInt64?

    /// The number of times that the node has joined; nil if it is unknown.
    public let joinCount: UInt32?

    /// The addresses of the node when it first joined, as the daemon writes them; nil if unknown.
    public let addresses: String?

    /// Creates a member from the values that the running cluster reports.
    public init(
      id: NodeID, isJoined: Bool, configVersion: UInt64?, joinCount: UInt32? = nil,
      addresses: String? = nil
    ) {
      self.id = id
      self.isJoined = isJoined
      self.configVersion = configVersion
      self.joinCount = joinCount
      self.addresses = addresses
    }
  }

  /// A link from the local node to another node.
  public struct Link: Sendable, Hashable, Codable {
    /// The node at the other end.
    public let peer: NodeID
    /// The number of the link.
    public let number: LinkNumber
    /// True if the other end answers.
    public let isConnected: Bool

    /// The local node's address on the link; nil if it is unknown.
    public let localAddress: IPAddress?
    /// The other node's address on the link; nil if it is unknown.
    public let remoteAddress: IPAddress?

    /// Creates a link from the local node to another node.
    public init(
      peer: NodeID, number: LinkNumber, isConnected: Bool, localAddress: IPAddress? = nil,
      remoteAddress: IPAddress? = nil
    ) {
      self.peer = peer
      self.number = number
      self.isConnected = isConnected
      self.localAddress = localAddress
      self.remoteAddress = remoteAddress
    }
  }

  /// The vote of the quorum device for a node.
  public enum DeviceVote: String, Sendable, Hashable, Codable {
    /// The device casts its votes.
    case cast
    /// corosync-qdevice runs, but its server gives no vote or does not answer.
    case withheld
    /// No corosync-qdevice is connected to votequorum.
    case missing
  }

  /// The votes as votequorum reports them.
  public struct QuorumState: Sendable, Hashable, Codable {
    /// True if this partition is quorate.
    public let isQuorate: Bool

    /// The votes of all members, and of the device if it casts its votes.
    public let totalVotes: UInt32

    /// The expected votes: those of all nodes and the device together.
    public let expectedVotes: UInt32

    /// The votes needed for quorum.
    public let quorum: UInt32

    /// The vote of the quorum device for this node; nil if it was not looked up.
    public let device: DeviceVote?

    /// True if the daemon has started with `auto_tie_breaker`; nil if that was not looked up.
    package var hasTieBreaker: Bool?

    /// True if the daemon runs with `two_node`; nil if that was not looked up.
    package var hasTwoNode: Bool?

    /// True if the daemon runs with `wait_for_all`; nil if that was not looked up.
    package var hasWaitForAll: Bool?

    /// True if `wait_for_all` withholds quorum until all nodes have joined.
    package var isWaitingForAll: Bool {
      if isQuorate { return false }
      if let hasWaitForAll { return hasWaitForAll }
      // The option was not looked up, but nothing else withholds quorum from enough votes.
      return totalVotes >= quorum
    }

    /// Creates a state from the values that votequorum reports.
    public init(
      isQuorate: Bool, totalVotes: UInt32, expectedVotes: UInt32, quorum: UInt32,
      device: DeviceVote? = nil
    ) {
      self.isQuorate = isQuorate
      self.totalVotes = totalVotes
      self.expectedVotes = expectedVotes
      self.quorum = quorum
      self.device = device
    }
  }

  /// The id of the node that reports the state.
  public let localNode: NodeID

  /// The `config_version` that the node's daemon has loaded; nil if it has none.
  public let loadedVersion: UInt64?

  /// All known nodes, the local one included, sorted by id.
  public let members: [Member]

  /// The links to other nodes, sorted by node and number; empty for transports other than knet.
  public let links: [Link]

  /// The votes; nil if no quorum provider is loaded, so that every partition acts as quorate.
  public let quorum: QuorumState?

  /// The links to nodes that are not members; empty unless they were looked up.
  package var linksToOfflineNodes: [Link] = []

  /// Creates a state from the values that the daemon of one node reports.
  public init(
    localNode: NodeID, loadedVersion: UInt64?, members: [Member], links: [Link],
    quorum: QuorumState?
  ) {
    self.localNode = localNode
    self.loadedVersion = loadedVersion
    self.members = members.sorted { $0.id < $1.id }
    self.links = links.sorted { ($0.peer, $0.number) < ($1.peer, $1.number) }
    self.quorum = quorum
  }
}

/// Lookups for rules and drawings.
extension ClusterState {
  /// The nodes in the membership, sorted by id.
  public var joined: [Member] { members.filter(\.isJoined) }

  /// The ids of the nodes in the membership, the local one included.
  public var joinedIDs: Set<NodeID> { Set(joined.map(\.id)) }

  /// The connected links from the local node to each other node.
  ///
  /// A node without a connected link is missing.
  public var connectedLinks: [NodeID: Set<LinkNumber>] {
    Dictionary(grouping: links.filter(\.isConnected), by: \.peer)
      .mapValues { Set($0.map(\.number)) }
  }

  /// The state of each link from the local node to `peer`: true if the link is connected.
  ///
  /// Empty if no link to the node is known.
  public func connections(to peer: NodeID) -> [LinkNumber: Bool] {
    Dictionary(
      links.filter { $0.peer == peer }.map { ($0.number, $0.isConnected) },
      uniquingKeysWith: { $0 || $1 })
  }

  /// The address of a node on a link, even of the local node; nil if it is unknown.
  public func address(of node: NodeID, on number: LinkNumber) -> IPAddress? {
    let links = (links + linksToOfflineNodes).filter { $0.number == number }
    if node == localNode { return links.lazy.compactMap(\.localAddress).first }
    return links.first { $0.peer == node }?.remoteAddress
  }

  /// The addresses at both ends of all known links.
  package var addressesInUse: AddressTable {
    var table: AddressTable = [:]
    for link in links + linksToOfflineNodes {
      if let address = link.localAddress { table[localNode, default: [:]][link.number] = address }
      if let address = link.remoteAddress { table[link.peer, default: [:]][link.number] = address }
    }
    return table
  }

  /// The address that a node uses on a link, if the file has a different one.
  ///
  /// - Parameters:
  ///   - node: The node.
  ///   - number: The link.
  ///   - written: The address or host name in the file.
  /// - Returns: Nil if both are the same, or if they can't be compared, as with host names.
  public func address(
    of node: NodeID?, on number: LinkNumber, besides written: String
  ) -> IPAddress? {
    guard let node, let inFile = IPAddress(written)?.unmapped,
      let running = address(of: node, on: number), running.unmapped != inFile
    else { return nil }
    return running
  }
}
