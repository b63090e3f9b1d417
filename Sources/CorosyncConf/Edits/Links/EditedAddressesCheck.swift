/// The addresses of all nodes after a change, and the checks that they have to pass.
///
/// The addresses form a table with a row for each node and a column for each link.
struct EditedAddressesCheck {
  struct Row {
    /// The node in messages: `node uno`.
    let mention: String
    var addresses: [LinkNumber: String]
  }

  private struct CellPosition: Hashable {
    let row: Int
    let link: LinkNumber
  }

  private(set) var rows: [Row]

  /// The cells with new addresses.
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

  /// Adds a node without addresses, and returns the index of its row.
  mutating func addRow(_ name: String) -> Int {
    rows.append(Row(mention: "node \(name)", addresses: [:]))
    return rows.count - 1
  }

  mutating func set(_ address: String, row: Int, link: LinkNumber) {
    rows[row].addresses[link] = address
    changed.append(CellPosition(row: row, link: link))
  }

  /// Throws for the first new address that can't work; `networks` are those whose size is known.
  func check(knowing networks: [IPNetwork]) throws(EditError) {
    for cell in changed { try checkText(cell) }
    let links = Set(changed.map(\.link)).sorted()
    for link in links { try checkFamilies(link) }
    for cell in changed { try checkIPVersion(cell) }
    for link in links { try checkNetworkAndBroadcast(link, networks) }
    try checkRepetition()
  }

  /// The new addresses that a node has on several links: the node's row, and all links with that
  /// address.
  var sharedAddresses: [(row: Int, links: [LinkNumber])] {
    changed.compactMap { cell in
      let address = identity(cell)
      let links = rows[cell.row].addresses.keys.filter {
        identity(CellPosition(row: cell.row, link: $0)) == address
      }
      return links.count > 1 ? (cell.row, links.sorted()) : nil
    }
  }

  private func text(_ cell: CellPosition) -> String { rows[cell.row].addresses[cell.link] ?? "" }

  /// Returns the address in a form in which different spellings of it are equal.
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
    let hasZone = text.contains("%")
    guard let address = IPAddress(text), !hasZone else { return try checkZoneOrHostName(cell) }
    if address.unmapped != address {
      throw .refused(
        "\(subject(cell)) is an IPv4 address in IPv6 notation", instead: "use IPv4 notation")
    }
    let isLoopbackOfOnlyNode = address.isLoopback && rows.count <= 1
    if let kind = address.specialKind, !isLoopbackOfOnlyNode {
      throw unreachable(cell, kind)
    }
  }

  private func checkIPVersion(_ cell: CellPosition) throws(EditError) {
    guard let address = IPAddress(text(cell)) else { return }
    let excludingVersion = address.family == .v4 ? "ipv6" : "ipv4"
    if let ipVersion, ipVersion == excludingVersion {
      throw .refused(
        "\(subject(cell)) is an \(address.family.rawValue) address, but the file has \"ip_version: "
          + "\(ipVersion)\"",
        advising: .setIPVersion(address.family == .v4 ? "ipv6-4" : "ipv4-6"))
    }
  }

  private func checkZoneOrHostName(_ cell: CellPosition) throws(EditError) {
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
  private func checkNetworkAndBroadcast(_ link: LinkNumber, _ networks: [IPNetwork])
    throws(EditError)
  {
    let numbers = rows.compactMap { row -> UInt32? in
      if case .v4(let number) = IPAddress(row.addresses[link] ?? "") { number } else { nil }
    }
    let networksOf24Bits = Set(numbers.map { $0 >> 8 })
    let areInOneNetwork = networksOf24Bits.count == 1
    guard numbers.count > 1, areInOneNetwork else { return }
    for cell in changed where cell.link == link {
      guard let address = IPAddress(text(cell)), case .v4(let number) = address else { continue }
      let isKnownHost = networks.contains { network in
        network.contains(address) && network.specialKind(of: address) == nil
      }
      if isKnownHost { continue }
      let lastByte = number & 0xFF
      if lastByte == 0 { throw unreachable(cell, "a network's") }
      if lastByte == 255 { throw unreachable(cell, "a broadcast") }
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
        try checkSharing(cell, with: other)
      }
    }
  }

  /// Throws unless these two cells are allowed to have the same address.
  private func checkSharing(_ cell: CellPosition, with other: CellPosition) throws(EditError) {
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
