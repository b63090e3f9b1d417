import CorosyncConf

/// The file that a request makes of the cluster's file, with the addresses that the machines have.
///
/// It has a host name only where that means the same on all machines.
struct RenumberedFile {
  let configuration: Configuration

  /// The nodes whose machines have no address in the network that was asked for.
  private(set) var unplaced: Set<NodeID> = []

  /// One clause for each host name that moves, or that an address replaces.
  private(set) var notes: [String] = []

  /// `kept` is the partition that keeps running; nil if there is none.
  init(
    _ wanted: WantedAddresses, over base: Configuration, for nodes: [RenumberedNode],
    in survey: Survey, _ kept: Partition?
  ) throws(EditError) {
    guard case .move(let move, let resolver) = wanted else {
      configuration = wanted.proposal(over: base)
      return
    }
    let source = NewLinkAddresses(move, in: base, resolver)
    let found = nodes.keyed(by: \.id)
    var asked: [NodeID: String] = [:]
    for node in base.nodes {
      guard let id = node.id?.value else { continue }
      if let machine = found[id]?.machine {
        asked[id] = source.address(of: node, among: machine.state.ipAddresses)
        if asked[id] == nil { unplaced.insert(id) }
      } else {
        asked[id] = source.givenAddress(of: node)
      }
    }
    let change = ReaddressLink(move.link, addresses: asked, allowsHostNames: true)
    let draft = Configuration(try change.trustingAddresses.apply(to: base.document))

    var texts: [NodeID?: [LinkNumber: String]] = [:]
    for name in survey.locations(in: base, runBy: kept) where name.isName {
      let text = Self.text(for: name, asked: name.link == move.link ? asked[name.node] : nil)
      texts[name.node, default: [:]][name.link] = text
      if let note = Self.note(onWriting: text, for: name) { notes.append(note) }
    }
    configuration = draft.replacingAddresses { node, link, _ in texts[node]?[link] }
  }

  private static func note(onWriting text: String, for name: NodeLocation) -> String? {
    if let address = IPAddress(text) {
      return
        "\"\(redacted(name.written))\" does not resolve to \(address) on all nodes, so the file "
        + "gets the address in place of the host name"
    }
    guard text == name.written, name.isOutdated, name.agreedAddress != nil else { return nil }
    return
      "\(name.discrepancy); link \(name.link) moves to the new address, and the file keeps the host name"
  }

  /// Returns what to write where the old file has a host name.
  private static func text(for name: NodeLocation, asked: String?) -> String {
    if let asked, asked != name.written {
      let isMeant = name.agreedAddress != nil && name.agreedAddress == IPAddress(asked)
      return isMeant ? name.written : asked
    }
    guard let address = name.agreedAddress else {
      return (name.presentAddress ?? name.inUse.first)?.description ?? name.written
    }
    // The name may have been changed before the machine.
    if name.isOnMachine(address) { return name.written }
    return name.presentAddress?.description ?? name.written
  }
}
