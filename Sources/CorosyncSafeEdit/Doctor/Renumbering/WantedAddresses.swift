import CorosyncConf
import CorosyncStore

/// A request that may give nodes the addresses which their machines have already; it asks no machine.
enum WantedAddresses {
  /// The addresses of one link, some of which may have to be found on the machines.
  ///
  /// The resolver is that of this machine.
  case move(MoveLink, Resolver?)

  /// A complete file.
  case file(Configuration)

  /// Returns nil if the request is for a copy, or if its operations fail.
  init?(_ request: EditRequest, over live: Configuration, _ node: LocalNode) throws(StoreError) {
    if case .copy = request.content { return nil }
    if let move = request.move {
      guard live.links.contains(move.link) else { return nil }
      self = .move(move, node.host?.resolver)
    } else {
      guard let bytes = try request.bytes(over: live.document, node.store.journal) else {
        return nil
      }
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

  /// True if `result` is what the request makes of `former` while some nodes are absent.
  func lead(from former: Configuration, to result: Configuration, without absent: [String]) -> Bool
  {
    switch self {
    case .move(let move, let resolver):
      NewLinkAddresses(move, in: former, resolver).areUsed(in: result, without: absent)
    case .file(let file): file.changes(to: result).isEmpty
    }
  }

  /// Returns the file with the addresses at which the machines are most likely found.
  func proposal(over base: Configuration) -> Configuration {
    switch self {
    case .move(let move, let resolver): NewLinkAddresses(move, in: base, resolver).proposal
    case .file(let file): file
    }
  }

  /// Returns the links on which the request replaces an address in one of the files.
  func links(movedIn files: [Configuration]) -> [LinkNumber] {
    switch self {
    case .move(let move, _): [move.link]
    case .file(let file): Set(files.flatMap { $0.links(movedIn: file) }).sorted()
    }
  }
}
