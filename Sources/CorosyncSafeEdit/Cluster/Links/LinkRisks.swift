import CorosyncConf

/// Finds the nodes that a reboot or one cable would keep out after a change, and does not now.
///
/// ``Resilience`` decides; this type gives it the ends of the links, and has the words.
struct LinkRisks {
  typealias Endpoints = [NodeID: [LinkEndpoint]]

  /// The new configuration.
  let file: Configuration

  /// The nodes' ends of all links after the change.
  let endpoints: Endpoints

  /// Returns an objection for each such node; `former` is nil for a new cluster.
  ///
  /// `formerEndpoints` asks the nodes, so it is called only if some node is weak.
  func objections<Failure>(
    comparedTo former: Configuration?, _ formerEndpoints: () throws(Failure) -> Endpoints
  ) throws(Failure) -> [Objection] {
    let after = ClusterOutlook(file).knowing(endpoints, of: file)
    guard Resilience(after).weaknesses.contains(where: { $0.loss == .member }) else { return [] }
    let old = former ?? Configuration(Document(""))
    let before = ClusterOutlook(old).knowing(try formerEndpoints(), of: old)
    return after.weaknesses(addedSince: before).filter { $0.loss == .member }
      .compactMap { objection(to: $0.event) }
  }

  /// Returns one note if nodes come to depend on addresses of which nobody knows if they last.
  func notes(comparedTo former: Configuration?) -> [String] {
    let doubts = file.nodes.compactMap { node in
      doubt(about: node, comparedTo: former).map { (name: escaped(node.label), reason: $0) }
    }
    if doubts.isEmpty { return [] }
    let clauses = doubts.map(\.reason).uniqued().map { reason in
      "on \(list(doubts.filter { $0.reason == reason }.map(\.name))): \(reason)"
    }
    return ["could not tell whether any link lasts a reboot \(clauses.joined(separator: "; "))"]
  }

  /// Returns the reason why it is unknown if a node has a link after a reboot.
  ///
  /// Nil for a node that keeps all of its addresses, since it is no worse off than before.
  private func doubt(about node: Node, comparedTo former: Configuration?) -> String? {
    guard let id = node.id?.value, let own = endpoints[id] else { return nil }
    let formerAddresses = former?.node(id)?.addresses.texts
    if formerAddresses?.allSatisfy(node.addresses.texts.contains) == true { return nil }
    let hasLastingLink = own.contains { $0.doubt == nil && ClusterOutlook.Link($0).lasts != false }
    return hasLastingLink ? nil : own.lazy.compactMap(\.doubt).first
  }

  private func name(of node: NodeID) -> String { file.node(node)?.label ?? "\(node)" }

  private func objection(to event: Resilience.Event) -> Objection? {
    switch event {
    case .reboots(let node):
      let reasons = endpoints[node, default: []].compactMap { endpoint in
        endpoint.origin.transience.map { "\(escaped(endpoint.address)) \($0)" }
      }
      return Objection(
        forcedBy: CheckName.addressNotPersistent,
        "it would have no link that lasts: \(reasons.joined(separator: "; "))",
        advice: "first make the address permanent in the network configuration of that node"
      ).risking("after a reboot, the node can't rejoin the cluster").on(name(of: node))
    case .cableFails(let node, let nic?):
      return Objection(
        forcedBy: CheckName.linksShareNIC,
        "if the cable of \(escaped(nic)) fails, it is cut off, because all of its links would use "
          + "that NIC",
        advice: "keep one link on another NIC"
      ).on(name(of: node))
    case .cableFails, .fails, .deviceFails, .split: return nil
    }
  }
}

extension ClusterOutlook {
  /// Returns this cluster of a file with what its nodes have told of their links.
  func knowing(_ endpoints: LinkRisks.Endpoints, of file: Configuration) -> ClusterOutlook {
    var cluster = self
    for (node, own) in endpoints {
      cluster.nodes[node]?.links = file.links.map { link in
        own.first { $0.link == link.rawValue }.map(Link.init) ?? Link()
      }
    }
    return cluster
  }
}

extension ClusterOutlook.Link {
  fileprivate init(_ endpoint: LinkEndpoint) {
    self.init()
    for (peer, route) in endpoint.routes where !route.nics.isEmpty {
      ports[NodeID(rawValue: peer)] = Set(route.nics)
    }
    lasts =
      switch endpoint.origin {
      // Clouds give a machine the same address by DHCP at every boot.
      case .configured, .leased: true
      case .notConfigured, .temporary: false
      case .unknown: nil
      }
  }
}
