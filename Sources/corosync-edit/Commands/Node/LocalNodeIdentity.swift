import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore

/// True if a host name is the name of a node, or if both are equal without their domains.
func isName(_ name: String, of hostName: String) -> Bool {
  name.prefix { $0 != "." } == hostName.prefix { $0 != "." }
}

/// This machine, if it is a node of the running cluster.
struct LocalNodeIdentity: Sendable {
  let node: NodeID
  let addresses: [IPAddress]
  let hostName: String

  /// Nil if the daemon that runs here does not use the file.
  init?(_ target: TargetFile) throws {
    guard let state = try target.clusterState() else { return nil }
    node = state.localNode
    addresses = NetworkInterface.addresses()
    hostName = CorosyncStore.hostName()
  }

  /// Refuses a new name for this node if the local daemon could then no longer find its node in the
  /// nodelist.
  ///
  /// The daemon searches the nodelist for the machine's host name, and for one of the machine's
  /// addresses on link 0; it does not resolve names for this. Source: totemconfig.c
  /// find_local_node.
  func requireFound(_ id: NodeID, as name: String, _ address: String?) throws(EditError) {
    guard id == node, !isName(name, of: hostName), address != hostName else { return }
    if let address, let found = IPAddress(address), addresses.contains(found) { return }
    throw .refused(
      "corosync on this node would not find its nodelist entry: the host name is \(hostName), and "
        + "ring0_addr is \(address.map { "\($0), which this machine does not have" } ?? "missing")",
      instead: "change the machine's host name first")
  }
}
