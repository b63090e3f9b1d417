/// Pinning a host name: writing the address in use in its place.
///
/// That changes nothing for the daemons, and lets them reload whatever the name resolves to.
extension Configuration {
  /// Returns the configuration with the addresses in use at these locations.
  package func pinning(_ locations: [NodeLocation]) -> Configuration {
    var addresses: [String: String] = [:]
    for location in locations where location.isName {
      addresses[location.written] = location.inUse.first?.description
    }
    return replacingHostNames(with: addresses)
  }

  /// Returns the configuration with addresses in place of the host names that are their keys.
  package func replacingHostNames(with addresses: [String: String]) -> Configuration {
    if addresses.isEmpty { return self }
    return replacingAddresses { _, _, written in addresses[written] }
  }

  /// Returns the configuration with other values of `ringX_addr`, for which `new` returns nil to
  /// keep them.
  ///
  /// The values are not checked, so they must come from a daemon, a machine or a file.
  package func replacingAddresses(
    with new: (_ node: NodeID?, _ link: LinkNumber, _ written: String) -> String?
  ) -> Configuration {
    let edits = nodes.flatMap { node in
      node.addresses.flatMap { link, written -> [SourceEdit] in
        guard let text = new(node.id?.value, link, written.value) else { return [] }
        return (try? document.replacingValue(at: written.range, with: text)) ?? []
      }
    }
    guard !edits.isEmpty, let result = try? LazyEditOperation({ _ in edits }).apply(to: document)
    else { return self }
    return Configuration(result)
  }

  /// Returns the host names for which some member may refuse a reload.
  ///
  /// A name counts if it is outdated here, or if its link is down: the node may have moved, and
  /// `/etc/hosts` may have been corrected only on other machines.
  package func unreliableNames(in cluster: ClusterState?, _ resolver: Resolver?) -> [NodeLocation] {
    guard let cluster, hasHostNames else { return [] }
    var connected = cluster.connectedLinks
    connected[cluster.localNode] = Set(connected.values.joined())
    return locations(in: cluster, resolver).filter { location in
      guard location.isName, !location.inUse.isEmpty else { return false }
      return location.isOutdated || connected[location.node]?.contains(location.link) != true
    }
  }

  /// Returns the addresses with which another file pins ``unreliableNames(in:_:)``, by these names.
  ///
  /// A rollback of that file has to keep them, or the daemons could refuse it.
  package func names(
    pinnedIn other: Configuration, _ cluster: ClusterState?, _ resolver: Resolver?
  ) -> [String: String] {
    var addresses: [String: String] = [:]
    for location in unreliableNames(in: cluster, resolver) {
      guard let text = other.node(location.node)?.addresses[location.link]?.value,
        IPAddress(text) == location.inUse.first
      else { continue }
      addresses[location.written] = text
    }
    return addresses
  }
}
