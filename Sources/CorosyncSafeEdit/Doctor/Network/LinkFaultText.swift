import CorosyncConf

/// The words for a fault of the network.
struct LinkFaultText {
  let fault: LinkFault
  let network: NetworkMeasurements

  /// The fault with the node that has it.
  var finding: DoctorReport.Finding {
    DoctorReport.Finding(
      node: hub.flatMap { $0.isHere ? nil : $0.label }, cause: cause,
      concerned: Set(ends.map(\.label)), namedSubjects: hub?.subjects)
  }

  private var cause: Cause {
    switch fault.kind {
    case .cut: cut
    case .blocked: rewrittenAddress ?? blockedPort
    case .loss: Cause(kind: .packetLoss, message: "\(subject) \(lossText)", advice: partsToCheck)
    case .flapping:
      Cause(kind: .linkFlapping, message: "\(subject) \(flapText)", advice: partsToCheck)
    case .bigFrames: bigFrames
    case .slow:
      Cause(
        kind: .linkSlow, message: "\(subject) is slow: \(latencyText)",
        advice: "check for competing traffic, or use a network with lower latency")
    case .full:
      Cause(
        kind: .linkFull,
        message: "\(subject) seems to be saturated: \(latencyText), \(trafficText)",
        advice: "limit that traffic, or give corosync a dedicated network: corosync-edit link add")
    }
  }

  // MARK: Who is hit

  private var samples: [PathSample] { fault.pairs.flatMap(\.samples) }

  /// The nodes at the ends of the bad paths.
  private var ends: [NetworkMeasurements.Node] {
    let ids = Set(fault.pairs.flatMap(\.ids))
    return network.nodes.filter { ids.contains($0.id) }
  }

  /// The node whose paths are all bad; nil if there is no such single node.
  private var hub: NetworkMeasurements.Node? {
    if case .node(let id) = fault.scope { network.node(id) } else { nil }
  }

  /// True if other nodes were seen to reach each other, so that the fault is at the hub.
  private var doOthersWork: Bool {
    fault.links.flatMap(network.pairs).contains { !fault.scope.contains($0.ids) }
  }

  /// True if the fault comes and goes, and links between the other nodes were down lately too.
  private var haveOthersLostLinks: Bool {
    guard [.flapping, .loss].contains(fault.kind) else { return false }
    return fault.links.contains { link in
      let others = network.pairs(on: link).filter { !fault.scope.contains($0.ids) }
      return others.contains { !network.recentLosses(between: $0.ids, on: link).isEmpty }
    }
  }

  private var hubName: String {
    guard let hub else { return "" }
    return hub.isHere ? "this machine" : hub.name
  }

  private var linkText: String {
    (fault.links.count == 1 ? "link " : "links ") + list(fault.links.map { "\($0)" })
  }

  private func names(_ ids: [UInt32]) -> String { list(ids.compactMap { network.node($0)?.name }) }

  private func between(_ near: [UInt32], _ far: [UInt32]) -> String {
    FaultyPairs.place(between: near, and: far) { network.node($0)?.name ?? "node \($0)" }
  }

  /// The bad part of the network, as the subject of a sentence.
  private var subject: String {
    let link = fault.links.count == 1 ? linkText : "each of \(linkText)"
    return switch fault.scope {
    case .node: "\(link) of \(hubName)"
    case .between(let near, let far): "\(link) \(between(near, far))"
    case .everywhere: "\(link) between all nodes"
    }
  }

  private var partsToCheck: String { LinkTunnels(below: fault)?.advice ?? hardwareToCheck }

  private var hardwareToCheck: String {
    switch fault.scope {
    case .node where doOthersWork && !haveOthersLostLinks:
      "check its NIC, cable and switch port: the other nodes have no problem with each other"
    case .node: "check its NIC, cable and switch port, and then the switch"
    case .between where network.nodes.count == 2: "check the NICs, cables and switch ports of both"
    case .between: "check the switches, bonds and routes between them"
    case .everywhere: "check the switch and the VLAN"
    }
  }

  // MARK: No packets pass

