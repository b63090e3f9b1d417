import CorosyncConf

extension ReachedMachine {
  /// Returns the machine's ends of the links of a node; empty if it does not tell them.
  ///
  /// What is unknown of a link refuses nothing, so a failure is no reason to stop.
  func endpoints(of node: NodeID, at addresses: AddressTable) -> [LinkEndpoint] {
    (try? ask(ReadEndpoints(requests: LinkEndpoint.Request.all(for: node, in: addresses))))
      ?? []
  }
}

extension AddressTable {
  /// Takes the addresses on which all machines agree.
  init(_ locations: [NodeLocation]) {
    self.init()
    for location in locations {
      self[location.node, default: [:]][location.link] = location.agreedAddress
    }
  }
}

extension ClusterState {
  /// Returns the addresses in use; corosync reports none for a single node, so its file has to tell.
  func addressesInUse(of file: Configuration, _ resolver: Resolver?) -> AddressTable {
    let reported = addressesInUse
    return reported.isEmpty ? AddressTable(file.locations(in: self, resolver)) : reported
  }
}
