public import CorosyncConf

/// A picture of a cluster: its nodes, the links between them, and the order of failover.
///
/// The picture is made from a configuration alone, or also from the state of a running cluster.
/// Text from the file is escaped, so that it can't control a terminal or end an element.
public struct Drawing: Sendable {
  /// The name of the cluster; nil if it has none.
  package let clusterName: String?

  /// The transport as written; knet if the file doesn't name one.
  package let transport: String

  /// The link mode; nil with a single link or a transport other than knet.
  package let mode: LinkMode?

  /// The cipher in effect; `none` without encryption.
  package let cipher: String
  /// The hash in effect, which authenticates the traffic; `none` without one.
  public let hash: String

  /// The links, by number.
  package let links: [DrawnLink]

  /// The nodes, in the order of the file.
  package internal(set) var nodes: [DrawnNode]

  /// The quorum device; nil if there is none.
  package let device: DrawnDevice?

  /// The votes and the state of quorum; nil without a quorum provider.
  package let quorum: DrawnQuorum?

  /// True if a running daemon reported the state of the links.
  package let isLive: Bool

  /// Creates a picture, in time proportional to the nodes' addresses.
  public init(_ configuration: Configuration, state: ClusterState? = nil) {
    let configuration = configuration.withoutSecrets
    let totem = configuration.totem
    let plan = DrawnLinkList(configuration)
    let settings = QuorumSettings(configuration)
    clusterName = totem.clusterName?.value
    transport = totem.transportName?.value ?? Transport.knet.rawValue
    mode = plan.mode
    cipher = totem.crypto.effectiveCipher
    hash = totem.crypto.effectiveHash
    links = plan.links
    nodes = DrawnNodeBuilder(plan: plan, state: state).nodes(configuration)
    device = DrawnDevice(configuration, settings, state)
    quorum = DrawnQuorum(settings, state)
    isLive = state != nil
  }

  /// The links in the order in which they take over; empty unless the mode is passive.
  package var failoverOrder: [DrawnLink] {
    guard mode == .passive else { return [] }
    return links.sorted { ($0.rank, $0.number) < ($1.rank, $1.number) }
  }
}

/// The link mode: `totem.link_mode`.
package enum LinkMode: String, Sendable, Hashable, Codable {
  /// One link carries the traffic, and the others are on standby.
  case passive
  /// Each packet is sent over all links.
  case active
  /// Packets are sent over the links round-robin.
  case rr
}

/// A node of a picture.
package struct DrawnNode: Sendable, Hashable {
  /// The presence of a node in the membership.
  package enum Presence: String, Sendable, Hashable, Codable {
    /// No daemon was asked.
    case unknown
    /// The node is a member.
    case joined
    /// The node is not a member.
    case away
  }

  /// The name of the node, or else its id or address.
  package let label: String

  /// The id of the node; nil if the file gives it none.
  package let id: NodeID?
  /// The node's votes.
  package let votes: UInt32

  /// True if this is the node whose daemon was asked.
  package let isLocal: Bool

  /// The presence of the node in the membership.
  package let presence: Presence

  /// The node's places on the links, in the order of ``Drawing/links``.
  package let stations: [Station]

  /// The place of a node on a link.
  package struct Station: Sendable, Hashable {
    /// The address in use, or else the written one; nil if the node is not on the link.
    package let address: String?

    /// The state of the link to the node.
    package let state: LinkState
  }
}

/// The state of a node on a link, as far as it is known.
package enum LinkState: String, Sendable, Hashable, Codable {
  /// The node has no address on the link.
  case absent
  /// The link carries traffic when all links work; no daemon was asked.
  case first
  /// The link is on standby when all links work; no daemon was asked.
  case next
  /// The node is the one whose daemon was asked.
  case own
  /// The link is connected and carries traffic.
  case carrying
  /// The link is connected and on standby.
  case standby
  /// The link is not connected.
  case down
  /// The state is missing in the daemon's answer.
  case unknown
}

/// A link of a picture: one path between all nodes.
package struct DrawnLink: Sendable, Hashable {
  /// The number of the link.
  package let number: LinkNumber

  /// The port of the link.
  package let port: Int

  /// The priority in effect; nil with transports other than knet.
  package let priority: Int?

  /// True if the link uses SCTP.
  package let isSCTP: Bool

  /// The position in the order of failover, from 1; 1 for all links if they share the traffic.
  package let rank: Int

  /// True if the link carries traffic when all links work.
  package var isFirstChoice: Bool { rank == 1 }
}

/// The votes and the state of quorum that a picture shows.
package struct DrawnQuorum: Sendable, Hashable {
  /// The number of votes when all nodes and the device work.
  package let expected: UInt32

  /// The number of votes that are needed.
  package let needed: UInt32

  /// The number of votes that are present; nil if no daemon was asked.
  package let present: UInt32?

  /// True if the cluster has quorum; nil if no daemon was asked.
  package let isQuorate: Bool?

  /// True if corosync starts with these settings of quorum, and always true if a daemon was asked.
  package let isStartable: Bool

  /// Nil if votequorum is not in use.
  init?(_ settings: QuorumSettings, _ state: ClusterState?) {
    guard settings.isVoting else { return nil }
    if let votes = state?.quorum {
      expected = votes.expectedVotes
      needed = votes.quorum
      present = votes.totalVotes
      isQuorate = votes.isQuorate
      isStartable = true
      return
    }
    let count = settings.count
    expected = count.expectedVotes
    needed = count.quorum
    present = nil
    isQuorate = nil
    isStartable = settings.startFaults.isEmpty
  }
}

/// The quorum device of a picture, which casts votes from outside of the cluster.
package struct DrawnDevice: Sendable, Hashable {
  /// The model of the device, in practice `net`.
  package let model: String

  /// The host of corosync-qnetd; nil if the file names none.
  package let host: String?
  /// The TCP port of corosync-qnetd, 5403 by default; nil with a model other than `net`.
  package let port: String?

  /// The algorithm of the device, such as `ffsplit`; nil with a model other than `net`.
  package let algorithm: String?

  /// The votes as written, or else as the daemon computes them; nil if the daemon refuses to
  /// compute them.
  package let votes: UInt32?

  /// True if the device votes for the node whose daemon was asked; nil if that is unknown.
  package let isVoting: Bool?

  init?(_ configuration: Configuration, _ settings: QuorumSettings, _ state: ClusterState?) {
    guard let device = configuration.quorum.device else { return nil }
    isVoting = state?.quorum?.device.map { $0 == .cast }
    model = device.model.value
    host = device.net.host?.value
    port = configuration.quorum.netDevice?.net.effectivePort
    algorithm = configuration.quorum.netDevice?.net.effectiveAlgorithm
    votes = settings.votesOfDevice
  }
}
