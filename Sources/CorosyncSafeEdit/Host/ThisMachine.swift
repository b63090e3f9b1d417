import CorosyncConf

/// The facts by which the machine on which this program runs is found among nodes.
struct ThisMachine {
  /// What is known of a node, or of a machine that will become one.
  struct Candidate {
    var id: NodeID?
    var names: [String] = []
    var addresses: [String]
  }

  /// The nodeid of the running corosync; nil if none answers.
  var nodeID: NodeID?
  var hostName: String?
  var addresses: [IPAddress]

  /// The resolver for host names; nil if they are not looked up.
  var resolver: Resolver?

  /// Returns the element that is this machine: by nodeid, else by name, else by an address.
  func find<Element>(among elements: [Element], as candidate: (Element) -> Candidate) -> Element? {
    let candidates = elements.map(candidate)
    for fits in [hasNodeID, hasHostName, hasShortHostName, hasAddress] {
      if let index = candidates.firstIndex(where: fits) { return elements[index] }
    }
    return nil
  }

  /// Returns this machine's node; nil if the file has none.
  func node(in file: Configuration) -> Node? { find(among: file.nodes, as: Candidate.init) }

  private func hasNodeID(_ candidate: Candidate) -> Bool { nodeID != nil && candidate.id == nodeID }

  private func hasHostName(_ candidate: Candidate) -> Bool {
    candidate.names.contains { $0 == hostName }
  }

  private func hasShortHostName(_ candidate: Candidate) -> Bool {
    let own = hostName?.prefix { $0 != "." }
    return candidate.names.contains { name in name.prefix { $0 != "." } == own }
  }

  private func hasAddress(_ candidate: Candidate) -> Bool {
    (candidate.addresses + candidate.names).uniqued().contains { text in
      if let address = IPAddress(text) { return addresses.contains(address) }
      return resolver?.addresses(of: text).contains(where: addresses.contains) ?? false
    }
  }
}

extension ThisMachine.Candidate {
  init(_ node: Node) {
    // corosync also compares the host name with the address on link 0.
    let names = [node.name?.value, node.addresses[.lowest]?.value].compactMap(\.self)
    self.init(id: node.id?.value, names: names, addresses: node.addresses.texts)
  }
}
