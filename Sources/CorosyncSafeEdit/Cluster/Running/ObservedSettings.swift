import CorosyncConf
import CorosyncRuntime

/// The settings that a daemon can be seen to use after it has refused a reload.
///
/// Such a reload deletes from the map all keys that the refused file lacks, although their values
/// stay in effect. It does not touch `runtime.*`, votequorum or knet, which are the sources here.
/// What could not be seen is nil or missing.
struct ObservedSettings: Codable, Hashable, Sendable {
  /// A node that the daemon has configured, whether it is a member or not.
  struct Node: Codable, Hashable, Sendable {
    /// The IP addresses, by the numbers of the links.
    var addresses: [UInt8: String] = [:]

    /// Nil for a node that has not been a member since the daemon started.
    var votes: UInt32?
  }

  struct Quorum: Codable, Hashable, Sendable {
    /// The values of `runtime.votequorum.atb_type`.
    enum TieBreaker: UInt64, Codable { case off, lowest, highest, nodes }

    /// The expected votes before `last_man_standing` has lowered them.
    var expectedVotes: UInt32

    /// The votes of the quorum device; 0 if there is none.
    var deviceVotes: UInt32 = 0
    var twoNode = false
    var waitForAll = false
    var lastManStanding = false
    var allowDownscale = false
    var tieBreaker = TieBreaker.off
  }

  var hostName: String?

  /// The name that pmxcfs has read from the map before the reload.
  var clusterName: String?

  /// The nodes by their nodeids.
  ///
  /// Without knet, those that have never been members are missing.
  var nodes: [UInt32: Node] = [:]

  /// The values of `runtime.config.totem.*`, by their names without that prefix.
  var totem: [String: String] = [:]
  var quorum: Quorum?

  /// The values that corosync-qdevice reports, by their keys without `quorum.device.`.
  var device: [String: String] = [:]
  var usesKnet: Bool?
  var protection: PacketProtection?

  /// The UDP port of each knet link.
  var ports: [UInt8: Int] = [:]

  /// The links that carry the traffic to a node while all of several links are connected.
  var activeLinks: Set<UInt8>?

  /// True if votequorum counts the votes of a quorum device.
  var hasQuorumDevice: Bool { (quorum?.deviceVotes ?? 0) > 0 }
}

extension ObservedSettings {
  /// Asks a daemon; `keys` is what is left of its map.
  static func read(
    from daemon: any ClusterRuntime, besides keys: Configuration, host: () -> HostOfDaemon,
    within limit: Duration
  )
    throws(RuntimeError) -> ObservedSettings
  {
    var observed = ObservedSettings()
    let state = try daemon.state(within: limit)
    for member in state.joined { observed.nodes[member.id.rawValue] = Node() }
    observed.addAddresses(of: state.links, from: state.localNode)
    for setting in keys.runtimeSettings.settings {
      let value = try daemon.value(of: setting.key, within: limit)
      observed.totem[String(setting.name)] = value?.description
    }
    if let status = try daemon.runningQuorum() {
      observed.quorum = try Quorum.read(from: daemon, with: status, within: limit)
    }
    try observed.addDetails(of: daemon, state, besides: keys, host: host, within: limit)
    return observed
  }

  /// Notes the addresses at both ends of links, for the nodes that are known.
  mutating func addAddresses(of links: [ClusterState.Link], from local: NodeID) {
    for link in links {
      let number = link.number.rawValue
      if let address = link.localAddress {
        nodes[local.rawValue]?.addresses[number] = address.description
      }
      if let address = link.remoteAddress {
        nodes[link.peer.rawValue]?.addresses[number] = address.description
      }
    }
  }
}

extension ObservedSettings.Quorum {
  fileprivate static func read(
    from daemon: any ClusterRuntime, with status: QuorumStatus, within limit: Duration
  )
    throws(RuntimeError) -> Self
  {
    // `ev_barrier` keeps the expected votes that `last_man_standing` lowers.
    let barrier = try daemon.value(of: "runtime.votequorum.ev_barrier", within: limit)?.unsigned
    let type = try daemon.value(of: "runtime.votequorum.atb_type", within: limit)?.unsigned
    var quorum = Self(
      expectedVotes: barrier.map(UInt32.init(clamping:)) ?? status.expectedVotes,
      deviceVotes: status.deviceVotes, twoNode: status.flags.contains(.twoNode),
      waitForAll: status.flags.contains(.waitForAll),
      lastManStanding: status.flags.contains(.lastManStanding),
      allowDownscale: status.flags.contains(.allowDownscale))
    if status.flags.contains(.autoTieBreaker) {
      quorum.tieBreaker = type.flatMap(TieBreaker.init(rawValue:)) ?? .lowest
    }
    return quorum
  }
}
