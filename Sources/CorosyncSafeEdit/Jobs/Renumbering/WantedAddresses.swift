import CorosyncConf
import CorosyncStore

/// A request that may give nodes the addresses which their machines have already; it asks no machine.
enum WantedAddresses {
  /// The addresses of one link, some of which may have to be found on the machines.
  case move(MoveLink)

  /// A complete file.
  case file(Configuration)

  /// Returns nil if the request is for a copy, or if its operations fail.
  init?(_ request: EditRequest, over live: Configuration, _ journal: Journal) throws(StoreError) {
    if case .copy = request.content { return nil }
    if let move = request.move {
      guard live.links.contains(move.link) else { return nil }
      self = .move(move)
    } else {
      guard let bytes = try request.bytes(over: live.document, journal) else { return nil }
      self = .file(Configuration(live.document.withContent(bytes)))
    }
  }

  /// True if the request changes no setting of a file but addresses.
  func changesOnlyAddresses(of base: Configuration) -> Bool {
    guard case .file(let file) = self else { return true }
    let keys = base.links.map { ".ring\($0)_addr" }
    return ConfigurationDifference(from: base, to: file, in: Configuration.comparableSections)
      .changes.allSatisfy { change in
        if change.name == ConfigurationPath.configVersion.names { return true }
        return keys.contains(where: change.name.hasSuffix) && change.old != nil && change.new != nil
      }
  }

  /// True if `result` is what the request makes of `former`.
  func lead(from former: Configuration, to result: Configuration) -> Bool {
    switch self {
    case .move(let move): NewLinkAddresses(move, in: former).areUsed(in: result)
    case .file(let file): file.changes(to: result).isEmpty
    }
  }

  /// Returns the file with the addresses at which the machines are most likely found.
  func proposal(over base: Configuration) -> Configuration {
    switch self {
    case .move(let move): NewLinkAddresses(move, in: base).proposal
    case .file(let file): file
    }
  }

  /// Returns the links on which the request replaces an address in one of the files.
  func links(movedIn files: [Configuration]) -> [LinkNumber] {
    switch self {
    case .move(let move): [move.link]
    case .file(let file): Set(files.flatMap { $0.links(movedIn: file) }).sorted()
    }
  }

  /// Returns the new address of a node of `base` on a link; nil unless its machine has it.
  func address(
    of node: Node, on link: LinkNumber, in base: Configuration, among interfaces: [IPAddress]
  ) -> String? {
    switch self {
    case .move(let move):
      return NewLinkAddresses(move, in: base).address(of: node, among: interfaces)
    case .file(let file):
      guard let address = file.node(node.id?.value)?.addresses[link]?.value else { return nil }
      return IPAddress(address).map(interfaces.contains) ?? true ? address : nil
    }
  }

  /// Returns the content that the request makes of a file, with the addresses that were found.
  func content(over base: Document, for nodes: [RenumberedNode]) throws(EditError) -> Document {
    switch self {
    case .file(let file): return file.document
    case .move(let move):
      let addresses = nodes.keyed(by: \.id).compactMapValues { $0.addresses[move.link] }
      return try ReaddressLink(move.link, addresses: addresses, allowsHostNames: true)
        .trustingAddresses.apply(to: base)
    }
  }
}
