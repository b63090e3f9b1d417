import CorosyncConf
import SystemPackage

/// The cluster as `/etc/pve/.members` describes it, which is readable without quorum too.
package struct ProxmoxMembers: Decodable {
  private struct Cluster: Decodable {
    let name: String?
    let quorate: Int?
  }

  private struct Member: Decodable {
    let ip: String?
    let online: Int?
  }

  private let cluster: Cluster?
  private let nodelist: [String: Member]?

  /// The host name with which the pmxcfs of this machine was started.
  package let nodename: String?

  /// Returns nil if the bytes are not those of such a file.
  package init?(_ bytes: [UInt8]) {
    guard let members = try? JSONReader.decode(Self.self, from: bytes) else { return nil }
    self = members
  }

  /// Returns the file of this machine; nil if it has no pmxcfs that answers.
  package static func here() -> ProxmoxMembers? {
    guard (try? LocalFileSystem().status(at: Pmxcfs.database)) != nil else { return nil }
    return (try? FileReader.readInTime(Pmxcfs().members.string)).flatMap { ProxmoxMembers($0) }
  }

  /// The `cluster_name` that pmxcfs has last read from corosync; nil if it has read none.
  package var clusterName: String? { cluster?.name }

  /// True if the cluster has quorum; nil if the file does not say.
  var isQuorate: Bool? { cluster?.quorate.map { $0 != 0 } }

  /// True if pmxcfs has read a cluster from corosync since it started.
  package var knowsCluster: Bool { cluster != nil || nodelist != nil }

  /// True if the pmxcfs of this machine takes part in a quorate cluster; nil if the file does not say.
  package var hasJoined: Bool? {
    guard knowsCluster else { return false }
    if let nodename, nodelist?[nodename]?.online == 0 { return false }
    return isQuorate
  }

  /// The names of the nodes whose pmxcfs takes no part, sorted; nil without a list of nodes.
  package var offlineNodes: [String]? { nodelist?.filter { $0.value.online == 0 }.keys.sorted() }

  /// False if pmxcfs says that the cluster has no quorum, or that a node is offline.
  package func mayBeQuorateMember(_ node: String) -> Bool {
    knowsCluster && isQuorate != false && nodelist?[node]?.online != 0
  }

  /// False if pmxcfs knows the nodes of the cluster, and none has this name.
  package func mayHave(_ node: String) -> Bool { nodelist.map { $0[node] != nil } ?? true }

  /// Returns the management address of a node; nil if it has not told one since pmxcfs started here.
  package func address(of node: String) -> String? {
    nodelist?[node]?.ip.flatMap { IPAddress($0) }?.description
  }
}
