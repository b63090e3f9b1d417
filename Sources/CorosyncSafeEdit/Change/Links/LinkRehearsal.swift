import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// Lets the members send what knet will send on new links: UDP from port to port, from both ends.
///
/// That passes a firewall which drops pings and admits only replies, as that of Proxmox VE does.
struct LinkRehearsal {
  /// The longest wait of a node for a change or for other rehearsals.
  static let lockLimit = Duration.seconds(15)

  let links: PlannedLinks
  let quality: LinkQuality

  /// The value of `knet_mtu`; nil if there is none.
  let packetSize: Int?
  let group: [NodeConnection]

  /// All sockets are closed when this returns.
  func run() throws(SafeEditError) -> RehearsalResults {
    var results = RehearsalResults()
    // Only knet over UDP can be imitated, and only on ports that corosync has not bound.
    let testable = links.paths.filter { $0.link.isKnetOverUDP && !links.isLocalEndInUse(of: $0) }
    let nodes = group.filter { node in testable.contains { $0.from == node.node } }
    do {
      results.bindings = try bind(testable, on: nodes)
      let boundAtBothEnds = testable.filter { path in
        [path.udp, path.udp.reversed].allSatisfy { results.bindings[$0.localEnd] == .bound }
      }
      results.paths = try measure(boundAtBothEnds, on: nodes)
      // Bad results are measured again, because one end may have begun late. By now both ends have
      // sent, and so have opened their firewalls to replies.
      let suspects = boundAtBothEnds.filter { isSuspect($0, in: results) }
      results.paths.merge(try measure(suspects, on: nodes)) { _, later in later }
    } catch {
      _ = nodes.ask(CloseSockets(), within: ChangeOfAllNodes.stepLimit)
      throw error
    }

    // If a node has closed its sockets early, the lack of answers on its paths proves nothing.
    // Each node answers the request to close with whether its sockets were still open.
    let wereOpen = try nodes.replies { _ in CloseSockets() }
    for path in testable {
      let wereBothEndsOpen = [path.from, path.to].allSatisfy { wereOpen[$0] == true }
      if !wereBothEndsOpen { results.paths[path.udp] = nil }
    }
    if testable.contains(where: { isSlow($0, in: results) }) {
      results.runningLatencies = try runningLatencies(on: nodes)
    }
    return results
  }

  /// Lets the nodes open their sockets.
  ///
  /// The node with the lowest id comes first, so that one of two rehearsals gets all locks.
  private func bind(_ paths: [PlannedLinks.Path], on nodes: [NodeConnection]) throws(SafeEditError)
    -> [UDPPath.End: RehearsalSockets.Binding]
  {
    let token = UInt64.random(in: 0...UInt64.max)
    let ordered = nodes.sorted { $0.node < $1.node }
    var bindings: [UDPPath.End: RehearsalSockets.Binding] = [:]
    for part in [ordered.prefix(1), ordered.dropFirst()] {
      let answers = try Array(part).replies(waiting: Self.lockLimit) { node in
        let own = paths.filter { $0.from == node }
        // Packet loss counts only on new addresses, so that a cluster can leave a lossy network.
        let request = RehearsalSockets.Request(
          token: token, paths: own.map(\.udp), packetSize: packetSize,
          countedPaths: Set(own.filter(\.hasNewAddresses).map(\.udp)))
        return BindSockets(request: request)
      }
      for answer in answers.values { bindings.merge(answer) { first, _ in first } }
      // If the first node has bound nothing, as when it is busy, the others are not asked.
      if bindings.isEmpty { break }
    }
    return bindings
  }

  private func measure(_ paths: [PlannedLinks.Path], on nodes: [NodeConnection])
    throws(SafeEditError) -> [UDPPath: RehearsedPath.Result]
  {
    if paths.isEmpty { return [:] }
    let answers = try nodes.replies { node in
      MeasurePaths(paths: paths.filter { $0.from == node }.map(\.udp).uniqued())
    }
    return Dictionary(keepingFirst: answers.values.joined().map { ($0.key, $0.value) })
  }

  /// True if the result of a path is bad, so that it is measured a second time.
  private func isSuspect(_ path: PlannedLinks.Path, in results: RehearsalResults) -> Bool {
    guard let result = results.paths[path.udp], result.latency != nil else { return true }
    guard path.hasNewAddresses else { return false }
    let lacksLargePackets = result.lostSize != nil || result.passedSize <= PacketSize.small
    // A socket may have overflowed after its own node had answered.
    let seemsLossy = results.loss(on: path.udp)?.isHeavy == true
    return lacksLargePackets || seemsLossy
  }

  private func isSlow(_ path: PlannedLinks.Path, in results: RehearsalResults) -> Bool {
    let latency = results.latency(of: path.udp) ?? 0
    return path.hasNewAddresses && latency > quality.latencyLimit
  }

  /// Returns the lowest latency that corosync reports between each pair of nodes.
  private func runningLatencies(on nodes: [NodeConnection]) throws(SafeEditError)
    -> [FaultyPairs.Pair: Double]
  {
    let answers = try nodes.replies { _ in ReadLatencies() }
    let latencies = answers.flatMap { node, peers in
      peers.map { peer, latency in (Set([node.rawValue, peer]), latency) }
    }
    return Dictionary(latencies, uniquingKeysWith: min)
  }
}

extension ReadsLocalNode {
  /// Keeps rehearsals off this machine's ports while the result lives; nil if no link is added.
  func reservePorts(for edit: PreparedEdit) -> (any PortReservation)? {
    guard cluster != nil else { return nil }
    let addsLink = edit.candidate.links.contains { !edit.live.links.contains($0) }
    guard addsLink else { return nil }
    return localNode.setup.machine?.network.awaitEndOfRehearsal()
  }
}
