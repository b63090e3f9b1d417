import CorosyncConf

/// The trial of the networks that a change brings into use, before the cluster depends on them.
///
/// It has the paths from this node; in a change of all nodes, each node makes its own.
struct NewLinkTrial {
  /// The name with which `--force` turns the faults into warnings.
  static let checkName = "link-quality"
  static let override = "to use it anyway, add --force \(checkName)"

  private let configuration: Configuration
  private let quality: LinkQuality

  /// The paths of the new networks, and all others.
  private let new: [PathSample]
  private let old: [PathSample]
  private let losses: LossVerdict

  /// Judges the paths to the nodes that were members `before` the change.
  init(
    _ paths: [PathSample], of configuration: Configuration, before: ClusterState, isOfProxmox: Bool
  ) {
    self.configuration = configuration
    quality = LinkQuality(of: configuration, isOfProxmox: isOfProxmox)
    new = paths.filter { before.isNew($0) }
    old = paths.filter { !before.isNew($0) }
    losses = LossVerdict(of: new.filter(\.works), nodeCount: before.joinedIDs.count)
  }

  /// Tries the links of a configuration that corosync has just loaded; nil if it has no new ones,
  /// or if `cluster` does not count their packets.
  static func run(
    of configuration: Configuration, on cluster: any ClusterRuntime, _ network: any MachineNetwork,
    before: ClusterState?, now: ClusterState?, isOfProxmox: Bool
  ) -> NewLinkTrial? {
    guard let before, let now else { return nil }
    let addsLink = !Set(configuration.links).isSubset(of: before.links.map(\.number))
    guard configuration.totem.transport == .knet, addsLink else { return nil }
    let hasUnprovenPath = now.links.contains { !$0.isConnected || before.isNew($0) }
    guard hasUnprovenPath else { return nil }
    // A daemon that is too busy to answer gets the trial, which then relies on its own pings.
    let counters = try? cluster.linkCounters(of: configuration, within: LinkWatcher.answerLimit)
    if counters?.isEmpty == true { return nil }
    let watcher = LinkWatcher(configuration, from: before.localNode, on: cluster, network)
    func trial(of paths: [PathSample]) -> NewLinkTrial {
      NewLinkTrial(paths, of: configuration, before: before, isOfProxmox: isOfProxmox)
    }
    // Only trouble on a new path that works makes the watch last longer.
    let first = trial(of: watcher.watch { before.isNew($0) && $0.works }.paths)
    let needsMorePings = first.losses.isInDoubt && first.faults.isEmpty
    return needsMorePings ? trial(of: watcher.watchOnceMore()) : first
  }

  /// The reasons not to rely on the new links; empty if there are none.
  var faults: [LoadProblem] {
    new.filter(\.works).compactMap { path in
      guard let fault = fault(of: path) else { return nil }
      let peer = configuration.label(of: NodeID(rawValue: path.peer))
      return LoadProblem(
        "link \(path.link) to \(peer) \(fault)",
        on: .init(fault: .poorLink(path.link), peer: path.peer, explanation: ": it \(fault)"))
    }
  }

  private func fault(of path: PathSample) -> String? {
    if let loss = losses.percentages[path] { return "loses \(loss)% of the packets" }
    if path.pingsLost >= 2 { return "lost \(path.pingsLost) of corosync's pings within seconds" }
    if path.wasInterrupted { return "went down briefly" }
    guard let echo = path.echo else { return nil }
    if let size = echo.lostSize {
      return LinkQuality.fault(losing: size, passing: echo.passedSize)
    }
    return quality.fault(ofLatency: echo.latency, running: old.lowestLatencies[path.peer])
  }

  /// Returns what the trial has seen of a link that is not connected, to follow the message of the
  /// failure; empty for other failures.
  func explanation(of failure: Verification.Failure) -> String {
    guard case .linkDown(let link, let peer) = failure,
      let path = (new + old).first(where: { $0.peer == peer.rawValue && $0.link == link.rawValue }),
      let address = path.remoteAddress
    else { return "" }
    let port = "UDP port \(configuration.port(of: link))"
    if path.echo?.refusal == .noRoute { return ": there is no route to \(address), \(port)" }
    if path.isAnswered {
      return ": \(address) responds, but not on \(port); open that port in the firewalls on and "
        + "between the nodes"
    }
    if path.isHeard { return ": packets arrive from \(address), but none reach it on \(port)" }
    return ": no response from \(address), \(port); check cables, switch and VLAN"
  }
}

extension ClusterState {
  /// True if a path belongs to a link that is new compared with this state.
  fileprivate func isNew(_ path: PathSample) -> Bool {
    isNew(
      Link(
        peer: NodeID(rawValue: path.peer), number: LinkNumber(rawValue: path.link),
        isConnected: path.isConnected, localAddress: path.local, remoteAddress: path.remote))
  }

  /// True if a link is added between addresses that none of the present links to a member has.
  fileprivate func isNew(_ link: Link) -> Bool {
    let isRunning = links.contains { $0.peer == link.peer && $0.number == link.number }
    guard joinedIDs.contains(link.peer), !isRunning else { return false }
    let linksWithSameAddresses = addressesInUse.links(
      from: localNode, at: link.localAddress, to: link.peer, at: link.remoteAddress)
    return linksWithSameAddresses.isEmpty
  }
}
