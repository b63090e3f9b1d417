import CorosyncConf
import FoundationEssentials
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// What `doctor` measures and reads on a machine of a ``Site``.
extension SimulatedProgram {
  func connectedPeers(in file: Configuration) -> [NodeID] {
    guard file.totem.transport == .knet else { return [] }
    let paths = world.state.withLock { $0.diagnostics(of: node) }.watch?.paths ?? []
    return paths.filter(\.isConnected).map { NodeID(rawValue: $0.peer) }
  }

  func examine(logAge: Double) -> MachineState {
    world.wait(number, for: .time(world.now + .seconds(2)))
    var state = report()
    state.workloads = .known(workloads())
    var diagnostics = world.state.withLock { $0.diagnostics(of: node) }
    let own = world.state.withLock { $0.nodes[node] }
    if own.hasOpenChange || own.hasSeriesRecord,
      let live = try? live(command: "corosync-edit doctor", needsCluster: true)
    {
      diagnostics.readRecords(of: live)
    }
    if own.corosync.isRunning, let loaded = own.corosync.loaded {
      let file = Configuration(Document(loaded.bytes))
      diagnostics.readPingTimers(of: file, on: self)
      if own.corosync.members.count < loaded.votes.count,
        let live = try? live(command: "corosync-edit doctor", needsCluster: true)
      {
        diagnostics.readMissedChanges(of: file, on: self, live.store)
      }
    }
    state.diagnostics = .known(diagnostics)
    return state
  }
}

extension World.State {
  func diagnostics(of node: Int) -> MachineDiagnostics {
    let own = nodes[node]
    var diagnostics = MachineDiagnostics(
      time: 0, manager: .systemd, services: units(of: own), interfaces: interfaces(of: node),
      refusal: refusal(of: own.content, on: node), isStopped: false, folderFaults: [],
      portHolders: [], hasDeviceCertificates: hasCertificates(node), logged: [:],
      proxmox: own.pmxcfs.map {
        PmxcfsState(isMounted: true, localProcess: nil, file: Data($0.content))
      })
    if isPmxcfsHung(node), site?.machines[node].doesHungPmxcfsAnswer == true {
      diagnostics.proxmox?.hasLeftCluster = true
    } else if isPmxcfsHung(node) {
      diagnostics.proxmox = PmxcfsState(isMounted: true, isDead: true, localProcess: nil)
    }
    if site?.machines[node].hasFullDisk == true {
      diagnostics.folderFaults = [.init(path: "/var/lib/corosync", kind: .full)]
    }
    guard own.corosync.isRunning, let loaded = own.corosync.loaded, let site else {
      return diagnostics
    }

    diagnostics.deviceHost = site.isDeviceHostDown ? .refused : .accepted
    if site.isDeviceHostGone { diagnostics.deviceHost = ReachabilityProbe.Answer.none }
    var paths: [PathSample] = []
    var errors = DecryptionErrors()
    for (number, link) in loaded.links.sorted(by: { $0.key < $1.key }) {
      for peer in link.addresses.keys.sorted() where peer != own.corosync.place {
        paths.append(path(from: node, to: peer, on: number, link, site))
        guard own.corosync.key != nil, sends(peer, to: node, on: number, site),
          nodes[peer].corosync.key != own.corosync.key, let sender = link.addresses[peer]
        else { continue }
        errors.count += 1
        // Older versions of libknet don't log the sender.
        if node.isMultiple(of: 2) { errors.senders.insert(sender.description) }
      }
    }
    diagnostics.watch = LinkMeasurement(paths: paths)
    if retransmitsMessages(node) { diagnostics.watch?.retransmits = 50 }
    diagnostics.decryptionErrors = errors
    return diagnostics
  }

  private func units(of node: Node) -> [String: SystemdUnitState] {
    func unit(isRunning: Bool, isEnabled: Bool) -> SystemdUnitState {
      SystemdUnitState(
        load: "loaded", active: isRunning ? "active" : "inactive",
        file: isEnabled ? "enabled" : "disabled")
    }
    var units = ["corosync": unit(isRunning: node.corosync.isRunning, isEnabled: node.isEnabled)]
    units["pacemaker"] = node.pacemaker.map {
      unit(isRunning: $0.isRunning, isEnabled: $0.isEnabled)
    }
    return units
  }

  private func interfaces(of node: Int) -> [NetworkInterface] {
    (site?.machines[node].nics ?? []).enumerated().map { number, nic in
      NetworkInterface(
        name: "eth\(number)",
        addresses: nic.addresses.map { .init(text: $0.description, prefixLength: 24) },
        isUp: nic.isUp, hasCable: nic.hasCable && nic.isUp, mtu: 1500)
    }
  }

  /// True if packets of one daemon arrive at another, whether it can read them or not.
  private func sends(_ source: Int, to target: Int, on number: LinkNumber, _ site: Site) -> Bool {
    guard nodes.indices.contains(source), nodes[source].corosync.isRunning,
      let link = nodes[source].corosync.loaded?.links[number], !site.drops(from: source, to: target)
    else { return false }
    return [source, target].allSatisfy { end in
      site.carries(link.addresses[end], at: end)
        && link.addresses[end] == nodes[target].corosync.loaded?.links[number]?.addresses[end]
    }
  }

  private func path(
    from node: Int, to peer: Int, on number: LinkNumber, _ link: LoadedLink, _ site: Site
  ) -> PathSample {
    var path = PathSample(
      peer: UInt32(peer + 1), link: number.rawValue,
      localAddress: link.addresses[node]?.description,
      remoteAddress: link.addresses[peer]?.description, isConnected: false,
      echo: ICMPPingStatistics(sent: 60))
    if let remote = link.addresses[peer], !site.machines[node].hasRoute(to: remote) {
      path.echo?.refusal = .noRoute
    }
    guard nodes.indices.contains(peer), nodes[peer].isUp else { return path }
    let dropsPings = site.filters.contains {
      !$0.passesPings && Set([$0.source, $0.target]) == [node, peer]
    }
    if !dropsPings, [node, peer].allSatisfy({ site.carries(link.addresses[$0], at: $0) }) {
      path.echo = ICMPPingStatistics(sent: 60, answered: 60, latency: 0.2, passedSize: 1500)
    }
    let own = nodes[node].corosync
    if own.loaded?.lines.contains("transport: udpu") == true {
      path.isConnected = own.members.contains(peer)
      return path
    }
    let hears = sends(peer, to: node, on: number, site) && nodes[peer].corosync.key == own.key
    path.isConnected = hears && sends(node, to: peer, on: number, site)
    path.pingsSent = 5
    path.pingsReceived = hears ? 5 : 0
    path.pongsReceived = path.isConnected ? 5 : 0
    return path
  }
}
