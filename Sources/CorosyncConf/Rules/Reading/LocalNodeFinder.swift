/// Finds the daemon's own node.
///
/// Source: totemconfig.c find_local_node. Names are looked up if the options have a resolver.
enum LocalNodeFinder {
  /// Returns the daemon's own node from nodes in the order of the map; nil if the host is unknown
  /// or not in the list.
  static func find(in nodes: [Node], _ options: RuleOptions) -> Node? {
    guard let host = options.localNode else { return nil }
    return node(named: host, in: nodes) ?? nodeWithLocalAddress(in: nodes, options)
  }

  /// Returns the node with a host's name, which is shortened by one domain part after the other.
  private static func node(named host: String, in nodes: [Node]) -> Node? {
    var name = Substring(host)
    while true {
      if let node = nodes.first(where: { names($0).contains(String(name)) }) { return node }
      guard let dot = name.lastIndex(of: ".") else { break }
      name = name[..<dot]
    }
    // At last the short host name is compared with the short names of the nodes.
    return nodes.first { node in
      names(node).contains { fullName in fullName.prefix { $0 != "." } == name }
    }
  }

  private static func nodeWithLocalAddress(in nodes: [Node], _ options: RuleOptions) -> Node? {
    let own = Set(options.localAddresses)
    func isOwn(_ text: String) -> Bool {
      switch IPOrHostName(text) {
      case .address(let address): own.contains(address)
      case .name(let name):
        options.resolver?.addresses(of: name).contains(where: own.contains) ?? false
      case .invalid: false
      }
    }
    return nodes.first { names($0).contains(where: isOwn) }
  }

  /// Returns the texts by which the daemon recognises a node: its name, and its address on link 0.
  static func names(_ node: Node) -> [String] {
    [node.name?.value, node.addresses[.lowest]?.value].compactMap(\.self)
  }
}
