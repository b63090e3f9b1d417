import CorosyncConf
import CorosyncRuntime

extension ClusterState {
  /// Returns the state with the addresses that a daemon uses for the host names of offline nodes.
  func addingOfflineNodes(of file: Configuration, from daemon: (any ClusterRuntime)?)
    -> ClusterState
  {
    guard let daemon, file.hasHostNames else { return self }
    var state = self
    state.linksToOfflineNodes = file.nodeIDs.subtracting(joinedIDs).sorted().flatMap { node in
      // The file may have a node that the daemon has not loaded.
      (try? daemon.links(to: node, within: LocalDaemonProcess.askLimit)) ?? []
    }
    return state
  }

  /// The local node's address with udp and udpu, whose links don't report it.
  var ownAddressWithoutKnet: IPAddress? {
    // The text is like `r(0) ip(10.0.0.1) `.
    let text = members.first { $0.id == localNode }?.addresses ?? ""
    return text.split { $0 == "(" || $0 == ")" }.dropFirst(3).first.flatMap { IPAddress($0) }
  }

  /// Returns the addresses that the daemon uses for the nodes of the file that it runs.
  func addressesInUse(for file: Configuration, by daemon: (any ClusterRuntime)?) -> AddressTable {
    var table = addingOfflineNodes(of: file, from: daemon).addressesInUse
    if file.totem.transport != .knet, let own = ownAddressWithoutKnet {
      table[localNode] = [.lowest: own]
    }
    return table
  }
}
