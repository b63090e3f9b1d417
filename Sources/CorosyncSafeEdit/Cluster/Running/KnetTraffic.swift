import CorosyncConf
import CorosyncRuntime

/// The packets that knet has sent to the other nodes, from the keys `stats.knet.*`.
struct KnetTraffic {
  /// The counters of one link to one node.
  private struct Path {
    var pings: UInt64 = 0
    var pingBytes: UInt64 = 0
    var dataPackets: UInt64 = 0
    var isConnected = false
  }

  private var paths: [NodeID: [UInt8: Path]] = [:]

  /// The packets that were encrypted or signed since the start; nil if the daemon does not use knet.
  private(set) var protectedPackets: UInt64?

  /// The other nodes that knet has links to, whether they are connected or not.
  var peers: Set<NodeID> { Set(paths.keys) }

  init(_ statistics: [CmapKey: UInt64], from local: NodeID) {
    protectedPackets = statistics["stats.knet.handle.tx_crypt_packets"]
    for (key, value) in statistics {
      let parts = key.description.split(separator: ".")
      guard parts.count == 5, let id = UInt32(parts[2].dropFirst("node".count)),
        let link = UInt8(parts[3].dropFirst("link".count)), id != local.rawValue
      else { continue }
      let node = NodeID(rawValue: id)
      var path = paths[node]?[link] ?? Path()
      switch parts[4] {
      case "tx_ping_packets": path.pings = value
      case "tx_ping_bytes": path.pingBytes = value
      case "tx_data_packets": path.dataPackets = value
      case "connected": path.isConnected = value != 0
      default: continue
      }
      paths[node, default: [:]][link] = path
    }
  }

  /// Returns the packets that were sent after an earlier reading.
  func since(_ earlier: KnetTraffic) -> KnetTraffic {
    var recent = self
    for (node, links) in earlier.paths {
      for (link, before) in links {
        guard var path = paths[node]?[link] else { continue }
        // Somebody may have cleared the counters in between.
        path.pings -= min(path.pings, before.pings)
        path.pingBytes -= min(path.pingBytes, before.pingBytes)
        path.dataPackets -= min(path.dataPackets, before.dataPackets)
        recent.paths[node]?[link] = path
      }
    }
    return recent
  }

  /// The protection of the pings; nil if there were none, or if it has changed between them.
  var protection: PacketProtection? {
    let all = paths.values.flatMap(\.values).filter { $0.pings > 0 }
      .map { PacketProtection(pings: $0.pings, bytes: $0.pingBytes) }
    return Set(all).count == 1 ? all[0] : nil
  }

  /// True if knet can choose among all of several links to some node.
  var hasChoiceOfLinks: Bool { !redundantPaths.isEmpty }

  /// The links that have carried data to such a node; nil if there was too little data.
  var usedLinks: Set<UInt8>? {
    // In round-robin mode, only a second packet shows a second link.
    let busy = redundantPaths.filter { $0.values.reduce(0) { $0 + min($1.dataPackets, 2) } > 1 }
    return busy.isEmpty ? nil : Set(busy.joined().filter { $0.value.dataPackets > 0 }.map(\.key))
  }

  private var redundantPaths: [[UInt8: Path]] {
    paths.values.filter { links in links.count > 1 && links.values.allSatisfy(\.isConnected) }
  }
}
