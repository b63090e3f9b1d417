import CorosyncConf

extension Survey {
  /// Returns where the nodes of a file are, as all their machines see it.
  ///
  /// If a partition keeps running, only its daemons count, because the others can be restarted.
  func locations(in file: Configuration, runBy kept: Partition? = nil) -> [NodeLocation] {
    let viewpoints = (possibleNodes + partlyRead).map { machine in
      var viewpoint = machine.viewpoint(on: file)
      if kept?.contains(machine) == false { viewpoint.inUse = [:] }
      return viewpoint
    }
    return file.locations(seenFrom: viewpoints)
  }

  /// True if the restarts of a repair can't give all daemons the same addresses for host names.
  func hasNamesBeyondRepair(in target: RepairTarget?) -> Bool {
    guard let target, target.file.hasHostNames else { return false }
    if let members = target.working?.machines {
      return members.contains(where: \.facts.usesOldAddresses)
    }
    return locations(in: target.file).contains { $0.resolved.count > 1 }
  }

  /// Returns a file as daemons run it: with their addresses in place of the names that have moved.
  func pinningOutdatedNames(in file: Configuration, runBy kept: Partition? = nil) -> Configuration {
    var addresses: [String: String] = [:]
    for name in locations(in: file, runBy: kept) where name.isOutdated {
      let outdated = name.inUse.filter { $0 != name.agreedAddress }
      // If the machines disagree about the name, a daemon that has restarted may use its new address.
      let former = outdated.first { !name.isOnMachine($0) } ?? outdated.first
      addresses[name.written] = former?.description
    }
    return file.replacingHostNames(with: addresses)
  }
}

extension SurveyedMachine {
  /// Returns where the nodes of a file are, as this machine alone sees it.
  func locations(in file: Configuration) -> [NodeLocation] {
    file.locations(seenFrom: [viewpoint(on: file)])
  }

  /// Returns the address that a value of `ringX_addr` in a file has on this machine now.
  func address(of text: String, in file: Configuration?) -> IPAddress? {
    IPAddress(text) ?? file?.address(of: text, facts.names.resolver)
  }

  /// True if corosync runs, and the machine has none of the addresses that it uses.
  var hasLostRunningAddresses: Bool {
    guard let file = running?.configuration else { return false }
    return links(in: file.pinning(locations(in: file))).isEmpty
  }

  /// True if a daemon that starts here would take host names for other addresses than a member does,
  /// on every link.
  func disagreesOnAddresses(with member: SurveyedMachine, in file: Configuration) -> Bool {
    guard member.facts.addressesInUse != nil else { return false }
    var viewpoint = viewpoint(on: file)
    viewpoint.inUse = member.addressesInUse(for: file)
    let ends = [viewpoint.node, member.state.nodeID]
    let disputed = file.locations(seenFrom: [viewpoint])
      .filter { ends.contains($0.node) && $0.agreedAddress != nil && $0.isOutdated }
    return Set(disputed.map(\.link)).isSuperset(of: file.links)
  }

  fileprivate func viewpoint(on file: Configuration) -> NodeLocation.Viewpoint {
    let node = file.nodes.first { $0.label == label } ?? node(in: file)
    return NodeLocation.Viewpoint(
      node: node?.id?.value, inUse: addressesInUse(for: file), resolver: names?.resolver,
      interfaces: state.ipAddresses)
  }

  /// Returns the addresses in use for those entries of a file that its daemon has loaded.
  private func addressesInUse(for file: Configuration) -> AddressTable {
    guard runsOwnCluster, facts.addressesInUse != nil else { return [:] }
    var table: AddressTable = [:]
    for node in file.nodes {
      guard let id = node.id?.value, let loaded = running?.configuration.node(id) else { continue }
      for (link, text) in node.addresses where loaded.addresses[link]?.value == text.value {
        table[id, default: [:]][link] = facts.addressInUse(of: id, on: link)
      }
    }
    return table
  }
}

extension RepairFacts {
  func addressInUse(of node: NodeID, on link: LinkNumber) -> IPAddress? {
    addressesInUse?[Int(node.rawValue)]?[Int(link.rawValue)].flatMap { IPAddress($0) }
  }
}
