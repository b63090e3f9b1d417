package import CorosyncConf
import CorosyncRuntime

/// The counters of a link from this node to another one, which run from the start of corosync.
///
/// Source: the keys `stats.knet.nodeN.linkM.*`. They exist for all nodes of the file, even for those
/// that are not members.
package struct LinkCounters: Sendable, Hashable {
  package let link: ClusterState.Link

  /// The average time until a ping is answered, in microseconds; nil if the link is not connected.
  package var latency: UInt64?

  /// The size of the largest message in one packet, in bytes; nil if the link is not connected.
  package var mtu: UInt64?
  package var pingsSent: UInt64 = 0
  var pongsReceived: UInt64 = 0
  var pingsReceived: UInt64 = 0

  /// The number of times that the link went down.
  package var timesDown: UInt64 = 0

  /// The pings without an answer, including those sent while the other node was not running.
  package var pingsLost: UInt64 { pingsSent - min(pingsSent, pongsReceived) }
}

extension ClusterRuntime {
  /// Returns the counters of the links to the other nodes of a file; empty without knet.
  package func linkCounters(
    of configuration: Configuration, waiting limit: Duration = LocalDaemonProcess.askLimit
  ) -> [LinkCounters] {
    #if Runtime
    return (try? (self as? LocalCluster)?.linkCounters(of: configuration, within: limit)) ?? []
    #else
    return []
    #endif
  }
}

extension ClusterState {
  /// Returns the state with the links to nodes that are not members, too.
  package func addingLinks(of counters: [LinkCounters]) -> ClusterState {
    let known = Set(links.map(\.peer))
    return with(links: links + counters.map(\.link).filter { !known.contains($0.peer) })
  }
}

#if Runtime
extension LocalCluster {
  /// Returns the counters of the links to those nodes of a file that corosync knows.
  func linkCounters(
    of configuration: Configuration, within limit: Duration
  ) throws(RuntimeError) -> [LinkCounters] {
    guard configuration.totem.transport == .knet else { return [] }
    let nodes = configuration.nodes.compactMap(\.id?.value)
    let deadline = ContinuousClock.now + limit
    let local = try daemon.localNodeID(within: deadline.remaining)
    var all: [LinkCounters] = []
    for node in Set(nodes).sorted() where node.rawValue != local {
      for link in (try? links(to: node, until: deadline)) ?? [] {
        func count(_ name: String) -> UInt64? {
          CmapKey(bytes: "stats.knet.node\(node).link\(link.number).\(name)".utf8).flatMap {
            try? daemon.value(of: $0, in: .statistics, within: deadline.remaining)?.unsigned
          }
        }
        // The link may have been removed just now.
        guard let sent = count("tx_ping_packets"), let pongs = count("rx_pong_packets"),
          let pings = count("rx_ping_packets"), let downs = count("down_count"),
          // A ping is counted again for each attempt that an error on the socket made necessary.
          let retries = count("tx_ping_retries")
        else { continue }
        all.append(
          LinkCounters(
            link: link, latency: link.isConnected ? count("latency_ave") : nil,
            mtu: link.isConnected ? count("mtu") : nil, pingsSent: sent - min(sent, retries),
            pongsReceived: pongs,
            // A link begins in the state "down", which is counted.
            pingsReceived: pings, timesDown: max(downs, 1) - 1))
      }
    }
    return all
  }
}
#endif
