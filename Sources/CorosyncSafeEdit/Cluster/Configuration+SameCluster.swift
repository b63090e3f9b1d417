package import CorosyncConf

extension Configuration {
  /// True if this is an earlier or later content of the cluster that `other` describes.
  ///
  /// The name is not enough: a node that was taken out of a cluster often keeps it. So the files
  /// need two nodes in common, which are recognized by an address, or by their names in clusters of
  /// one name.
  package func isOfSameCluster(as other: Configuration) -> Bool {
    let isSameName = totem.clusterName?.value == other.totem.clusterName?.value
    if nodes.isEmpty || other.nodes.isEmpty { return isSameName }
    let names = Set(isSameName ? other.nodes.map(\.label) : [])
    let addresses = Set(other.nodes.flatMap(\.addresses.texts))
    let common = nodes.count { node in
      names.contains(node.label) || node.addresses.values.contains { addresses.contains($0.value) }
    }
    return common >= min(2, other.nodes.count)
  }
}
