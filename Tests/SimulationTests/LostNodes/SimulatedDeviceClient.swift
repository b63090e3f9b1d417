import CorosyncConf

/// A running corosync-qdevice, with the settings that it reads only at its start.
struct SimulatedDeviceClient {
  let startTime: Time
  let host: String?
  let isLMS: Bool
  let tieBreaker: SimulatedTieBreaker

  init(startingAt time: Time, with file: Loaded) {
    startTime = time
    host = file.map["quorum.device.net.host"]?.text
    isLMS = file.lines.contains("algorithm: lms")
    tieBreaker = SimulatedTieBreaker(file.map["quorum.device.net.tie_breaker"]?.text)
  }
}

extension World.State {
  /// What `corosync-qdevice-tool` prints; nil if the service is stopped, or the site is not detailed.
  func deviceStatus(on node: Int) -> String? {
    guard site?.isDetailed == true, nodes[node].device.isRunning,
      let client = votequorum(of: node)?.deviceClient
    else { return nil }
    let tieBreaker =
      switch client.tieBreaker {
      case .off, .lowest: "Node with lowest node ID"
      case .highest: "Node with highest node ID"
      case .nodes(let places): "Node with node ID \((places.first ?? 0) + 1)"
      }
    return """
      Model: Net
      Last poll call: 2026-11-21T04:15:30\(hasVotingDevice(node) ? " (cast vote)" : "")
      QNetd host: \(client.host ?? ""):5403
      Algorithm: \(client.isLMS ? "LMS" : "Fifty-Fifty split")
      Tie-breaker: \(tieBreaker)
      State: \(site?.isDeviceHostDown == true ? "Connect failed" : "Connected")

      """
  }

  /// The machines whose corosync-qdevice gets a vote; each host of corosync-qnetd decides alone.
  func machinesWithDeviceVote() -> Set<Int> {
    guard site?.isDeviceHostDown == false else { return [] }
    var clients: [(node: Int, client: SimulatedDeviceClient)] = []
    for node in nodes.indices where nodes[node].corosync.isRunning {
      if let client = votequorum(of: node)?.deviceClient { clients.append((node, client)) }
    }
    var chosen: Set<Int> = []
    for own in Dictionary(grouping: clients, by: \.client.host).values {
      guard let first = own.map(\.client).min(by: { $0.startTime < $1.startTime }) else { continue }
      // corosync-qnetd refuses a client that differs from those that are connected.
      let accepted = own.filter { _, client in
        client.isLMS == first.isLMS && client.tieBreaker == first.tieBreaker
      }
      chosen.formUnion(winners(among: accepted.map(\.node), with: first))
    }
    return chosen
  }

  /// Returns the clients in the largest partition; with ffsplit, that needs half of the nodes.
  private func winners(among clients: [Int], with settings: SimulatedDeviceClient) -> [Int] {
    func rank(_ node: Int) -> [Int] {
      let daemon = nodes[node].corosync
      let listed = Set(daemon.loaded?.votes.keys.map(\.self) ?? [])
      let winsTie = settings.tieBreaker.favors(daemon.members, after: [], lastMajority: listed)
      return [daemon.members.count, clients.count(where: daemon.members.contains), winsTie ? 1 : 0]
    }
    let candidates = clients.filter { node in
      let daemon = nodes[node].corosync
      return settings.isLMS || daemon.members.count * 2 >= daemon.loaded?.votes.count ?? 0
    }
    let ranked = candidates.map { (node: $0, rank: rank($0)) }
    guard let best = ranked.max(by: { $0.rank.lexicographicallyPrecedes($1.rank) }) else {
      return []
    }
    return candidates.filter(nodes[best.node].corosync.members.contains)
  }
}
