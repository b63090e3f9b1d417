import CorosyncConf
import TestSupport

@testable import CorosyncSafeEdit

/// The networks that carry the links of corosync; ssh has its own.
///
/// Network `n` is `10.0.n.0/24`, and every node has an address in each.
struct Networks {
  static let all = [0, 1, 2]

  /// The network that a change brings into use.
  static let new = 2

  /// The failure of a network, of one node's NIC in it, or of the path between two nodes.
  struct Outage: Equatable {
    let network: Int

    /// The node whose NIC is down; nil for all nodes.
    var node: Int?

    /// The only node that `node` can't reach; nil if it reaches none.
    var peer: Int?

    /// True if it can strike at any moment, even while the cluster has no other network.
    var isRandom = false
  }

  var outages: [Outage] = []

  /// The network that loses every third ping once corosync uses it; nil if there is none.
  var lossy: Int?

  /// The reloads whose links a daemon has refused, or could not apply.
  var badReloads: [String] = []

  static func address(of node: Int, in network: Int) -> String { "10.0.\(network).\(node + 1)" }

  func works(_ network: Int, at node: Int) -> Bool {
    !outages.contains { outage in
      outage.network == network && outage.peer == nil && (outage.node ?? node) == node
    }
  }

  /// True if packets pass between two nodes.
  func works(_ network: Int, between first: Int, _ second: Int) -> Bool {
    works(network, at: first) && works(network, at: second)
      && !outages.contains { $0.network == network && Set([$0.node, $0.peer]) == [first, second] }
  }

  /// True if a node may reach only some of the nodes that reach each other.
  var hasDeadPath: Bool { outages.contains { $0.peer != nil } }

  func isLossy(_ address: String) -> Bool {
    lossy.map { address.hasPrefix("10.0.\($0).") } ?? false
  }

  /// Returns the result of a node's probe of an address; untested for one of no known network.
  func probe(_ address: String, from node: Int) -> PathProbe.Result {
    let parts = address.split(separator: ".").compactMap { Int($0) }
    guard parts.count == 4, Self.all.contains(parts[2]) else { return .untested }
    let (network, other) = (parts[2], parts[3] - 1)
    return works(network, between: node, other) ? .answered : .unresolved
  }
}

/// A link of a content.
struct LoadedLink {
  /// The address of each node, by its number.
  let addresses: [Int: IPAddress]
  let network: Int
  let transport: String

  /// The `mcastport` as written; nil if the file has none.
  let port: CmapValue?

  init(_ number: LinkNumber, of configuration: Configuration, hosts: [String: String]) {
    var addresses: [Int: IPAddress] = [:]
    for node in configuration.nodes {
      guard let id = node.id?.value, let text = node.addresses[number]?.value else { continue }
      addresses[Int(id.rawValue) - 1] = IPAddress(hosts[text] ?? text)
    }
    self.addresses = addresses
    let written = configuration.nodes.first?.addresses[number]?.value ?? ""
    let first = hosts[written] ?? written
    network = Networks.all.first { first.hasPrefix("10.0.\($0).") } ?? 0
    transport = configuration.interfaces[number]?.transport?.value ?? "udp"
    port = configuration.projection["totem.interface.\(number).mcastport"]?.value
  }
}

extension Loaded {
  /// Returns the reason why a daemon that runs `current` refuses these links; nil if it takes them.
  ///
  /// Like the real one, it accepts the removal of the only link that works.
  fileprivate func refusalOfLinks(after current: Loaded) -> String? {
    for (number, link) in links.sorted(by: { $0.key < $1.key }) {
      if link.addresses.count != votes.count { return "not all nodes have link \(number)" }
      guard let former = current.links[number] else { continue }
      if link.transport != former.transport { return "link \(number) has another transport" }
      for (node, address) in link.addresses where (former.addresses[node] ?? address) != address {
        return "link \(number) has another address"
      }
    }
    return nil
  }
}

// MARK: Connections

extension World.State {
  /// True if some link connects the daemons of two nodes.
  func shareLink(_ first: Int, _ second: Int) -> Bool {
    guard networks != nil, first != second else { return true }
    return nodes[first].corosync.linkStarts.keys.contains { connects($0, first, second) }
  }

