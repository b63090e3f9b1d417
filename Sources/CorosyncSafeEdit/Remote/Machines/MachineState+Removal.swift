import CorosyncConf

extension MachineState {
  /// True if this machine is a quorate member of a file's cluster, which has removed a node.
  ///
  /// `file` is that of the removed node, and may be older than the cluster's.
  func hasRemoved(_ name: String, whoseFileIs file: Configuration) -> Bool {
    guard let cluster, cluster.isQuorate == true else { return false }
    guard let own = configuration, cluster.version == own.configVersion else { return false }
    guard isNode(of: file), !own.hasNode(named: name) else { return false }
    // A node that is removed while it is a member still gets the file without itself.
    if own.version == file.version { return !file.hasNode(named: name) }
    return own.version > file.version
  }

  /// True if corosync runs with a file's cluster name, as a node that has this machine's name there.
  private func isNode(of file: Configuration) -> Bool {
    guard cluster?.name == file.totem.clusterName?.value, let node = file.node(nodeID) else {
      return false
    }
    return hasName(of: node)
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

extension Configuration {
  fileprivate func hasNode(named name: String) -> Bool { nodes.contains { $0.name?.value == name } }
}
