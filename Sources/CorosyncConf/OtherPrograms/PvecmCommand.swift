/// The commands of `pvecm`, the cluster manager of Proxmox VE, that appear in advice.
///
/// `pvecm qdevice setup` is missing on purpose. It refuses host names and an odd number of nodes, and
/// discards the device's settings, so the advice is our own `qdevice setup`. Source: pve-cluster.
package enum PvecmCommand {
  /// Renews a node's certificates, and its host key in `/etc/pve/nodes/NAME/ssh_known_hosts`.
  ///
  /// It must run on that node, and needs quorum.
  package static let updatecerts: ShellCommand = "pvecm updatecerts"

  /// The cluster names that `pvecm create` accepts, as one clause.
  package static let clusterNameRule =
    "pvecm accepts a cluster name of up to \(clusterNameLimit) letters, digits and inner hyphens"

  private static let clusterNameLimit = 15

  package static func accepts(clusterName name: String) -> Bool {
    let bytes = name.utf8
    guard let first = bytes.first, let last = bytes.last, bytes.count <= clusterNameLimit else {
      return false
    }
    guard first.isAlphanumeric, last.isAlphanumeric else { return false }
    return bytes.allSatisfy { $0.isAlphanumeric || $0 == UInt8(ascii: "-") }
  }

  /// Returns the commands that create a cluster, in order, each with the node on which it runs.
  ///
  /// A cluster name that pvecm would refuse becomes a placeholder.
  package static func create(_ cluster: NewConfiguration) -> [(node: String, command: ShellCommand)]
  {
    cluster.nodes.enumerated().map { position, node in
      var addresses = Dictionary(uniqueKeysWithValues: zip(LinkNumber.all, node.addresses))
      let links = Array(addresses.keys)
      guard position == 0 else {
        return (node.name, add(through: nil, links: links, addresses: addresses, id: node.id))
      }
      for link in cluster.links {
        if let priority = link.priority { addresses[link.number]? += ",priority=\(priority)" }
      }
      let name = accepts(clusterName: cluster.clusterName) ? cluster.clusterName : "NAME"
      return (node.name, "pvecm create \(name) \(options(links, addresses, id: node.id))")
    }
  }

  /// Returns the command that makes the machine on which it runs join a cluster.
  ///
  /// There is never a `--force`, with which the machine would lose the configuration of its guests.
  ///
  /// - Parameters:
  ///   - managementAddress: That of a member. pve-firewall closes the API on its other addresses.
  ///   - links: All links of the cluster. pvecm refuses any other set, and without any `--linkN` it
  ///     puts corosync on the management network.
  ///   - addresses: The new node's addresses.
  ///   - id: Its nodeid; nil for the lowest free one.
  ///   - votes: Its votes; nil for one.
  /// - Returns: The command, with a placeholder for each unknown address.
  package static func add(
    through managementAddress: String?, links: [LinkNumber], addresses: [LinkNumber: String],
    id: NodeID? = nil, votes: UInt32? = nil
  ) -> ShellCommand {
    let member = managementAddress ?? "MEMBER_MANAGEMENT_IP"
    return "pvecm add \(member) \(options(links, addresses, id: id, votes: votes))"
  }

  /// Returns the command that removes a node; it must run on another node.
  package static func delnode(_ name: String) -> ShellCommand { "pvecm delnode \(name)" }

  private static func options(
    _ links: [LinkNumber], _ addresses: [LinkNumber: String], id: NodeID?, votes: UInt32? = nil
  ) -> [String] {
    var words: [String] = []
    if let id { words += ["--nodeid", "\(id)"] }
    if let votes, votes != 1 { words += ["--votes", "\(votes)"] }
    for link in links.isEmpty ? [.lowest] : links.sorted() {
      words += ["--link\(link)", addresses[link] ?? "ADDRESS"]
    }
    return words
  }
}
