/// The host names that corosync resolves when it loads a file.
extension Configuration {
  /// The host names in `ringX_addr`, in the order of the file; a repeated name is listed again.
  package var hostNames: [String] { nodes.flatMap(\.hostNames) }

  /// The values among which corosync looks for its own machine, in the order of its search.
  package var nodeIdentifiers: [String] { nodes.inMapOrder.flatMap(LocalNodeFinder.names) }

  /// The only address family that corosync asks the resolver for; nil if it asks for both.
  package var lookupFamily: IPAddress.Family? {
    let families = ConfiguredLinks.families(self)
    return families.count == 1 ? families.first : nil
  }

  /// Returns the lookups that a node's daemon makes at each reload, one after the other.
  ///
  /// It resolves its own names twice. Source: the daemon's `put_nodelist_members_to_config` and
  /// `configure_link_params`.
  package func namesResolved(by node: NodeID?) -> [String] {
    hostNames + (self.node(node)?.hostNames ?? [])
  }
}

extension Node {
  /// The host names among the addresses of the links.
  package var hostNames: [String] {
    addresses.texts.filter { if case .name = IPOrHostName($0) { true } else { false } }
  }
}
