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
    try Self.check(links, count: nodes[0].addresses.count)
    self.clusterName = clusterName
    var ids = NodeIDAllocator(used: nodes.compactMap(\.id))
    self.nodes = nodes.map {
      NewNode(name: $0.name, addresses: $0.addresses, id: $0.id ?? ids.take())
    }
    self.profile = profile
    // Proxmox VE refuses new nodes if only some links have settings.
    let needed = profile == .proxmox && !links.isEmpty ? nodes[0].addresses.count : 0
    let others = Set(LinkNumber.all.prefix(needed)).subtracting(links.map(\.number))
    self.links = (links + others.map { NewLink($0) }).sorted { $0.number < $1.number }
  }

  /// The content of the file, with a newline after every line.
  public var bytes: [UInt8] { Array(NewConfigurationText(configuration: self).text.utf8) }

  /// Returns the findings about this file that refuse it.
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
    let first = nodes[0]
    var owners: [IPOrHostName: String] = [:]
    var families: [LinkNumber: (family: IPAddress.Family, text: String)] = [:]
    for node in nodes {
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
      for (link, text) in zip(LinkNumber.all, node.addresses) {
        let address = IPAddress(text)
        guard address != nil || (allowsHostNames && HostNameValidator.isPlausible(text)) else {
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
        let known = families[link] ?? (family, text)
        families[link] = known
        if known.family != family {
          throw .refused(
            "link \(link) mixes \"\(known.text)\" and \"\(text)\": the addresses of a link must be "
              + "all IPv4 or all IPv6")
        }
      }
    }
  }

  private static func check(_ links: [NewLink], count: Int) throws(EditError) {
    var seen: Set<LinkNumber> = []
    for link in links {
      if link.number.rawValue >= count {
        let present = count == 1 ? "link 0" : "links 0 to \(count - 1)"
        throw .refused(
          "link \(link.number) has settings but no addresses",
          instead: "the nodes' addresses are for \(present)")
      }
      if !seen.insert(link.number).inserted {
        throw .refused("link \(link.number) is given twice")
      }
      if count == 1, link.priority != nil {
        throw .refused("a link priority has no effect with only one link")
      }
    }
  }
}

/// The values to write for a node that is not in any file yet.
public struct NewNode: Sendable, Hashable {
  /// The host name of the node.
  public let name: String

  /// The addresses, in the order of the links from 0.
  public let addresses: [String]

  /// The id of the node; nil for the lowest free one.
  public let id: NodeID?

  /// Creates a node with its addresses, from link 0 on.
  public init(name: String, addresses: [String], id: NodeID? = nil) {
    self.name = name
    self.addresses = addresses
    self.id = id
  }

  /// Reads `NAME=ADDRESS[,ADDRESS…]`; nil if the text has another form.
  public init?(_ text: String) {
    guard let equals = text.firstIndex(of: "=") else { return nil }
    let addresses = text[text.index(after: equals)...].split(
      separator: ",", omittingEmptySubsequences: false)
    guard equals > text.startIndex, addresses.allSatisfy({ !$0.isEmpty }) else { return nil }
    self.init(name: String(text[..<equals]), addresses: addresses.map { String($0) })
  }
}

/// Gives nodes the lowest free ids.
struct NodeIDAllocator {
  /// The highest id that knet accepts.
  static let highest: UInt32 = 65535

  private var used: Set<UInt32>
  private var next: UInt32 = 1

  init(used: some Sequence<NodeID>) { self.used = Set(used.map(\.rawValue)) }

  /// Returns the lowest free id, from 1, and marks it as used.
  mutating func take() -> NodeID {
    while !used.insert(next).inserted { next += 1 }
    return NodeID(rawValue: next)
  }
}

/// The settings to write for a link that is not in any file yet.
public struct NewLink: Sendable, Hashable {
  /// The number of the link.
  public let number: LinkNumber

  /// `knet_link_priority`: the working link with the highest priority carries the traffic.
  public var priority: UInt8?

  /// `mcastport`: the UDP port.
  public var port: UInt16?

  /// Creates settings of a link; nil leaves a setting at its default.
  public init(_ number: LinkNumber, priority: UInt8? = nil, port: UInt16? = nil) {
    self.number = number
    self.priority = priority
    self.port = port
  }

  /// Reads `NUMBER,priority=P,port=P`; nil if the text has another form.
  ///
  /// Priorities are 1 to 255, ports 1 to 65535.
  public init?(_ text: String) {
    let parts = text.split(separator: ",", omittingEmptySubsequences: false)
    guard let number = parts.first.flatMap({ UInt8($0) }), number <= LinkNumber.highest.rawValue
    else { return nil }
    self.init(LinkNumber(rawValue: number))
    for part in parts.dropFirst() {
      guard let value = part.split(separator: "=", maxSplits: 1).last else { return nil }
      if part.hasPrefix("priority="), priority == nil, let value = UInt8(value), value > 0 {
        priority = value
      } else if part.hasPrefix("port="), port == nil, let value = UInt16(value), value > 0 {
        port = value
      } else {
        return nil
      }
    }
  }
}
