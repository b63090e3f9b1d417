import CorosyncConf

extension Diagnosis {
  /// Returns one note for each kind of ``LinkWeakness`` that these machines have.
  func notesOnWeakLinks(of labels: [String]) -> [Finding] {
    guard let file = plan.target?.file else { return [] }
    var endpoints: [NodeID: [LinkEndpoint]] = [:]
    for machine in machines where labels.contains(machine.label) && machine.runsOwnCluster {
      guard let id = machine.state.nodeID else { continue }
      endpoints[id] = machine.diagnostics?.linkEndpoints
    }
    let weaknesses = LinkWeakness.all(
      of: endpoints, in: file, isOfProxmox: machines.contains { $0.state.isOfProxmox },
      addressesOn: file.links)
    return LinkWeakness.Kind.allCases.compactMap { kind in
      let own = weaknesses.filter { $0.kind == kind }
      if own.isEmpty { return nil }
      var note = Cause(kind: kind.cause, message: own.map(\.message).joined(separator: "; "))
      note.isNote = true
      return Finding(node: nil, cause: note, concerned: Set(own.flatMap(\.nodes)))
    }
  }
}

extension LinkWeakness.Kind {
  fileprivate var cause: Cause.Kind {
    switch self {
    case .halfMoved: .linkHalfMoved
    case .sharedNIC: .linksShareNIC
    case .discouragedBond: .bondDiscouraged
    case .degradedBond: .bondDegraded
    case .transientAddress: .addressTransient
    }
  }
}

extension LinkMeasurement {
  /// The questions about this node's ends of the links that were watched.
  var endpointRequests: [LinkEndpoint.Request] {
    var requests: [UInt8: LinkEndpoint.Request] = [:]
    for path in paths {
      guard let local = path.localAddress else { continue }
      let request = LinkEndpoint.Request(link: path.link, address: local)
      requests[path.link, default: request].peers[path.peer] = path.remoteAddress
    }
    return requests.values.sorted { $0.link < $1.link }
  }
}
