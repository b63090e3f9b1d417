package import CorosyncConf
import CorosyncRuntime
import CorosyncStore

/// The counters of a link from this node to another one, which run from the start of corosync.
///
/// Source: the keys `stats.knet.nodeN.linkM.*`. They exist for all nodes of the file, even for those
/// that are not members.
package struct LinkCounters: Sendable, Hashable {
  package let link: ClusterState.Link

  /// The average time until a ping is answered, in microseconds; nil if the link is not connected.
  package var latency: UInt64?

  /// The number of answers in that average; nil unless the average is high.
  var latencySamples: UInt64?

  /// The size of the largest message in one packet, in bytes; nil if the link is not connected.
  package var mtu: UInt64?
  package var pingsSent: UInt64 = 0
  var pongsReceived: UInt64 = 0
  var pingsReceived: UInt64 = 0

  /// The number of times that the link went down.
  package var timesDown: UInt64 = 0

  /// The pings without an answer, including those sent while the other node was not running.
  package var pingsLost: UInt64 { pingsSent - min(pingsSent, pongsReceived) }

  /// True if the average is high enough to count; a pause of a second distorts a lower one.
  var hasHighLatency: Bool { Double(latency ?? 0) / 1000 > PathSample.highDaemonLatency }

  /// Returns the mean time of the answers since an earlier reading, in milliseconds.
  ///
  /// knet's average covers half an hour and more, and after a start a few late answers dominate it.
  /// But each answer moves it by its difference from the average, divided by the number of samples.
  ///
  /// - Returns: Nil if the average is not high, if no answer has come, or if the link was down.
  func latency(since earlier: LinkCounters) -> Double? {
    guard let before = earlier.latency, let after = latency, let latencySamples,
      pongsReceived > earlier.pongsReceived
    else { return nil }
    let answers = Double(pongsReceived - earlier.pongsReceived)
    let movement = Double(after) - Double(before)
    let microseconds = Double(before) + movement * max(Double(latencySamples) / answers, 1)
    return max(microseconds, 0) / 1000
  }
}

extension ClusterRuntime {
  /// Returns the counters of the links to the other nodes of a file; empty without knet.
  package func linkCounters(
    of configuration: Configuration, waiting limit: Duration = LocalDaemonProcess.askLimit
  ) -> [LinkCounters] {
    (try? linkCounters(of: configuration, within: limit)) ?? []
  }
}

extension ClusterState {
  /// Returns the state with the links to nodes that are not members, too.
  package func addingLinks(of counters: [LinkCounters]) -> ClusterState {
    let known = Set(links.map(\.peer))
    return with(links: links + counters.map(\.link).filter { !known.contains($0.peer) })
  }
}

extension ClusterRuntime {
  /// Returns the counters of the links to those nodes of a file that corosync knows.
  func linkCounters(
    of configuration: Configuration, within limit: Duration
  ) throws(RuntimeError) -> [LinkCounters] {
    guard configuration.totem.transport == .knet else { return [] }
    let nodes = configuration.nodes.compactMap(\.id?.value)
    let deadline = clock.uptime() + limit
    let local = try localNode(within: limit)
    var all: [LinkCounters] = []
    for node in Set(nodes).sorted() where node != local {
      for link in (try? links(to: node, within: clock.remaining(until: deadline))) ?? [] {
        if let counters = counters(of: link, to: node, until: deadline) { all.append(counters) }
      }
    }
    return all
  }

  /// Returns nil if a counter is missing, because the link may have been removed just now.
  private func counters(
    of link: ClusterState.Link, to node: NodeID, until deadline: Duration
  ) -> LinkCounters? {
    func count(_ name: String) -> UInt64? {
      let path = "stats.knet.node\(node).link\(link.number).\(name)"
      guard let key = CmapKey(bytes: path.utf8) else { return nil }
      return try? statistic(key, within: clock.remaining(until: deadline))?.unsigned
    }
    guard let sent = count("tx_ping_packets"), let pongs = count("rx_pong_packets"),
      let pings = count("rx_ping_packets"), let downs = count("down_count"),
      let retries = count("tx_ping_retries")
    else { return nil }

    var counters = LinkCounters(link: link, pongsReceived: pongs, pingsReceived: pings)
    // A ping is counted again for each attempt that an error on the socket made necessary.
    counters.pingsSent = sent - min(sent, retries)
    // A link begins in the state "down", which is counted.
    counters.timesDown = max(downs, 1) - 1
    if link.isConnected {
      counters.latency = count("latency_ave")
      if counters.hasHighLatency { counters.latencySamples = count("latency_samples") }
      counters.mtu = count("mtu")
    }
    return counters
  }
}