  /// The senders and the receivers, if packets get lost only in this direction.
  private var oneWay: (from: [UInt32], to: [UInt32])? {
    let sides: (near: [UInt32], far: [UInt32])
    switch fault.scope {
    case .node(let id): sides = ([id], ends.map(\.id).filter { $0 != id })
    case .between(let near, let far): sides = (near, far)
    case .everywhere: return nil
    }
    guard network.isKnet else { return nil }
    /// Returns for each faulty path from these nodes if its packets arrive; nil if that is unknown.
    func deliveries(from ids: [UInt32]) -> [Bool?] {
      fault.pairs.flatMap { pair in pair.ids.intersection(ids).map(pair.delivers) }
    }
    let directions = [(from: sides.near, to: sides.far), (from: sides.far, to: sides.near)]
    return directions.first { from, to in
      let arrivesForward = deliveries(from: from).contains(true)
      let arrivesBackward = deliveries(from: to).contains(true)
      return !arrivesForward && arrivesBackward
    }
  }

  private var cut: Cause {
    guard let detours = RouteDetours(explaining: fault) else {
      return Cause(kind: .networkCut, message: cutMessage, advice: cutAdvice)
    }
    return Cause(
      kind: .networkCut, message: "\(cutMessage): \(detours.text)", advice: detours.advice)
  }

  private var cutMessage: String {
    switch (fault.scope, oneWay) {
    case (.node(let id), let way?) where way.from == [id]:
      return
        "nothing that \(hubName) sends on \(linkText) arrives, though it receives from the other "
        + "nodes"
    case (.node, .some):
      return "\(hubName) receives nothing on \(linkText), though its own packets arrive"
    case (.node, nil): return "\(hubName) reaches no other node on \(linkText)"
    case (.between, let way?):
      return
        "packets from \(names(way.from)) to \(names(way.to)) are lost on \(linkText), while the "
        + "other direction works"
    case (.between(let near, let far), nil) where near.count + far.count == 2:
      return "\(names(near + far)) can't reach each other on \(linkText)\(oneSidedView)"
    case (.between(let near, let far), nil):
      return "the network of \(linkText) is split, with \(names(near)) on one side, and "
        + "\(names(far)) on the other"
    case (.everywhere, _): return "no node can reach any other on \(linkText)"
    }
  }

  /// If only one end of a cut has measured, what that end has seen, after a colon; otherwise empty.
  private var oneSidedView: String {
    guard let pair = fault.pairs.first(where: { $0.samples.count == 1 }) else { return "" }
    let hasFirstMeasured = pair.forth != nil
    let (observer, peer) = hasFirstMeasured ? (pair.first, pair.second) : (pair.second, pair.first)
    return
      ": \(observer.name) receives nothing from \(peer.name), and the other direction is unknown"
  }

  private var cutAdvice: String {
    for pair in fault.pairs {
      for node in [pair.first, pair.second] {
        guard let sample = pair.sample(of: node.id), let address = sample.remoteAddress else {
          continue
        }
        if sample.echo?.refusal == .noRoute {
          return
            "\(node.name) has no route to \(escaped(address)): check \"ip addr\" and \"ip route\" there"
        }
        if sample.echo?.refusal == .firewall || node.packetFilter.named.contains(address) {
          return
            "the firewall of \(node.name) drops packets to or from \(escaped(address)): check "
            + "\(PacketFilterEvidence.commandsToShowRules(of: [node.packetFilter])) there"
        }
      }
    }
    if let suspects = AllowListSuspects(of: fault, receivers: oneWay?.to, in: network) {
      return "\(suspects.advice); otherwise \(partsToCheck)"
    }
    guard hub?.packetFilter.drops == true else { return partsToCheck }
    return partsToCheck + "; its firewall drops packets, too"
  }

  /// The direction in which packets are blocked, such as "to and from tres".
  private var blockedDirection: String {
    switch (fault.scope, oneWay) {
    case (.node(let id), let way?): "\(way.from == [id] ? "from" : "to") \(hubName)"
    case (.node, nil): "to and from \(hubName)"
    case (.between, let way?): "from \(names(way.from)) to \(names(way.to))"
    case (.between(let near, let far), nil): between(near, far)
    case (.everywhere, _): "between all nodes"
    }
  }

