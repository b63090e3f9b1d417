/// A configuration for a new cluster: encrypted knet, a nodelist and votequorum, with comments that
/// explain it.
public struct NewConfiguration: Sendable, Hashable {
  /// The name of the cluster, which no other cluster in the network may have.
  public let clusterName: String
  /// The nodes in the order of the file.
  public let nodes: [NewNode]
  /// The settings of links; links without settings need no entry.
  public let links: [NewLink]

  /// The platform whose guide the file follows; nil for corosync alone.
  public let profile: Profile?

  /// The log directories of Debian's package, and of those of RHEL, Fedora, SUSE and upstream.
  package static let logDirectories = ["/var/log/corosync", "/var/log/cluster"]

  /// The directory of the log file, without which corosync does not start; nil for syslog only.
  package var logDirectory = logDirectories.first

  /// False to write no `config_version`, as pcs and crmsh do.
  package var hasConfigVersion = true

  /// Creates a configuration after checking that it can work.
  ///
  /// Doesn't check for faults that the lint rules find, such as odd cluster names. Nodes without an
  /// id get the lowest free ones in their order. With `allowsHostNames`, host names are accepted as
  /// addresses and written as they are. With a `profile`, the file has the values that the guide
  /// for the platform asks for. Takes time linear in the number of addresses.
  ///
  /// Throws ``EditError`` for the first fault.
  public init(
    clusterName: String, nodes: [NewNode], links: [NewLink] = [], allowsHostNames: Bool = false,
    profile: Profile? = nil
  ) throws(EditError) {
    try Self.check(clusterName: clusterName)
    guard !nodes.isEmpty else {
      throw .refused("a cluster needs at least one node, and none was specified")
    }
    try Self.check(names: nodes.map(\.name))
    try Self.check(addressesOf: nodes, allowsHostNames)
    try Self.check(links, linkCount: nodes[0].addresses.count)
    self.clusterName = clusterName
    var ids = NodeIDAllocator(used: nodes.compactMap(\.id))
    self.nodes = nodes.map {
      NewNode(name: $0.name, addresses: $0.addresses, id: $0.id ?? ids.take())
    }
    self.profile = profile
    var allLinks = links
    if profile == .proxmox, !links.isEmpty {
      // Proxmox VE refuses new nodes if only some links have settings.
      let numbers = Set(LinkNumber.all.prefix(nodes[0].addresses.count))
      allLinks += numbers.subtracting(links.map(\.number)).map { NewLink($0) }
    }
    self.links = allLinks.sorted { $0.number < $1.number }
  }

  /// The content of the file, with a newline after every line.
  public var bytes: [UInt8] { Array(NewConfigurationText(configuration: self).text.utf8) }

  /// Returns the lint findings that stop this file from being written.
  ///
  /// A new file should have none, so warnings count too, unless their rule is in `forced`.
  package func objections(among findings: [Diagnostic], forced: Set<RuleID>) -> [Diagnostic] {
    var accepted = forced
    // Two nodes of Proxmox VE can get their quorum device only when the cluster runs.
    if profile == .proxmox { accepted.insert(TwoNodeMissingRule.id) }
    return findings.filter { !accepted.contains($0.rule) }
  }

  private static func check(clusterName name: String) throws(EditError) {
    do {
      try ValueRoundTripCheck.check(
        value: name, lineLength: "\tcluster_name: ".utf8.count + name.utf8.count)
    } catch {
      throw .refused("invalid cluster name: \(error)")
    }
  }

  private static func check(names: [String]) throws(EditError) {
    var seen: Set<String> = []
    for name in names {
      guard HostNameValidator.isPlausible(name), IPAddress(name) == nil else {
        throw .refused(
          "\"\(name)\" is not a valid node name: use the host name as printed by \"uname -n\", "
            + "with only letters, digits, \"-\" and \".\"")
      }
      if !seen.insert(name).inserted { throw .refused("node \"\(name)\" is given twice") }
    }
  }

  private static func check(
    addressesOf nodes: [NewNode], _ allowsHostNames: Bool
  ) throws(EditError) {
    var owners: [IPOrHostName: String] = [:]
    // The first IP address of each link, whose family all others on the link must have.
    var firstAddresses: [LinkNumber: (family: IPAddress.Family, text: String)] = [:]
    for node in nodes {
      try checkAddressCount(of: node, like: nodes[0])
      for (link, text) in zip(LinkNumber.all, node.addresses) {
        let address = IPAddress(text)
        let isAllowedHostName = allowsHostNames && HostNameValidator.isPlausible(text)
        guard address != nil || isAllowedHostName else {
          throw .refused(
            "\"\(text)\" of node \"\(node.name)\" is neither an IPv4 nor an IPv6 address")
        }
        if let other = owners.updateValue(node.name, forKey: IPOrHostName(text).identity) {
          if other == node.name {
            throw .refused(
              "node \"\(other)\" has the address \"\(text)\" twice; each link needs its own network"
            )
          }
          throw .refused(
            "nodes \"\(other)\" and \"\(node.name)\" have the same address, \"\(text)\"")
        }
        guard let family = address?.family else { continue }
        let first = firstAddresses[link] ?? (family, text)
        firstAddresses[link] = first
        if first.family != family {
          throw .refused(
            "link \(link) mixes \"\(first.text)\" and \"\(text)\": the addresses of a link must be "
              + "all IPv4 or all IPv6")
        }
      }
    }
  }

  private static func checkAddressCount(of node: NewNode, like first: NewNode) throws(EditError) {
    let count = node.addresses.count
    if count > 8 {
      throw .refused(
        "node \"\(node.name)\" has \(counted(count, "address", "addresses"))",
        instead: "corosync supports at most 8 links")
    }
    if count != first.addresses.count {
      throw .refused(
        "node \"\(node.name)\" has \(counted(count, "address", "addresses")) and \"\(first.name)\" "
          + "\(first.addresses.count)", instead: "every node needs one for each link")
    }
  }

  /// Checks the settings of links; `linkCount` is the number of addresses of each node.
  private static func check(_ links: [NewLink], linkCount: Int) throws(EditError) {
    var seen: Set<LinkNumber> = []
    for link in links {
      if link.number.rawValue >= linkCount {
        let present = linkCount == 1 ? "link 0" : "links 0 to \(linkCount - 1)"
        throw .refused(
          "link \(link.number) has settings but no addresses",
          instead: "the nodes' addresses are for \(present)")
      }
      if !seen.insert(link.number).inserted {
        throw .refused("link \(link.number) is given twice")
      }
      if linkCount == 1, link.priority != nil {
        throw .refused("a link priority has no effect with only one link")
      }
    }
  }
}
