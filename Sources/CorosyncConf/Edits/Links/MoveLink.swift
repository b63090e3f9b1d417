/// Gives a link new addresses, which may be those of a network.
package struct MoveLink: EditOperation {
  package let link: LinkNumber
  package let addresses: LinkAddresses
  private let allowsHostNames: Bool
  private let knownNetworks: [IPNetwork]

  package init(
    _ link: LinkNumber, to addresses: LinkAddresses, allowsHostNames: Bool,
    knownNetworks: [IPNetwork]
  ) {
    self.link = link
    self.addresses = addresses
    self.allowsHostNames = allowsHostNames
    self.knownNetworks = knownNetworks
  }

  /// Creates the move that some operations make; nil if they do anything else.
  package init?(_ operations: [any EditOperation]) {
    guard operations.count == 1 else { return nil }
    if let move = operations[0] as? MoveLink {
      self = move
      return
    }
    guard let change = operations[0] as? ReaddressLink else { return nil }
    let given = Dictionary(keepingFirst: change.addresses.map { ("\($0.key)", $0.value) })
    self.init(
      change.link, to: LinkAddresses(given: given), allowsHostNames: change.allowsHostNames,
      knownNetworks: change.knownNetworks)
  }

  package func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let byNode = try addresses.addresses(in: index.configuration)
    return try ReaddressLink(link, addresses: byNode, allowsHostNames: allowsHostNames)
      .knowing(knownNetworks).edits(in: index)
  }
}
