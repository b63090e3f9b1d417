import CorosyncConf
import CorosyncRuntime

/// The facts by which a machine is recognized as a certain node of this cluster.
///
/// A name or an address can lead to a machine of another cluster, which must get no secret and keep
/// its files. No single fact is enough: many clusters have the same name, nodeids or private
/// addresses.
struct ExpectedNodeIdentity: Sendable {
  private let id: NodeID?
  private let isMember: Bool

  /// The name of the cluster in this machine's file, which may be damaged, and in its corosync.
  private let clusterNames: Set<String?>

  /// The addresses of the node in the file and in the running cluster.
  private let addresses: Set<IPAddress>

  /// This machine's node.
  private let own: Node?

  /// The checksum of this machine's key file; nil if it uses none.
  private let key: String?

  init(
    of node: Node, _ state: ClusterState?, own: Node?, key: String?,
    clusterNames: Set<String?>, resolver: Resolver?
  ) {
    let id = node.id?.value
    self.id = id
    self.own = own
    self.key = key
    self.clusterNames = clusterNames
    if let id, let state {
      isMember = state.joinedIDs.contains(id)
    } else {
      isMember = false
    }
    let running = (state?.links ?? []).filter { $0.peer == id }.compactMap(\.remoteAddress)
    addresses = Set(node.addresses.texts.flatMap { Self.addresses(of: $0, resolver) } + running)
  }

  private static func addresses(of text: String, _ resolver: Resolver?) -> [IPAddress] {
    if let address = IPAddress(text.prefix { $0 != "%" }) { return [address] }
    return resolver?.addresses(of: text) ?? []
  }

  /// Returns the reason why a machine is not the node, as one clause; nil if it is the node.
  func mismatch(with report: MachineState) -> String? {
    if isMember, report.cluster == nil {
      return "corosync is not running on the host that answered, so it is not this member"
    }
    if let other = report.cluster?.node, let id, other != id.rawValue {
      return "the host that answered is nodeid \(other), not \(id)"
    }
    if let fault = report.fileFault { return "on the host that answered, \(fault)" }
    guard let file = report.configuration else {
      return "the host that answered has no corosync.conf"
    }
    return mismatch(file, key: report.keyFile?.checksum, report.addresses)
  }

  /// Returns the reason why a machine that runs corosync with the node's id is not the node; nil if
  /// it is the node.
  func mismatch(with view: NodeFileAndOpenChanges) -> String? {
    mismatch(
      Configuration(Document(ofClusterNode: Array(view.file))), key: view.keyFile, view.addresses)
  }

  private func mismatch(_ file: Configuration, key: String?, _ interfaces: [String]) -> String? {
    let hasKey = key != nil && key == self.key
    let name = file.totem.clusterName?.value
    // A member's file may be damaged; it can be repaired if it has this cluster's key, or no name.
    let mayBeDamagedFile = hasKey || name == nil
    let isRepairable = isMember && mayBeDamagedFile
    if !clusterNames.contains(name), !isRepairable {
      return "the host that answered has the file of another cluster"
        + (name.map { ", \"\($0)\"" } ?? "")
    }
    if !addresses.isEmpty, !interfaces.isEmpty,
      addresses.isDisjoint(with: interfaces.compactMap { IPAddress($0) })
    {
      return "the host that answered has none of this node's addresses"
    }
    let hasNode = file.nodes.contains { $0.id?.value == id }
    if isMember { return nil }
    if hasNode, hasKey || knowsThisNode(file) { return nil }
    return "the host that answered has a file with other nodes"
  }

  /// True if a file has this machine's node, with one of its addresses.
  private func knowsThisNode(_ file: Configuration) -> Bool {
    guard let own, let other = file.node(own.id?.value) else { return false }
    return !Set(own.addresses.texts).isDisjoint(with: other.addresses.texts)
  }
}