  /// The cause if a node rejects packets from an address that no node has; otherwise nil.
  ///
  /// The packets arrive then, so their port is open.
  private var rewrittenAddress: Cause? {
    let own = network.nodes.flatMap(\.interfaces).flatMap(\.addresses).compactMap(\.address)
    let listed = network.paths.compactMap { $0.remoteAddress.flatMap { IPAddress($0) } }
    for node in ends {
      let senders = node.repeatedLogLines.compactMap(\.rejectedSender)
      guard let sender = senders.first(where: { !(own + listed).contains($0) }) else { continue }
      return Cause(
        kind: .addressRewritten,
        message: "\(subject) is down, and \(node.name) rejects packets from \(sender), which is "
          + "the address of no node",
        advice: "exempt corosync's packets from NAT on the router with that address; if there is "
          + "none, look for a filter between the nodes")
    }
    return nil
  }

  private var blockedPort: Cause {
    let ports = fault.links.compactMap { network.ports[$0] }
    let way = blockedDirection
    let suspects = BlockedPortSuspects(of: ports, among: hub.map { [$0] } ?? ends)
    if network.usesMulticast, suspects.isEmpty {
      return .multicastLost(
        "multicast does not pass \(way), while unicast does",
        isSplit: network.nodes.allSatisfy { $0.members?.count == 1 })
    }
    let numbers = list(ports.map { "\($0)" })
    let portsAre = ports.count == 1 ? "UDP port \(numbers) is" : "UDP ports \(numbers) are"
    // The node on which the commands run need not be named if the finding is about this machine
    // anyway.
    let node = suspects.nodeToOpen
    let isFindingOfThisMachine = node?.isHere == true && hub != nil
    return Cause(
      kind: .portFiltered, message: "\(portsAre) blocked \(way), while other packets pass",
      commands: suspects.commands, advice: suspects.advice,
      place: isFindingOfThisMachine ? nil : node?.label, details: suspects.details)
  }

  // MARK: Packets pass badly

  private var lossText: String {
    let losses = samples.compactMap(\.scatteredLoss)
    guard !losses.isEmpty else {
      let lost = samples.map { max($0.pingsLost, $0.pingsSent - $0.pongsReceived) }.reduce(0, +)
      return "loses corosync's packets: \(counted(lost, "ping")) went unanswered within seconds"
    }
    return "loses packets: \(losses.reduce(0, +) / losses.count)% of the pings go unanswered"
  }

  private var flapText: String {
    let counts = fault.links.flatMap { link in
      fault.pairs.map { network.flaps(between: $0.ids, on: link, blaming: hub?.id) }
    }
    guard let count = counts.max(), count >= 2 else {
      return "is flapping: it went down and came back just now"
    }
    return "is flapping: it went down \(count) times in the last 10 minutes"
  }

  private var latencyText: String {
    let latencies = fault.links.map { link in
      let latency = samples.filter { $0.link == link }.compactMap(\.latency).max() ?? 0
      return millisecondsText(latency) + (fault.links.count == 1 ? "" : " on link \(link)")
    }
    return "the latency is \(list(latencies)), and should be at most "
      + millisecondsText(network.latencyLimit)
  }

  private var trafficText: String {
    let loads = fault.pairs.flatMap { pair in
      [pair.first, pair.second].map {
        (name: $0.name, traffic: pair.sample(of: $0.id)?.traffic ?? 0)
      }
    }
    guard let busiest = loads.max(by: { $0.traffic < $1.traffic }) else { return "" }
    return "while \(busiest.name) transfers \(Int(min(busiest.traffic, 1e9).rounded(.up))) Mbit/s"
  }

  private var bigFrames: Cause {
    let echoes = samples.compactMap(\.echo).filter { $0.lostSize != nil }
    let lost = echoes.compactMap(\.lostSize).min() ?? 0
    let passed = echoes.map(\.passedSize).min() ?? 0
    return Cause(
      kind: .bigFramesLost,
      message:
        "\(subject) has an MTU mismatch: packets of \(lost) bytes are lost, while \(passed) bytes "
        + "get through",
      advice: "set the same MTU on the switch ports and on all interfaces of the link")
  }
}
