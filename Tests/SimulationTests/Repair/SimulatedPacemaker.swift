import FoundationEssentials

@testable import CorosyncSafeEdit

/// The Pacemaker of a node; it runs one resource while its node has quorum, or is frozen.
struct SimulatedPacemaker: Equatable {
  var isRunning = false
  var isEnabled = true
  var isInMaintenance = false
  var clusterName = Site.clusterName

  /// The content of `cib.xml`; empty if no property matters.
  var configuration: [UInt8] = []

  /// True if it has had quorum since its start.
  var hadQuorum = false
}

extension World.State {
  mutating func startPacemaker(_ node: Int) {
    startCorosync(node)
    guard nodes[node].corosync.isRunning else { return }
    nodes[node].pacemaker?.isRunning = true
  }

  mutating func stopPacemaker(_ node: Int) {
    guard nodes[node].pacemaker?.isRunning == true else { return }
    let isManaged = nodes[node].pacemaker?.isInMaintenance == false
    if runsResource(node) {
      site?.witness.disrupted.insert(node)
      if isManaged { site?.witness.stoppedResources.insert(node) }
    }
    nodes[node].pacemaker?.isRunning = false
    nodes[node].pacemaker?.hadQuorum = false
  }

  func runsResource(_ node: Int) -> Bool {
    guard let pacemaker = nodes[node].pacemaker, pacemaker.isRunning, runsCluster(node) else {
      return false
    }
    return hasQuorum(node) || pacemaker.hadQuorum && site?.freezesResources == true
  }

  /// The members of a node's partition on which Pacemaker runs.
  private func pacemakerPeers(of node: Int) -> [Int] {
    nodes[node].corosync.members.sorted().filter { nodes[$0].pacemaker?.isRunning == true }
  }

  private func nodesInPacemaker(on node: Int) -> [Int] {
    guard site?.isDetailed == true, let file = nodes[node].corosync.loaded else {
      return Array(nodes.indices)
    }
    return file.votes.keys.sorted()
  }

  func pacemakerFacts(on node: Int) -> PacemakerFacts? {
    guard let pacemaker = nodes[node].pacemaker else { return nil }
    var facts = PacemakerFacts(
      isRunning: pacemaker.isRunning, configuration: pacemaker.configuration)
    facts.clusterName = pacemaker.clusterName
    for other in nodesInPacemaker(on: node) {
      facts.nodeNames[UInt32(other + 1)] = Site.name(of: other)
    }
    return facts
  }

  /// What `crm_mon` prints: a partition with quorum has fenced the absent nodes, and another can't.
  func pacemakerStatus(on node: Int) -> PacemakerStatus? {
    guard let pacemaker = nodes[node].pacemaker, pacemaker.isRunning else { return nil }
    let peers = pacemakerPeers(of: node)
    var xml = """
      <current_dc name="\(Site.name(of: peers.first ?? node))"/>
      <cluster_options maintenance-mode="\(pacemaker.isInMaintenance)"/>

      """
    for other in nodesInPacemaker(on: node) {
      let isUnclean = !hasQuorum(node) && !nodes[node].corosync.members.contains(other)
      xml += """
        <node name="\(Site.name(of: other))" id="\(other + 1)" type="member" \
        online="\(peers.contains(other))" unclean="\(isUnclean)"/>

        """
    }
    for peer in peers where runsResource(peer) {
      xml += """
        <resource id="service\(peer + 1)" resource_agent="ocf:pacemaker:Dummy">
        <node name="\(Site.name(of: peer))" cached="true"/>

        """
    }
    return PacemakerStatus(xml: Array(xml.utf8))
  }

  mutating func perform(_ task: PacemakerTask, on node: Int) throws -> [UInt8] {
    switch task {
    case .setMaintenance(let isOn):
      for peer in pacemakerPeers(of: node) { nodes[peer].pacemaker?.isInMaintenance = isOn }
      return []
    case .readAttributes: return Array("[]".utf8)
    case .forecast:
      let xml = "<revised_cluster_status>\n</revised_cluster_status>"
      return Array(try JSONEncoder().encode(PacemakerForecast(xml: Array(xml.utf8))))
    case .readFacts: return Array(try JSONEncoder().encode(pacemakerFacts(on: node)))
    case .setClusterName(let name):
      for peer in pacemakerPeers(of: node) { nodes[peer].pacemaker?.clusterName = name }
      return []
    case .settle, .forget, .listNodes, .restoreAttributes: return []
    }
  }
}
