package import CorosyncConf

/// A file, and the cluster that runs it, if there is one.
package struct FileWithClusterState {
  package let path: String

  /// The configuration without its secrets.
  package let configuration: Configuration
  package let state: ClusterState?

  /// The reason why there is no ``state``; nil if there is one.
  package let reason: String?

  /// The counters of the links from this node; empty without knet, or without a ``state``.
  package let linkCounters: [LinkCounters]

  package init(
    path: String, configuration: Configuration, state: ClusterState?, reason: String?,
    linkCounters: [LinkCounters] = []
  ) {
    self.path = path
    self.configuration = configuration
    self.reason = reason
    self.state = state?.addingLinks(of: linkCounters)
    self.linkCounters = linkCounters
  }

  /// The links on which this node has an address that no interface of this machine has, sorted.
  package var linksWithoutAddress: [LinkNumber] {
    guard let own = configuration.node(state?.localNode) else { return [] }
    let addresses = NetworkInterface.addresses()
    return own.addresses.filter { _, text in
      IPAddress(text.value).map { !addresses.contains($0) } ?? false
    }.map(\.key).sorted()
  }
}
