/// Changes the addresses of nodes on an existing link, in place.
///
/// A running cluster refuses to load such a change. In a running cluster, a link is moved by adding
/// a new one and removing the old one.
public struct ReaddressLink: EditOperation {
  /// The number of the link.
  public let link: LinkNumber

  /// The new addresses by node id; the other nodes keep theirs.
  public let addresses: [NodeID: String]

  /// True if a node may have the same address on another link.
  public let allowsSharedAddresses: Bool

  /// True if host names are accepted as addresses.
  public let allowsHostNames: Bool

  package var knownNetworks: [IPNetwork] = []

  /// Creates the change of addresses on a link.
  public init(
    _ link: LinkNumber, addresses: [NodeID: String], allowsSharedAddresses: Bool = false,
    allowsHostNames: Bool = false
  ) {
    self.link = link
    self.addresses = addresses
    self.allowsSharedAddresses = allowsSharedAddresses
    self.allowsHostNames = allowsHostNames
  }

  /// Returns the edits that change the addresses.
  ///
  /// Throws ``EditError`` if a node or its address on the link is missing, or if a new address
  /// can't work.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let nodes = try EditableNodes(index)
    try nodes.requireIDs()
    for id in addresses.keys.sorted() { _ = try nodes.node(id) }
    var table = EditedAddressesCheck(
      nodes.configuration, allowsSharedAddresses: allowsSharedAddresses,
      allowsHostNames: allowsHostNames)
    var edits: [SourceEdit] = []
    for (row, node) in nodes.nodes.enumerated() {
      guard let id = node.id?.value, let address = addresses[id] else { continue }
      guard let old = node.addresses[link] else {
        throw .refused(
          "\(node.mention) has no address on link \(link)",
          instead: "add the link first (the file has \(nodes.configuration.links.phrase))")
      }
      if old.value == address { continue }
      table.set(address, row: row, link: link)
      edits += try nodes.document.replacingValue(at: old.range, with: address)
    }
    try table.check(knowing: knownNetworks)
    return edits
  }
}
