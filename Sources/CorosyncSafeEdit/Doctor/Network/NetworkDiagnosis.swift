import CorosyncConf

/// The causes that show only in the views of several nodes together.
///
/// Each step leaves out the nodes whose trouble an earlier step explains.
struct NetworkDiagnosis {
  private typealias Node = NetworkMeasurements.Node

  private(set) var findings: [DoctorReport.Finding] = []

  /// The ids of the nodes that could not be asked, that nobody hears, and whose silence no finding
  /// explains.
  private(set) var silentNodes: Set<UInt32> = []

  /// The routes that may explain the silence of the ``silentNodes``, by the ids of these nodes.
  private(set) var detours: [UInt32: RouteDetours] = [:]

  /// The tunnels through which those nodes should be heard.
  private(set) var tunnels: [UInt32: LinkTunnels] = [:]

  /// The links on which corosync's port is blocked between some nodes.
  private(set) var blockedLinks: Set<LinkNumber> = []

  /// The observations that may explain a finding, but prove nothing.
  private(set) var notes: [DoctorReport.Finding] = []

  /// The measurements without the nodes whose trouble is explained already.
  private var network: NetworkMeasurements

  init(_ whole: NetworkMeasurements) {
    network = whole
    explain { Self.takenAddress(of: $0, in: whole) }
    notes = network.nodes.compactMap { Self.noteOnSeveralAnswers(for: $0, in: whole) }
    explain { Self.pauses(of: $0) }
    explain(namesNode: true) { Self.outdatedAddress(on: $0, in: whole) }
    findSilence(in: whole)
    // `explain` changes `network`, so the closure gets a copy, which is without the silent nodes.
    let heard = network
    explain(namesNode: true) { Self.stall(by: $0, in: heard) }

    for fault in LinkFault.all(in: network) {
      findings.append(LinkFaultText(fault: fault, network: network).finding)
      if fault.kind == .blocked {
        blockedLinks.formUnion(fault.links.map(LinkNumber.init(rawValue:)))
      }
    }

    // Lost messages and different members are only symptoms, which any other finding may explain.
    guard findings.isEmpty, let cause = lostMessages ?? MissingMembership(in: network).cause else {
      return
    }
    findings = [.init(node: nil, cause: cause, concerned: Set(network.nodes.map(\.label)))]
  }

  /// Adds the cause that a function finds for each node, and leaves these nodes out from then on.
  ///
  /// `namesNode` is true if the messages always name the node, so that no label has to precede
  /// them.
  private mutating func explain(namesNode: Bool = false, _ cause: (Node) -> Cause?) {
    for node in network.nodes {
      guard let cause = cause(node) else { continue }
      findings.append(
        .init(
          node: node.isHere ? nil : node.label, cause: cause, concerned: [node.label],
          namedSubjects: namesNode ? [] : node.subjects))
      network.nodes.removeAll { $0.id == node.id }
    }
  }

  // MARK: Single nodes

  /// Returns the cause if another device has an address of a node.
  private static func takenAddress(of node: Node, in network: NetworkMeasurements) -> Cause? {
    let own = Set(node.interfaces.compactMap(\.hardwareAddress))
    // A machine with two NICs in one network answers with both. So a second answer for a node whose
    // NICs are unknown is a proof only if it comes from another node.
    let known = Set(network.nodes.flatMap(\.interfaces).compactMap(\.hardwareAddress))
    let seenByOthers = network.pathsWithSeveralAnswers(to: node).map { path in
      let devices =
        own.isEmpty ? path.remoteDevices.intersection(known) : path.remoteDevices.subtracting(own)
      return (path: path, address: path.remoteAddress, devices: devices)
    }
    let seenByItself = (node.watch?.paths ?? []).map {
      (path: $0, address: $0.localAddress, devices: $0.localDevices.subtracting(own))
    }
    let conflict = (seenByItself + seenByOthers).first { !$0.devices.isEmpty }
    guard let (path, address, devices) = conflict else { return nil }
    let holder = network.nodes.first { other in
      other.interfaces.compactMap(\.hardwareAddress).contains(where: devices.contains)
    }
    let hardware = list(devices.sorted().map { escaped($0) })
    let owner = node.isHere ? "this machine" : node.name
    let evidence =
      if let holder {
        "\(holder.name) has it too"
      } else if own.isEmpty {
        "\(hardware) answer"
      } else {
        "\(hardware) answers too"
      }
    return Cause(
      kind: .addressTaken,
      message: "two devices have \(escaped(address ?? "")), the address of "
        + "\(owner) on link \(path.link): \(evidence)",
      advice: "assign a different address to the other device")
  }

  private static func noteOnSeveralAnswers(for node: Node, in network: NetworkMeasurements)
    -> DoctorReport.Finding?
  {
    guard let path = network.pathsWithSeveralAnswers(to: node).first else { return nil }
    let hardware = list(path.remoteDevices.sorted().map { escaped($0) })
    let cause = Cause(
      kind: .addressTaken,
      message: "\(hardware) answer ARP for \(escaped(path.remoteAddress ?? "")); that is normal "
        + "if they are all NICs of \(node.name)",
      isNote: true)
    return DoctorReport.Finding(node: node.label, cause: cause, concerned: [node.label])
  }

