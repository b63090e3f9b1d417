/// The source of the nodes' addresses on a link.
///
/// The addresses are given one by one, or made from a network and the host part of each node's
/// address on another link.
public struct LinkAddresses: Sendable, Hashable {
  /// Addresses by the name or nodeid of a node.
  public var given: [String: String]

  /// The network for the addresses of all other nodes; nil if they get none.
  public var network: IPNetwork?

  /// The link that provides the host parts; nil for the lowest link that can provide them.
  public var hostPartLink: LinkNumber?

  /// Creates a source from given addresses and a network for the other nodes.
  public init(
    given: [String: String] = [:], network: IPNetwork? = nil, hostPartLink: LinkNumber? = nil
  ) {
    self.given = given
    self.network = network
    self.hostPartLink = hostPartLink
  }

  /// Returns the addresses by node id, without the nodes that get no address.
  ///
  /// A link provides host parts if its addresses lie in one network with a prefix as long as that
  /// of ``network``.
  ///
  /// Throws ``EditError`` if no link provides host parts, if an address would be the network
  /// address or the broadcast address, or if two nodes would get the same address. Also throws if
  /// there is neither an address nor a network, as after `IPNetwork("typo")`, which is nil.
  public func addresses(in configuration: Configuration) throws(EditError) -> [NodeID: String] {
    if given.isEmpty, network == nil {
      throw .refused(
        "neither addresses nor a network such as 10.20.20.0/24 were specified for the link")
    }
    let nodes = try EditableNodes(configuration.index)
    try nodes.requireIDs()
    var addresses = try givenAddresses(in: nodes)
    guard let network else { return addresses }
    let rest = nodes.configuration.nodes(notIn: Set(addresses.keys))
    guard !rest.isEmpty else { return addresses }
    let made = try self.addresses(of: rest, in: network, nodes)
    addresses.merge(made) { given, _ in given }
    try refuseRepetition(addresses, in: nodes)
    return addresses
  }

  private func givenAddresses(in nodes: EditableNodes) throws(EditError) -> [NodeID: String] {
    var addresses: [NodeID: String] = [:]
    let finder = NodeFinder(nodes.configuration)
    for (text, address) in given.sorted(by: { $0.key < $1.key }) {
      let id = try finder.id(text)
      if addresses.updateValue(address, forKey: id) != nil {
        throw .refused(
          "two addresses are given for node \(text)", instead: "specify one for each node")
      }
    }
    return addresses
  }

  // MARK: Host parts

  /// Returns the nodes whose addresses must be made from ``network``, if no link provides host
  /// parts for them; otherwise none.
  package func nodesWithoutHostPart(in configuration: Configuration) -> [Node] {
    guard let network, let nodes = try? EditableNodes(configuration.index),
      let given = try? givenAddresses(in: nodes)
    else { return [] }
    let rest = configuration.nodes(notIn: Set(given.keys))
    return (try? source(for: rest, network, configuration)) == nil ? rest : []
  }

  private func addresses(
    of rest: [Node], in network: IPNetwork, _ nodes: EditableNodes
  ) throws(EditError) -> [NodeID: String] {
    let link = try source(for: rest, network, nodes.configuration)
    var addresses: [NodeID: String] = [:]
    for node in rest {
      guard let id = node.id?.value, let old = IPAddress(node.addresses[link]?.value ?? ""),
        let new = network.address(withHostPart: network.hostPart(of: old))
      else { continue }
      if let kind = network.specialKind(of: new) {
        throw .refused(
          "keeping the host part of \(old) would give \(node.mention) \(new), \(kind) address",
          advising: .giveAddress(node: node.label))
      }
      addresses[id] = "\(new)"
    }
    return addresses
  }

  private func source(
    for rest: [Node], _ network: IPNetwork, _ configuration: Configuration
  ) throws(EditError) -> LinkNumber {
    let candidates = hostPartLink.map { [$0] } ?? configuration.links
    var reason: String?
    for link in candidates {
      guard let obstacle = obstacle(to: link, for: rest, network) else { return link }
      reason = reason ?? obstacle
    }
    throw .refused(
      "\(reason ?? "no node has an address"), so there are no host parts for \(network)",
      advising: .giveAllAddresses)
  }

