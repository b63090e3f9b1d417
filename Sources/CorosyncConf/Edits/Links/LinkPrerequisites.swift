/// All that a file lacks before it can have another link: the transport knet, and node names.
package struct LinkPrerequisites: Sendable {
  /// A node without a name.
  package struct UnnamedNode: Sendable {
    /// The nodeid, or else the label.
    fileprivate let label: String

    /// The path of the missing key.
    package let path: String

    /// The node's address on link 0, by which `convert` finds it.
    package let address: String?

    /// The name that Pacemaker uses, which is the address; nil if that is no host name.
    package var name: String? { address.flatMap { IPAddress($0) == nil ? $0 : nil } }
  }

  /// The transport; nil if it is knet.
  package let otherTransport: String?
  package let unnamedNodes: [UnnamedNode]
  private let hasLinks: Bool

  /// Returns nil if nothing is lacking, or if the link exists; a nil `link` is a free one.
  init?(for link: LinkNumber?, in nodes: EditableNodes) {
    let configuration = nodes.configuration
    hasLinks = !configuration.links.isEmpty
    let isFirstLink = !hasLinks && (link ?? .lowest) == .lowest
    if isFirstLink || configuration.links.contains(where: { $0 == link }) { return nil }
    let totem = configuration.totem
    let transportName = totem.transportName?.withoutSecret ?? ""
    otherTransport = totem.transport == .knet ? nil : transportName
    unnamedNodes = nodes.nodes.filter { $0.name?.value.isEmpty ?? true }.map { node in
      UnnamedNode(
        label: node.id?.value.description ?? node.label, path: "\(nodes.path(of: node)).name",
        address: node.addresses[.lowest]?.withoutSecret)
    }
    if otherTransport == nil, unnamedNodes.isEmpty { return nil }
  }

  /// What is lacking, as one sentence.
  var problem: String {
    let transport = otherTransport.map { "transport \(escaped($0)) supports only link 0" }
    return [transport, missingNames].compactMap(\.self).joined(separator: "; ")
  }

  /// The advice for a caller that has no command line.
  package var advice: String {
    let naming = "set the name of every node to its host name"
    if otherTransport == nil { return "\(naming) first" }
    return unnamedNodes.isEmpty
      ? "convert the cluster to knet first" : "convert the cluster to knet and \(naming) first"
  }

  private var missingNames: String? {
    if unnamedNodes.isEmpty { return nil }
    let labels = list(unnamedNodes.map(\.label))
    let subject = unnamedNodes.count == 1 ? "node \(labels) has" : "nodes \(labels) have"
    let reason =
      if hasLinks {
        "corosync refuses a second link without one"
      } else {
        "without link 0 corosync identifies the local node only by name"
      }
    return "\(subject) no name, and \(reason)"
  }
}
