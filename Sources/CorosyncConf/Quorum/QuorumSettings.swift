/// The quorum settings of a cluster, as votequorum and the quorum device read them.
///
/// These are the values in effect, from the file and the defaults; no daemon is asked.
/// They can also be made without a file, to try out a cluster. Source: the daemon's
/// `votequorum_readconfig`, corosync-qdevice(8).
public struct QuorumSettings: Sendable, Hashable {
  /// The nodes, sorted by id.
  ///
  /// An id occurs twice if the file has it twice, which corosync refuses.
  public var members: [QuorumMember]

  /// True if the nodes are from a nodelist; otherwise they are invented from `expected_votes`.
  var hasNodeList = true

  /// True if votequorum runs; without it every partition acts as quorate.
  package var isVoting = true

  /// `expected_votes`; nil if the daemon adds up the nodes' votes.
  public var expectedVotes: UInt32?

  /// `two_node`: one of two nodes is enough for quorum.
  package var twoNode = false

  /// `wait_for_all` as written; nil if it is missing, so that the value of `two_node` applies.
  package var waitForAll: Bool?

  /// `auto_tie_breaker` and `auto_tie_breaker_node`.
  package var tieBreaker = AutoTieBreaker.off

  /// `last_man_standing`: the expected votes follow the nodes that are left.
  package var lastManStanding = false

  /// `last_man_standing_window`: the time before the expected votes are lowered.
  package var lastManStandingWindow = Milliseconds(rawValue: 10000)

  /// `allow_downscale`: the expected votes follow nodes that shut down cleanly.
  package var allowDownscale = false

  /// `expected_votes_tracking`; `allow_downscale` turns it on too.
  package var expectedVotesTracking = false

  /// The quorum device; nil if there is none.
  public var device: QuorumDeviceSettings?

  /// Creates settings in which all options are off.
  public init(members: [QuorumMember]) { self.members = members.sorted { $0.id < $1.id } }
}

/// A node with its votes.
public struct QuorumMember: Sendable, Hashable {
  /// The id of the node.
  public let id: NodeID

  /// The name of the node in messages.
  public let label: String

  /// The votes of the node.
  public var votes: UInt32

  /// Creates a node with its votes.
  public init(_ id: NodeID, label: String? = nil, votes: UInt32 = 1) {
    self.id = id
    self.label = label ?? id.description
    self.votes = votes
  }
}

/// The half of a cluster that stays quorate after an even split.
public enum AutoTieBreaker: Sendable, Hashable {
  /// Neither half.
  case off
  /// The half with the lowest id of the last quorate membership.
  case lowest
  /// The half with the highest id of the last quorate membership.
  case highest
  /// The half with the first of these nodes that was a member.
  case nodes([NodeID])
}

/// A quorum device: the votes of a program outside of the cluster.
///
/// These are the values in effect, from the file and the defaults; no daemon is asked.
public struct QuorumDeviceSettings: Sendable, Hashable {
  /// The algorithm by which corosync-qnetd gives its vote.
  public enum Algorithm: String, Sendable, Hashable, CaseIterable {
    /// The vote goes to one partition that has at least half of the nodes.
    case ffsplit
    /// The vote goes to the partition with the most nodes, even if only one node is left.
    case lms
    /// A variant of ``lms`` for exactly two nodes.
    case twoNodeLMS = "2nodelms"
    /// The vote goes to all nodes; for tests only.
    case test
  }

  /// `votes`; nil if the daemon computes them.
  public var votes: UInt32?

  /// `net.algorithm`; nil if no corosync-qdevice casts the votes, as with another `model`.
  public var algorithm: Algorithm?

  /// `net.tie_breaker`.
  public var tieBreaker = DeviceTieBreaker.lowest

  /// `net.keep_active_partition_tie_breaker`: the half that had the vote keeps it after an even
  /// split.
  public var keepsActivePartition = true

  /// True if one node with the device's vote makes all nodes of its partition quorate.
  ///
  /// This is an option on corosync-qdevice's command line (`-S master_wins=on`), not a key of the
  /// file.
  public var masterWins = false

  /// Creates a device with its votes and algorithm.
  public init(votes: UInt32? = nil, algorithm: Algorithm? = .ffsplit) {
    self.votes = votes
    self.algorithm = algorithm
  }
}

/// Simple questions about a cluster with these settings.
extension QuorumSettings {
  /// The state of a simulated cluster before a split: running, or about to start cold.
  public enum History: Sendable, Hashable {
    /// All nodes ran and saw each other.
    case running
    /// No node ran, so each group starts by itself.
    case coldStart
  }

  /// Returns the decision of each group if the cluster splits into these groups at once.
  ///
  /// Nodes in no group are dead. The nodes in `device` see the device; nil means all of them. The
  /// results are in the order of the groups, without those that have no node of the cluster.
  public func verdicts(
    of partition: [Set<NodeID>], device: Set<NodeID>? = nil, after history: History = .running
  ) -> [QuorumVerdict] {
    var cluster = history == .running ? QuorumCluster.running(self) : QuorumCluster(self)
    cluster.form(partition, device: device)
    return cluster.verdicts
  }

  /// True if these nodes have quorum without the others.
  package func canBeQuorate(
    _ ids: Set<NodeID>, withDevice: Bool, after history: History = .running
  ) -> Bool {
    // The nodes that can reach the quorum device; nil stands for all nodes.
    let seeingDevice: Set<NodeID>? = withDevice ? nil : []
    return verdicts(of: [ids], device: seeingDevice, after: history).contains(where: \.isQuorate)
  }

  /// The ids of all nodes.
  package var ids: Set<NodeID> { Set(members.map(\.id)) }

  /// The sum of the votes of the nodes with these ids, which wraps at 32 bits as in the daemon.
  public func votes(of ids: Set<NodeID>) -> UInt32 {
    var sum: UInt32 = 0
    for member in members where ids.contains(member.id) { sum &+= member.votes }
    return sum
  }
}

/// The half of a cluster that gets the device's votes after an even split:
/// `quorum.device.net.tie_breaker`.
public enum DeviceTieBreaker: Sendable, Hashable, CustomStringConvertible {
  /// The half with the lowest node id.
  case lowest
  /// The half with the highest node id.
  case highest
  /// The half with this node.
  case node(NodeID)

  /// Parses `lowest`, `highest` or a number from 1; nil for any other text.
  public init?(_ text: String) {
    switch text {
    case "lowest": self = .lowest
    case "highest": self = .highest
    default:
      guard let id = UInt32(text), id > 0 else { return nil }
      self = .node(NodeID(rawValue: id))
    }
  }

  public var description: String {
    switch self {
    case .lowest: "lowest"
    case .highest: "highest"
    case .node(let id): id.description
    }
  }
}
