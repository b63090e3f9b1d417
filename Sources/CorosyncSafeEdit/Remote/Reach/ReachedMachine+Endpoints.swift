import CorosyncConf

extension ReachedMachine {
  /// Returns the machine's ends of the links of a node; empty if it does not tell them.
  ///
  /// They only lead to warnings, so a failure is no reason to stop.
  func endpoints(of node: NodeID, at addresses: AddressTable) -> [LinkEndpoint] {
    // A machine without the details of its addresses has none of its interfaces either.
    guard report.assignedAddresses != nil else { return [] }
    return (try? ask(ReadEndpoints(requests: LinkEndpoint.Request.all(for: node, in: addresses))))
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
