/// Adds a link, with an address for each node.
///
/// A section `interface` is added if settings are given, or if every other link has one.
public struct AddLink: EditOperation {
  /// The number of the new link.
  public let link: LinkNumber

  /// The addresses by node id; every node of the file needs one.
  public let addresses: [NodeID: String]
  /// The settings of the link; may be empty.
  public let settings: LinkSettings

  /// True if a node may have the same address on another link, as it does for a while when a link
  /// is moved.
  public let allowsSharedAddresses: Bool

  /// True if host names are accepted as addresses.
  public let allowsHostNames: Bool

  /// Networks of known size, in which an address that ends in .0 or .255 can be that of a host.
  package var knownNetworks: [IPNetwork] = []

  /// True if a node may get the address that another node has on another link.
  var allowsAddressesOfOthers = false

  /// Creates the addition of a link.
  public init(
    _ link: LinkNumber, addresses: [NodeID: String], settings: LinkSettings = LinkSettings(),
    allowsSharedAddresses: Bool = false, allowsHostNames: Bool = false
  ) {
    self.link = link
    self.addresses = addresses
    self.settings = settings
    self.allowsSharedAddresses = allowsSharedAddresses
    self.allowsHostNames = allowsHostNames
  }

  /// Returns the edits that add the link.
  ///
  /// Throws ``EditError`` if the link exists, if an address is missing or can't work, or if
  /// corosync would refuse to load the file.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let nodes = try EditableNodes(index)
    try nodes.requireIDs()
    try nodes.requirePlainAddressKeys()
    try checkLinkCanBeAdded(in: nodes)
    let interfaceSections = InterfaceSectionIndex(nodes.configuration)
    try settings.check(with: nodes.configuration.totem.transport)
    try checkAddresses(in: nodes)
    var edits: [SourceEdit] = []
    for node in nodes.nodes {
      guard let id = node.id?.value, let address = addresses[id] else { continue }
      edits.append(try insertion(of: address, for: node, in: nodes))
    }
    if settings.isEmpty, !interfaceSections.hasSectionForEachLink { return edits }
    return edits + (try interfaceSections.edits(giving: settings, to: link))
  }

  // MARK: Refusals

  private func checkLinkCanBeAdded(in nodes: EditableNodes) throws(EditError) {
    guard link <= .highest else {
      throw .refused("there is no link \(link)", instead: "corosync supports links 0 to 7")
    }
    let present = nodes.configuration.links
    if let node = nodes.nodes.first(where: { $0.addresses[link] != nil }) {
      if isMade(in: nodes.index) {
        throw .refused(
          "link \(link) already exists with these addresses", advising: .acceptExistingLink)
      }
      let free = LinkNumber.all.first { !present.contains($0) }
      let advice = free.map { "link \($0) is free" } ?? "remove a link first"
      throw .refused(
        "link \(link) is in use: \(node.mention) has \(redacted(node.addresses[link]?.value ?? ""))",
        instead: EditAdvice.moveLink(link).following(advice))
    }
    // Link 0 as the only link needs neither knet nor node names.
    if present.isEmpty, link == .lowest { return }
    if let lacking = LinkPrerequisites(for: link, in: nodes) {
      throw .refused(lacking.problem, instead: lacking.advice)
    }
    try nodes.refuseEmptySections()
  }

  private func checkAddresses(in nodes: EditableNodes) throws(EditError) {
    var table = EditedAddressesCheck(
      nodes.configuration, allowsSharedAddresses: allowsSharedAddresses,
      allowsHostNames: allowsHostNames)
    table.allowsAddressesOfOthers = allowsAddressesOfOthers
    for (row, node) in nodes.nodes.enumerated() {
      guard let id = node.id?.value, let address = addresses[id] else {
        throw .refused(
          "\(node.mention) would have no address on link \(link)",
          advising: .giveMissingAddress(node: node.label))
      }
      table.set(address, row: row, link: link)
    }
    // The lookup throws if an address is given for an id that no node has.
    for id in addresses.keys.sorted() { _ = try nodes.node(id) }
    try table.check(knowing: knownNetworks)
    try checkPorts(of: table, nodes.configuration)
  }

  /// Throws if two links have the same address and the same port.
  private func checkPorts(
    of table: EditedAddressesCheck, _ configuration: Configuration
  ) throws(EditError) {
    let port = settings.port.map { Int($0) } ?? configuration.port(of: link)
    for (row, links) in table.sharedAddresses {
      guard let other = links.first(where: { $0 != link && configuration.port(of: $0) == port })
      else { continue }
      throw .refused(
        "\(table.rows[row].mention) would have the same address and port \(port) on links "
          + "\(other) and \(link)",
        instead: "use a different port for link \(link)")
    }
  }

  // MARK: Lines

  /// Returns the edit that adds a node's address next to its other addresses, in their layout.
  private func insertion(
    of address: String, for node: Node, in nodes: EditableNodes
  ) throws(EditError) -> SourceEdit {
    let present = nodes.addressLines(of: node).sorted { ($0.link, $0.line) < ($1.link, $1.line) }
    let lower = present.last { $0.link < link }
    let higher = present.first { $0.link > link }
    let document = nodes.document
    guard let neighbour = lower ?? higher else {
      guard let section = nodes.sections(of: node).last else {
        throw .refused("\(node.mention) has no section", instead: "add one first")
      }
      return try nodes.index.inserting(link.addressKey, address, inSection: section)
    }
    let line = try KeyLineStyle(of: document.lines[neighbour.line], in: document)
      .checkedLine(link.addressKey, address)
    // The new line goes below the address of a lower link, or else above that of a higher one.
    let lineBefore = lower == nil ? neighbour.line - 1 : neighbour.line
    return InsertionPoint(behind: lineBefore, in: document).insert(line)
  }
}