  private func connects(_ number: LinkNumber, _ first: Int, _ second: Int) -> Bool {
    guard let own = workingLink(number, at: first), let other = workingLink(number, at: second)
    else { return false }
    if site?.separates(first, second) == true { return false }
    if networks?.works(own.network, between: first, second) == false { return false }
    if site != nil, [first, second].contains(where: { own.addresses[$0] != other.addresses[$0] }) {
      return false
    }
    return (site != nil || own.network == other.network) && own.transport == other.transport
  }

  private func workingLink(_ number: LinkNumber, at node: Int) -> LoadedLink? {
    guard let link = nodes[node].corosync.loaded?.links[number],
      let start = nodes[node].corosync.linkStarts[number], start <= now,
      networks?.works(link.network, at: node) == true,
      site?.carries(link.addresses[node], at: node) != false
    else { return nil }
    return link
  }

  /// The links to another node, as the corosync of a node reports them.
  func links(from node: Int, to other: Int) -> [ClusterState.Link] {
    let peer = NodeID(rawValue: UInt32(other + 1))
    let isHeard = areConnected(node, other) && nodes[other].corosync.isRunning
    guard networks != nil, let links = nodes[node].corosync.loaded?.links else {
      return [ClusterState.Link(peer: peer, number: 0, isConnected: isHeard)]
    }
    return links.sorted { $0.key < $1.key }.map { number, link in
      ClusterState.Link(
        peer: peer, number: number, isConnected: isHeard && connects(number, node, other),
        localAddress: link.addresses[node], remoteAddress: link.addresses[other])
    }
  }

  /// Lets the daemons form new memberships if links have changed who hears whom.
  mutating func noticeLinks(after delay: ClosedRange<Time>) {
    guard nodes.contains(where: { $0.corosync.isRunning && !isWhole($0.number) }) else { return }
    schedule(.gather, after: random.number(delay))
  }
}

// MARK: Reloads

extension World.State {
  /// Returns true, and records it, if the daemon of a node refuses the links of a content.
  mutating func refusesLinks(of new: Loaded?, on node: Int) -> Bool {
    guard networks != nil, let new, let current = nodes[node].corosync.loaded,
      let reason = new.refusalOfLinks(after: current)
    else { return false }
    networks?.badReloads.append("node \(node + 1) refused version \(new.version): \(reason)")
    return true
  }

  /// Gives a daemon a content; removed links are gone at once, and new ones take time to connect.
  mutating func install(_ new: Loaded, on node: Int) {
    let peers = nodes[node].corosync.members.filter { shareLink(node, $0) }
    let former = nodes[node].corosync.loaded?.links ?? [:]
    nodes[node].corosync.loaded = new
    guard networks != nil else { return }
    checkPorts(of: new, on: node)
    // The daemon accepts this, but its link keeps the old port until it restarts.
    for (number, link) in new.links where former[number].map({ $0.port != link.port }) == true {
      networks?.badReloads.append(
        "version \(new.version) changed the port of running link \(number)")
    }
    var starts = nodes[node].corosync.linkStarts.filter { new.links[$0.key] != nil }
    for number in new.links.keys.sorted() where starts[number] == nil {
      let delay = random.number(.milliseconds(200)...(.seconds(3)))
      starts[number] = now + delay
      schedule(.linkStart, after: delay)
    }
    nodes[node].corosync.linkStarts = starts
    if !peers.allSatisfy({ shareLink(node, $0) }) { noticeLinks(after: Self.timeToLoseMember) }
  }
}

// MARK: Outages

extension World.State {
  static let timeToLoseMember = Time.seconds(4)...Time.seconds(8)
  static let timeToJoin = Time.milliseconds(200)...Time.seconds(2)

  mutating func begin(_ outage: Networks.Outage) {
    tell("network \(outage.network) fails")
    networks?.outages.append(outage)
    observeLosses()
    noticeLinks(after: Self.timeToLoseMember)
  }

  mutating func end(_ outage: Networks.Outage) {
    tell("network \(outage.network) works")
    networks?.outages.removeAll { $0 == outage }
    noticeLinks(after: Self.timeToJoin)
  }
}