  /// Returns the reason why a link provides no host parts for a network, as a clause; nil if it
  /// provides them.
  private func obstacle(
    to link: LinkNumber, for rest: [Node], _ network: IPNetwork
  ) -> String? {
    var first: IPAddress?
    for node in rest {
      guard let text = node.addresses[link]?.value else {
        return "\(node.mention) has no address on link \(link)"
      }
      guard let address = IPAddress(text), address.family == network.address.family else {
        return "\"\(redacted(text))\" of \(node.mention) on link \(link) is not an "
          + "\(network.address.family.rawValue) address"
      }
      let common = IPNetwork(
        containing: first ?? address, prefixLength: network.prefixLength)
      if let first, common?.contains(address) == false {
        return "\(first) and \(address) on link \(link) are not in the same "
          + "/\(network.prefixLength) network"
      }
      first = first ?? address
    }
    return nil
  }

  private func refuseRepetition(
    _ addresses: [NodeID: String], in nodes: EditableNodes
  ) throws(EditError) {
    var owners: [IPAddress: NodeID] = [:]
    for (id, text) in addresses.sorted(by: { $0.key < $1.key }) {
      guard let address = IPAddress(text) else { continue }
      guard let other = owners.updateValue(id, forKey: address) else { continue }
      throw .refused(
        "nodes \(try nodes.node(other).label) and \(try nodes.node(id).label) would both get "
          + "\(address)",
        advising: .giveDistinctAddress)
    }
  }
}

/// The addresses of all nodes after a change, and the checks that they have to pass.
struct EditedAddressesCheck {
  struct Row {
    let mention: String
    var addresses: [LinkNumber: String]
  }

  private struct CellPosition: Hashable {
    let row: Int
    let link: LinkNumber
  }

  private(set) var rows: [Row]
  private var changed: [CellPosition] = []

  private let ipVersion: String?

  /// True if a node may have the same address on two links.
  private let allowsSharedAddresses: Bool
  private let allowsHostNames: Bool

  /// True if two nodes may have the same address on different links.
  var allowsAddressesOfOthers = false

  init(
    _ configuration: Configuration, allowsSharedAddresses: Bool = false, allowsHostNames: Bool
  ) {
    self.allowsSharedAddresses = allowsSharedAddresses
    self.allowsHostNames = allowsHostNames
    rows = configuration.nodes.map { node in
      Row(mention: node.mention, addresses: node.addresses.mapValues(\.value))
    }
    ipVersion = configuration.totem.ipVersion?.value
  }

  mutating func addRow(_ name: String) -> Int {
    rows.append(Row(mention: "node \(name)", addresses: [:]))
    return rows.count - 1
  }

  mutating func set(_ address: String, row: Int, link: LinkNumber) {
    rows[row].addresses[link] = address
    changed.append(CellPosition(row: row, link: link))
  }

  func check(knowing networks: [IPNetwork]) throws(EditError) {
    for cell in changed { try checkText(cell) }
    let links = Set(changed.map(\.link)).sorted()
    for link in links { try checkFamilies(link) }
    for cell in changed { try checkIPVersion(cell) }
    for link in links { try checkEdges(link, networks) }
    try checkRepetition()
  }

  /// The new addresses that a node has on several links: the node's row, and all links with that
  /// address.
  var shared: [(row: Int, links: [LinkNumber])] {
    changed.compactMap { cell in
      let address = identity(cell)
      let links = rows[cell.row].addresses.keys.filter {
        identity(CellPosition(row: cell.row, link: $0)) == address
      }
      return links.count > 1 ? (cell.row, links.sorted()) : nil
    }
  }

  private func text(_ cell: CellPosition) -> String { rows[cell.row].addresses[cell.link] ?? "" }

  private func identity(_ cell: CellPosition) -> IPOrHostName { IPOrHostName(text(cell)).identity }

  private func subject(_ cell: CellPosition) -> String {
    "\"\(text(cell))\" for \(rows[cell.row].mention) on link \(cell.link)"
  }

  private func unreachable(_ cell: CellPosition, _ kind: String) -> EditError {
    .refused(
      "\(subject(cell)) is \(kind) address, which other nodes can't reach",
      instead: "specify the node's own address in that network")
  }

  // MARK: One address

