import CorosyncConf

extension MachineState {
  /// True if this machine is a quorate member of a file's cluster, which has removed a node.
  ///
  /// `file` is that of the removed node, and may be older than the cluster's.
  func hasRemoved(_ name: String, whoseFileIs file: Configuration) -> Bool {
    guard let cluster, cluster.isQuorate == true, let own = configuration,
      cluster.name == file.totem.clusterName?.value, cluster.version == own.configVersion,
      let node = file.node(nodeID), hasName(of: node)
    else { return false }
    func hasNode(_ file: Configuration) -> Bool { file.nodes.contains { $0.name?.value == name } }
    // A node that is removed while it is a member still gets the file without itself.
    let isNewer = own.version > file.version || own.version == file.version && !hasNode(file)
    return isNewer && !hasNode(own)
  }

  /// The host name without its domain, which is the name of the node on Proxmox VE.
  var shortHostName: String { String(hostName.prefix { $0 != "." }) }

  /// The nodeid in the running cluster; nil if no corosync answers.
  var nodeID: NodeID? { cluster.map { NodeID(rawValue: $0.node) } }

  /// True if the host name is the name of a node, apart from the domain.
  func hasName(of node: Node) -> Bool {
    node.name?.value.prefix { $0 != "." } == hostName.prefix { $0 != "." }
  }
}
