import CorosyncConf
import CorosyncRuntime
import Synchronization

@testable import CorosyncSafeEdit

/// The links of a daemon to members and other nodes, and the counters of their packets.
extension SimulatedProgram {
  func localNode(within limit: Duration) throws(RuntimeError) -> NodeID {
    NodeID(rawValue: UInt32(try corosync(.cmapGet, within: limit).place + 1))
  }

  func links(to peer: NodeID, within limit: Duration) throws(RuntimeError) -> [ClusterState.Link] {
    _ = try corosync(.cmapGet, within: limit)
    return world.state.withLock { $0.knetLinks(from: node, to: Int(peer.rawValue) - 1) }
  }

  /// Unlike other calls, this one takes no step, because each link has many counters.
  func statistic(_ key: CmapKey, within limit: Duration) throws(RuntimeError) -> CmapValue? {
    let parts = key.description.split(separator: ".")
    guard parts.count == 5, let peer = Int(parts[2].dropFirst("node".count)),
      let number = UInt8(parts[3].dropFirst("link".count))
    else { return nil }
    let counters = world.state.withLock { $0.counters(from: node, to: peer - 1) }
    return counters[LinkNumber(rawValue: number)]?[String(parts[4])].map(CmapValue.uint64)
  }

  func statistics(prefix: String, within limit: Duration) throws(RuntimeError) -> [CmapEntry]? {
    let daemon = try corosync(.cmapIterate, within: limit)
    guard let file = daemon.loaded, file.usesKnet else { return [] }
    var all = ["stats.knet.handle.tx_crypt_packets": UInt64(file.encryption.isEmpty ? 0 : 100)]
    for peer in file.votes.keys where peer != daemon.place {
      for (link, counters) in world.state.withLock({ $0.counters(from: node, to: peer) }) {
        for (name, count) in counters {
          all["stats.knet.node\(peer + 1).link\(link).\(name)"] = count
        }
      }
    }
    return all.keys.sorted().filter { $0.hasPrefix(prefix) }.compactMap { name in
      CmapKey(name).map { CmapEntry(key: $0, value: .uint64(all[name, default: 0])) }
    }
  }
}

extension World.State {
  private static let pingInterval = Time.milliseconds(750)

  /// The links to any node of a daemon's file; only a daemon that can read its pings answers them.
  fileprivate func knetLinks(from node: Int, to other: Int) -> [ClusterState.Link] {
    guard nodes.indices.contains(other), nodes[node].corosync.loaded?.votes[other] != nil else {
      return []
    }
    let isAnswered = accepts(node, other) && accepts(other, node)
    return links(from: node, to: other).map { link in
      ClusterState.Link(
        peer: link.peer, number: link.number, isConnected: link.isConnected && isAnswered,
        localAddress: link.localAddress, remoteAddress: link.remoteAddress)
    }
  }

  /// The counters of each link to a node; those of answers are 0 while the link is down.
  fileprivate func counters(from node: Int, to other: Int) -> [LinkNumber: [String: UInt64]] {
    let daemon = nodes[node].corosync
    guard daemon.isRunning, let file = daemon.loaded, file.usesKnet else { return [:] }
    let links = knetLinks(from: node, to: other)
    let active = links.filter(\.isConnected).map(\.number).max { first, second in
      file.priority(of: first) < file.priority(of: second)
    }
    var counters: [LinkNumber: [String: UInt64]] = [:]
    for link in links {
      let age = max(0, now - (daemon.linkStarts[link.number] ?? 0))
      let sent = UInt64(1 + age / Self.pingInterval)
      let answered = link.isConnected ? sent : 0
      counters[link.number] = [
        "connected": link.isConnected ? 1 : 0, "down_count": 1, "latency_ave": 200, "mtu": 1397,
        "tx_ping_packets": sent, "tx_ping_bytes": sent * file.pingSize, "tx_ping_retries": 0,
        "rx_ping_packets": answered, "rx_pong_packets": answered,
        "tx_data_packets": link.number == active ? 10 * sent : 0,
      ]
    }
    return counters
  }
}

extension Loaded {
  fileprivate var usesKnet: Bool { !lines.contains("transport: udpu") }

  fileprivate func priority(of link: LinkNumber) -> UInt64 {
    map["totem.interface.\(link).knet_link_priority"]?.unsigned ?? 1
  }

  /// The size of a ping in bytes, as real daemons were seen to send it.
  fileprivate var pingSize: UInt64 {
    if encryption.isEmpty { return 26 }
    // `secauth` stands for aes256 and sha256.
    let hasSecauth = map["totem.secauth"]?.text == "on"
    let cipher = map["totem.crypto_cipher"]?.text ?? (hasSecauth ? "aes256" : "none")
    let hash = map["totem.crypto_hash"]?.text ?? (hasSecauth ? "sha256" : "none")
    let hashSizes: [String: UInt64] = [
      "md5": 16, "sha1": 20, "sha256": 32, "sha384": 48, "sha512": 64,
    ]
    return (cipher == "none" ? 26 : 48) + hashSizes[hash, default: 0]
  }
}
