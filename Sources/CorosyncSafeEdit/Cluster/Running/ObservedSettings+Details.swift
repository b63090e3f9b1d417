import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// What knet's nodes and packets show, and other nodes' votes, the device and the machine.
extension ObservedSettings {
  /// The longest wait for packets; an idle cluster sends some within a quarter of its token timeout.
  private static let watchLimit = Duration.seconds(4)

  /// Adds what a daemon with statistics shows; `keys` is what is left of its map.
  mutating func addDetails(
    of cluster: any ClusterRuntime, _ state: ClusterState, besides keys: Configuration,
    host readHost: () -> HostOfDaemon, within limit: Duration
  ) throws(RuntimeError) {
    guard let traffic = try cluster.traffic(from: state.localNode, within: limit) else { return }
    let host = readHost()
    hostName = host.name
    clusterName = host.clusterNameInPmxcfs
    // Only knet has this counter.
    usesKnet = traffic.protectedPackets != nil
    // knet also knows the nodes that are offline.
    for peer in traffic.peers.subtracting(state.joinedIDs) {
      nodes[peer.rawValue] = Node()
      addAddresses(of: try cluster.links(to: peer, within: limit), from: state.localNode)
    }
    // With a quorum provider, votequorum has the votes of each known node that was ever a member.
    for member in state.members where quorum != nil && nodes[member.id.rawValue] != nil {
      let votes = try cluster.votes(of: member.id, within: limit)
      nodes[member.id.rawValue]?.votes = votes?.count
    }
    // If corosync-qdevice does not answer, its settings count as missing.
    if hasQuorumDevice, let status = host.deviceStatus() {
      device = status.settings
    }
    guard usesKnet == true else { return addOwnAddress(in: state) }
    guard !traffic.peers.isEmpty else {
      // A node without peers sends no packets. A key file is the only sign that it may encrypt.
      let isEncryptionUnknown = keys.totem.crypto.secauth == nil && keys.totem.crypto.cipher == nil
      if isEncryptionUnknown, host.hasUsualKey { protection = .unidentified }
      return
    }
    addPorts(at: nodes[state.localNode.rawValue]?.addresses ?? [:], among: host.socketsOfDaemon)
    try watch(cluster, from: state.localNode, after: traffic, within: limit)
  }

  /// Without knet no link names the local address, but no reload can have changed it either.
  private mutating func addOwnAddress(in state: ClusterState) {
    nodes[state.localNode.rawValue]?.addresses[0] = state.ownAddressWithoutKnet?.description
  }

  private mutating func addPorts(
    at addresses: [UInt8: String], among sockets: [(address: IPAddress, port: Int)]
  ) {
    for (link, address) in addresses {
      let bound = sockets.filter { $0.address == IPAddress(address) }
      // Two links on one address can't be told apart.
      if bound.count == 1 { ports[link] = bound[0].port }
    }
  }

  /// Finds out how the packets are protected, and which links carry them.
  ///
  /// The `total` counters since the daemon started show that, unless it has changed in that time.
  /// Otherwise this waits for new packets.
  private mutating func watch(
    _ cluster: any ClusterRuntime, from local: NodeID, after total: KnetTraffic,
    within limit: Duration
  ) throws(RuntimeError) {
    protection = total.protection
    if total.usedLinks?.count == 1 { activeLinks = total.usedLinks }
    let deadline = cluster.clock.uptime() + Self.watchLimit
    while cluster.clock.uptime() < deadline {
      let lacksActiveLinks = total.hasChoiceOfLinks && activeLinks == nil
      guard protection == nil || lacksActiveLinks else { break }
      cluster.rest(for: .milliseconds(100))
      let recent = try cluster.traffic(from: local, within: limit)?.since(total)
      protection = protection ?? recent?.protection
      activeLinks = activeLinks ?? recent?.usedLinks
    }
    if protection == nil {
      // No new packet has shown it; only a daemon that never protected one is known to use none.
      protection = total.protectedPackets == 0 ? PacketProtection.none : .unidentified
    }
  }
}

extension DeviceStatus {
  /// The values by their keys without `quorum.device.`.
  fileprivate var settings: [String: String] {
    let settings: [String: String?] = [
      "model": model, "timeout": timeout?.description, "sync_timeout": syncTimeout?.description,
      "net.host": host, "net.port": port?.description, "net.algorithm": algorithm,
      "net.tie_breaker": tieBreaker, "net.tls": tls, "heuristics.mode": heuristics,
    ]
    return settings.compactMapValues(\.self)
  }
}

extension ClusterRuntime {
  /// Returns nil if the runtime has no statistics.
  fileprivate func traffic(from local: NodeID, within limit: Duration) throws(RuntimeError)
    -> KnetTraffic?
  {
    guard let entries = try statistics(prefix: "stats.knet.", within: limit) else { return nil }
    let counters = Dictionary(keepingFirst: entries.map { ($0.key, $0.value.unsigned ?? 0) })
    return KnetTraffic(counters, from: local)
  }
}