  private func checkText(_ cell: CellPosition) throws(EditError) {
    let text = text(cell)
    guard let address = IPAddress(text), !text.contains("%") else { return try checkName(cell) }
    if address.unmapped != address {
      throw .refused(
        "\(subject(cell)) is an IPv4 address in IPv6 notation", instead: "use IPv4 notation")
    }
    if let kind = address.specialKind, !address.isLoopback || rows.count > 1 {
      throw unreachable(cell, kind)
    }
  }

  private func checkIPVersion(_ cell: CellPosition) throws(EditError) {
    guard let address = IPAddress(text(cell)) else { return }
    if let ipVersion, ipVersion == (address.family == .v4 ? "ipv6" : "ipv4") {
      throw .refused(
        "\(subject(cell)) is an \(address.family.rawValue) address, but the file has \"ip_version: "
          + "\(ipVersion)\"",
        advising: .setIPVersion(address.family == .v4 ? "ipv6-4" : "ipv4-6"))
    }
  }

  private func checkName(_ cell: CellPosition) throws(EditError) {
    let name = text(cell)
    if name.contains("%") {
      throw .refused(
        "\(subject(cell)) has a zone ID, which corosync ignores",
        instead: "specify an address that is the same on all interfaces")
    }
    guard HostNameValidator.isPlausible(name) else {
      throw .refused(
        "\(subject(cell)) is not an IP address",
        instead: "specify one such as 10.20.20.1 or fd00::1")
    }
    if !allowsHostNames {
      throw .refused(
        "\(subject(cell)) is a host name, which corosync resolves again on every reload",
        instead: "specify its IP address")
    }
  }

  // MARK: A link

  private func checkFamilies(_ link: LinkNumber) throws(EditError) {
    let known = rows.compactMap { row in
      IPAddress(row.addresses[link] ?? "").map { (mention: row.mention, family: $0.family) }
    }
    guard let first = known.first, let other = known.first(where: { $0.family != first.family })
    else {
      return
    }
    throw .refused(
      "on link \(link) \(first.mention) would have an \(first.family.rawValue) address and "
        + "\(other.mention) an \(other.family.rawValue) one, which corosync refuses",
      instead: "use one address family per link")
  }

  /// Throws if a new address ends in .0 or .255 and all IPv4 addresses of the link are in one /24
  /// network, unless the address is that of a host in one of the known `networks`.
  private func checkEdges(_ link: LinkNumber, _ networks: [IPNetwork]) throws(EditError) {
    let numbers = rows.compactMap { row -> UInt32? in
      if case .v4(let number) = IPAddress(row.addresses[link] ?? "") { number } else { nil }
    }
    guard numbers.count > 1, Set(numbers.map { $0 >> 8 }).count == 1 else { return }
    for cell in changed where cell.link == link {
      guard let address = IPAddress(text(cell)), case .v4(let number) = address else { continue }
      if networks.contains(where: { $0.contains(address) && $0.specialKind(of: address) == nil }) {
        continue
      }
      if number & 0xFF == 0 { throw unreachable(cell, "a network's") }
      if number & 0xFF == 0xFF { throw unreachable(cell, "a broadcast") }
    }
  }

  // MARK: All links

  private func checkRepetition() throws(EditError) {
    var uses: [IPOrHostName: [CellPosition]] = [:]
    for (row, content) in rows.enumerated() {
      for link in content.addresses.keys.sorted() {
        let cell = CellPosition(row: row, link: link)
        uses[identity(cell), default: []].append(cell)
      }
    }
    for cell in changed {
      for other in uses[identity(cell)] ?? [] where other != cell {
        try refuse(cell, like: other)
      }
    }
  }

  private func refuse(_ cell: CellPosition, like other: CellPosition) throws(EditError) {
    if cell.row != other.row {
      if allowsAddressesOfOthers, cell.link != other.link { return }
      throw .refused(
        "\(subject(cell)) is the address of \(rows[other.row].mention) on link \(other.link)",
        instead: "give every node a unique address")
    }
    if !allowsSharedAddresses {
      throw .refused(
        "\(subject(cell)) is also its address on link \(other.link), so both links would fail "
          + "together",
        instead: "specify its address in a different network")
    }
  }
}
