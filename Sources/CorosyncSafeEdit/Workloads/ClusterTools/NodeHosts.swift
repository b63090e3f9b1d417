import CorosyncConf

/// The host names of a cluster's nodes, for comparison with the lists of other tools.
struct NodeHosts {
  /// The names of each node, its host name first; no element is empty.
  private let nodes: [[String]]

  /// Returns nil unless every node has a name in the file, or in `hostNames` by its label.
  init?(of file: Configuration, hostNames: [String: String]) {
    nodes = file.nodes.map { [hostNames[$0.label]].compactMap(\.self) + $0.possibleHostNames }
    if nodes.isEmpty || nodes.contains(where: \.isEmpty) { return nil }
  }

  /// Returns those of the hosts that are not nodes.
  func strangers(among hosts: [String]) -> [String] {
    let known = Set(nodes.joined().map(ComparableHost.init))
    return hosts.filter { !$0.isEmpty && !known.contains(ComparableHost($0)) }.uniqued()
  }

  /// Returns the host names of the nodes that are not among the hosts.
  func missing(from hosts: [String]) -> [String] {
    let listed = Set(hosts.map(ComparableHost.init))
    return nodes.filter { listed.isDisjoint(with: $0.map(ComparableHost.init)) }.compactMap(\.first)
  }
}

/// A host name without its case and domain.
struct ComparableHost: Hashable {
  private let text: String

  init(_ name: String) {
    text = IPAddress(name) == nil ? name.prefix { $0 != "." }.lowercased() : name
  }
}

extension Node {
  /// The node's name, and those of its addresses that are host names.
  var possibleHostNames: [String] {
    let addresses = addresses.values.map(\.withoutSecret).filter { IPAddress($0) == nil }
    return [name?.withoutSecret].compactMap(\.self) + addresses
  }
}
