import CorosyncConf

extension Survey {
  /// Returns the network between some machines and the nodes of a file that were not found.
  ///
  /// A path that is dead because its daemons have different files or keys is left out, and so are the
  /// `unusable` links of each machine. `here` is the label of the one that messages call "this machine".
  func network(
    of machines: [SurveyedMachine], with file: Configuration?,
    besides unusable: [String: Set<LinkNumber>] = [:], here: String? = nil
  ) -> NetworkMeasurements {
    guard let file else { return NetworkMeasurements(nodes: []) }
    var byID: [UInt32: SurveyedMachine] = [:]
    for machine in machines where machine.state.isRunning && !machine.runsExample {
      if unusable[machine.label]?.isSuperset(of: file.links) == true { continue }
      let id = machine.state.nodeID ?? machine.node(in: file)?.id?.value
      if let id, byID[id.rawValue] == nil { byID[id.rawValue] = machine }
    }
    let measured = byID.map { id, machine in
      let diagnostics = machine.diagnostics
      var watch = diagnostics?.watch
      watch?.paths.removeAll { path in
        let link = LinkNumber(rawValue: path.link)
        let peer = byID[path.peer]
        let ends = [machine, peer].compactMap { $0?.label }
        let isUnusable = ends.contains { unusable[$0, default: []].contains(link) }
        return isUnusable || !machine.showsStateOfNetwork(path, to: peer, with: file)
      }
      return NetworkMeasurements.Node(
        id: id, label: machine.label, isHere: machine.label == here, watch: watch,
        members: machine.state.cluster?.members, interfaces: diagnostics?.interfaces ?? [],
        endpoints: diagnostics?.linkEndpoints ?? [],
        packetFilter: diagnostics?.packetFilter ?? PacketFilterEvidence(),
        firewall: diagnostics?.firewall, reloadAges: diagnostics?.reloadAges ?? [],
        repeatedLogLines: diagnostics?.repeatedLogLines ?? [],
        secondsUnchanged: diagnostics?.secondsUnchanged, place: machine.place)
    }
    let unmeasured = unseenNodes(of: file).compactMap { node in
      node.id.map { id in
        NetworkMeasurements.Node(
          id: id.value.rawValue, label: node.label, mayHaveOtherKey: failsToDecrypt(node),
          sshFailure: unreachable.first { $0.label == node.label })
      }
    }
    var network = NetworkMeasurements(nodes: (measured + unmeasured).sorted { $0.id < $1.id })
    for link in file.links { network.ports[link.rawValue] = file.port(of: link) }
    network.isKnownToLackQuorum = file.nodes.allSatisfy { node in
      self[node.label]?.state.cluster?.isQuorate == false
    }
    network.isKnet = file.totem.transport == .knet
    network.usesMulticast = file.totem.transport == .udp
    network.latencyLimit = file.latencyLimit(
      isOfProxmox: machines.contains { $0.diagnostics?.proxmox != nil })
    return network
  }

  /// Returns the faults of the network that concern some machines, with the names of all nodes.
  func faultsOfNetwork(keepingOut labels: [String], with file: Configuration)
    -> [DoctorReport.Finding]
  {
    if labels.isEmpty { return [] }
    return NetworkDiagnosis(network(of: possibleNodes, with: file)).findings
      .filter { !$0.concerned.isDisjoint(with: labels) }
  }

  /// Returns the nodes of a file of whose machines nothing was read.
  func unseenNodes(of file: Configuration) -> [Node] {
    absentNodes(of: file).filter { node in !partlyRead.contains { $0.label == node.label } }
  }
}

extension MachineDiagnostics {
  /// The seconds since each reload in the log.
  fileprivate var reloadAges: [Double] {
    eventLog.events.filter { $0.kind == .reload }.map { time - $0.time }
  }

  /// The seconds since corosync last logged its start, or a change of its links or members.
  fileprivate var secondsUnchanged: Double? {
    guard eventLog.hasCorosync else { return nil }
    let changes: [LogEvent.Kind] = [.start, .linkDown, .linkUp, .membersLeft, .membersJoined]
    let last = eventLog.events.last { changes.contains($0.kind) }
    return (last?.time ?? eventLog.beginning).map { time - $0 }
  }
}

extension SurveyedMachine {
  /// False if a path is not needed, or is dead for a reason in the files or keys.
  ///
  /// `peer` is the machine at its other end; nil if that has not measured.
  fileprivate func showsStateOfNetwork(
    _ path: PathSample, to peer: SurveyedMachine?, with file: Configuration
  ) -> Bool {
    let link = LinkNumber(rawValue: path.link)
    guard file.links.contains(link) else { return false }
    if path.works { return true }
    // Nobody needs a path at addresses that the file does not have.
    guard hasLoaded(link, of: file) else { return false }
    if let peer { return shouldConnect(to: peer, on: link) }
    return !mayDifferFromUnaskedPeer(of: path)
  }

  /// True if there are signs that a peer without ssh has another key, or a file without the link.
  private func mayDifferFromUnaskedPeer(of path: PathSample) -> Bool {
    if memberIDs.contains(NodeID(rawValue: path.peer)) {
      guard let highest = highestMemberVersion else { return false }
      return path.isAnswered && highest > runningVersion
    }
    guard let sender = path.remoteAddress.flatMap({ IPAddress($0) }) else { return false }
    return diagnostics?.decryptionErrors?.include(sender) ?? false
  }
}