  /// Returns the cause if a node's corosync has just stood still, or does so again and again.
  private static func pauses(of node: Node) -> Cause? {
    let pauses = (node.watch?.pauses ?? []).filter { $0.age < 600 }
    // One pause in the last ten minutes counts for 30 seconds, and repeated ones for two minutes.
    let relevantAge: Double = pauses.count > 1 ? 120 : 30
    guard let last = pauses.min(by: { $0.age < $1.age }), last.age < relevantAge else { return nil }
    let longest = secondsText(pauses.map(\.seconds).max() ?? 0)
    let subject = node.isHere ? "this machine" : node.name
    let when =
      if pauses.count > 1 {
        "\(pauses.count) times in the last 10 minutes, for up to \(longest)"
      } else {
        "for \(longest), until \(secondsText(last.age)) ago"
      }
    let startAge = last.age + last.seconds
    if node.reloadAges.contains(where: { ReloadPause.explains(pauseAt: startAge, byReloadAt: $0) })
    {
      return Cause(
        kind: .nodePaused, message: "corosync on \(subject) stood still in a reload \(when)",
        advice: "it resolves host names there, so check how fast DNS answers on that machine")
    }
    return Cause(
      kind: .nodePaused,
      message: "\(subject) is paused or starved of CPU: corosync was not scheduled \(when)",
      advice: "look for a backup, snapshot or migration of the machine, for swapping, and for a "
        + "CPU limit")
  }

  /// Returns the cause if a node's corosync sends to an address that the other one does not use.
  private static func outdatedAddress(on node: Node, in network: NetworkMeasurements) -> Cause? {
    for path in node.watch?.paths ?? [] where !path.works {
      guard let peer = network.node(path.peer), let used = path.remoteAddress,
        let real = peer.watch?.paths.first(where: { $0.link == path.link })?.localAddress,
        used != real
      else { continue }
      return Cause(
        kind: .addressOutdated,
        message:
          "corosync on \(node.name) sends to \(escaped(used)) on link \(path.link), but \(peer.name) uses "
          + escaped(real),
        advice: "make corosync.conf, /etc/hosts and DNS agree on all nodes")
    }
    return nil
  }

  /// Returns the cause if an outsider's configuration lets it reach some members, but not all.
  private static func stall(by outsider: Node, in network: NetworkMeasurements) -> Cause? {
    let largest = network.nodes.compactMap(\.members).max { $0.count < $1.count } ?? []
    guard network.isKnet, !largest.contains(outsider.id) else { return nil }
    // A member that the outsider's configuration rules out has no path at all. A path that exists
    // and is dead is a fault of the network instead.
    let paths = (outsider.watch?.paths ?? []).filter { largest.contains($0.peer) }
    guard paths.allSatisfy(\.works) else { return nil }
    let peers = Set(paths.map(\.peer))
    let members = network.nodes.filter { largest.contains($0.id) }
    let reached = members.filter { peers.contains($0.id) }.map(\.name)
    let missed = members.filter { !peers.contains($0.id) }.map(\.name)
    if reached.isEmpty || missed.isEmpty { return nil }
    return .repairable(
      .membersDiffer,
      "\(outsider.name) stalls the members: its corosync reaches \(list(reached)), but not "
        + "\(list(missed, "or")), so they keep forming new memberships")
  }

  /// Leaves out the nodes that nobody hears.
  ///
  /// If several nodes are silent, and the only other one has no sign that its own network works,
  /// reports that one as isolated. Otherwise the silent ones become the ``silentNodes``.
  private mutating func findSilence(in whole: NetworkMeasurements) {
    let silent = network.nodes.filter(whole.isSilent)
    network.nodes.removeAll(where: whole.isSilent)
    let areAllOthersSilent = silent.count > 1 && silent.count + 1 == whole.nodes.count
    // An answered ping, or a packet that fails to decrypt, shows that the own network works.
    let hasSignOfLife =
      whole.paths.contains(where: \.isAnswered) || silent.contains(where: \.mayHaveOtherKey)
    guard areAllOthersSilent, !hasSignOfLife, let own = network.nodes.first, own.watch != nil else {
      silentNodes = Set(silent.map(\.id))
      for id in silentNodes {
        detours[id] = RouteDetours(to: id, in: whole)
        tunnels[id] = LinkTunnels(to: id, in: whole)
      }
      return
    }
    let cause = IsolationText(own: own, others: silent).cause
    findings.append(
      .init(
        node: nil, cause: cause, concerned: Set(whole.nodes.map(\.label)),
        namedSubjects: own.subjects))
  }

  // MARK: The whole cluster

  /// The cause if messages are sent again and again, although no path shows a fault.
  private var lostMessages: Cause? {
    let watches = network.nodes.compactMap(\.watch)
    let count = watches.map(\.retransmits).reduce(0, +)
    let incident = network.incidents.last { $0.isOfNetwork && network.now - $0.end < 20 }
    let isConfirmedByLog = count > 0 && incident?.hasManyRetransmits == true
    guard count >= 5 || isConfirmedByLog else { return nil }
    if network.usesMulticast {
      return .multicastLost(
        "corosync messages are being lost while unicast passes, so multicast probably does not",
        isSplit: false)
    }
    let suspect = incident?.missingNode.flatMap(network.node)
    let place = suspect.map { ", probably on the way to \($0.name)" } ?? ""
    let duration = secondsText(watches.map(\.seconds).max() ?? 0)
    return Cause(
      kind: .messagesLost,
      message:
        "corosync messages are being lost\(place): "
        + "\(counted(count, "was", "were")) retransmitted within \(duration)",
      advice:
        "pings get through, so look for a filter or rate limit on UDP or large packets, or for an "
        + "overloaded node"
    )
  }
}

extension Cause {
  /// Returns the cause for the transport udp on a network that does not pass its multicast.
  static func multicastLost(_ message: String, isSplit: Bool) -> Cause {
    Cause(
      kind: .multicastLost, message: message,
      advice:
        "check IGMP snooping and the querier on the switches, and any filter between the nodes",
      cure: .byHandOr(.convertToKnet(isSplit: isSplit)))
  }
}

/// Returns a time such as `9 s`.
func secondsText(_ seconds: Double) -> String { "\(Int(min(max(seconds, 0), 1e9).rounded())) s" }
