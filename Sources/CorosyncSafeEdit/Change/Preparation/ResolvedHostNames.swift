import CorosyncConf

/// The addresses of the host names that a change adds to the node list, as one node resolves them.
///
/// Each daemon resolves the names by itself, and a link only connects if they all agree.
struct ResolvedHostNames {
  /// The address of each name that resolves.
  let addresses: [String: String]

  init(addedBy edit: PreparedEdit, _ resolver: Resolver?) {
    let known = Set(edit.live.nodes.flatMap(\.addresses.texts))
    var addresses: [String: String] = [:]
    for name in edit.candidate.nodes.flatMap(\.addresses.texts)
    where IPAddress(name) == nil && !known.contains(name) {
      addresses[name] = edit.candidate.address(of: name, resolver)?.description
    }
    self.addresses = addresses
  }

  /// Returns an objection for each name that has another address on the node that runs the command.
  func objections(comparedWith expected: [String: String]) -> [Objection] {
    addresses.sorted { $0.key < $1.key }.compactMap { name, address in
      guard let other = expected[name], other != address else { return nil }
      return Objection(
        id: RuleID.addressNotHere.rawValue,
        message:
          "\"\(redacted(name))\" resolves to \(address) there, but to \(escaped(other)) here",
        advice: "make /etc/hosts and DNS agree on all nodes, or use the IP address",
        isForcible: true)
    }
  }
}
