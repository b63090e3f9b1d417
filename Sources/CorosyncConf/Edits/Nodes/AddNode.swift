/// Adds a node after the last one, in the same layout.
///
/// If the file has `expected_votes`, the value rises by the node's votes. `two_node` is disabled if
/// the cluster no longer has two nodes. When a second node is added, `two_node` is enabled if the
/// first node would otherwise lose quorum.
public struct AddNode: EditOperation {
  /// The name of the node, which must be its host name.
  public let name: String

  /// The id of the node; nil for the next one above the highest in the file and in ``formerIDs``.
  ///
  /// A lower free id may have belonged to a removed node.
  public let id: NodeID?

  /// Ids that the cluster is known to have used.
  public let formerIDs: Set<NodeID>

  /// The node's address on every link of the file.
  public let addresses: [LinkNumber: String]

  /// `quorum_votes`; nil for the daemon's default, 1.
  public let votes: UInt32?

  /// True if host names are accepted as addresses.
  public let allowsHostNames: Bool

  /// Networks of known size, in which an address that ends in .0 or .255 can be that of a host.
  package var knownNetworks: [IPNetwork] = []

  /// Creates the addition of a node.
  public init(
    name: String, id: NodeID?, addresses: [LinkNumber: String], votes: UInt32? = nil,
    formerIDs: Set<NodeID> = [], allowsHostNames: Bool = false
  ) {
    self.name = name
    self.id = id
    self.formerIDs = formerIDs
    self.addresses = addresses
    self.votes = votes
    self.allowsHostNames = allowsHostNames
  }

  /// Returns true if the change also enables `two_node`.
  package func switchesTwoNodeOn(in configuration: Configuration) -> Bool {
    QuorumSectionUpdater(configuration).needsTwoNode(secondNodeVotes: votes ?? 1)
  }

  /// Returns the edits that add the node.
  ///
  /// Throws ``EditError`` if the name, the id or an address is in use or can't work, or if the node
  /// does not have the same links as the other nodes.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let nodes = try EditableNodes(index)
    try nodes.requireIDs()
    try nodes.requirePlainAddressKeys()
    try nodes.check(newName: name)
    let id = try checkedID(in: nodes)
    try checkAddresses(in: nodes)
    let quorumUpdater = QuorumSectionUpdater(nodes.configuration)
    let voteCount = votes ?? 1
    var edits = [try insertion(id, in: nodes)]
    edits += try quorumUpdater.nodeChangeEdits(
      voteChange: Int64(voteCount), newNodeCount: nodes.nodes.count + 1)
    edits += try quorumUpdater.twoNodeEdits(secondNodeVotes: voteCount)
    return edits
  }

  /// Returns the id above the highest one in the file and in ``formerIDs``.
  ///
  /// Throws ``EditError`` if the highest possible id is in use.
  public func nextID(in configuration: Configuration) throws(EditError) -> NodeID {
    let highest = configuration.nodeIDs.union(formerIDs).max()?.rawValue ?? 0
    guard highest < Self.highestPossibleID(configuration) else {
      throw .refused(
        "the highest possible nodeid, \(highest), has already been used",
        instead: "choose one that has never been used")
    }
    return NodeID(rawValue: highest + 1)
  }

  private static func highestPossibleID(_ configuration: Configuration) -> UInt32 {
    configuration.totem.transport == .knet ? 65535 : .max
  }

  // MARK: Refusals

  private func checkedID(in nodes: EditableNodes) throws(EditError) -> NodeID {
    guard let id else { return try nextID(in: nodes.configuration) }
    let limit = Self.highestPossibleID(nodes.configuration)
    guard (1...limit).contains(id.rawValue) else {
      throw .refused("\(id) is not a valid nodeid", instead: "use a number from 1 to \(limit)")
    }
    if let other = nodes.configuration.node(id) {
      let next = try nextID(in: nodes.configuration)
      throw .refused(
        "\(other.mention) already has nodeid \(id)", instead: "use a free one, such as \(next)")
    }
    return id
  }

  private func checkAddresses(in nodes: EditableNodes) throws(EditError) {
    let links = nodes.configuration.links
    guard !links.isEmpty else {
      throw .refused("no node has an address", instead: "add a link first")
    }
    let missing = links.filter { addresses[$0] == nil }
    guard missing.isEmpty else {
      throw .refused(
        "node \(name) would have no address on \(missing.phrase), and corosync requires the same "
          + "links on all nodes",
        advising: .giveAddressesOnLinks(missing))
    }
    if let other = addresses.keys.sorted().first(where: { !links.contains($0) }) {
      throw .refused(
        "the other nodes have no link \(other)", instead: "add the link for all nodes first")
    }
    var table = EditedAddressesCheck(nodes.configuration, allowsHostNames: allowsHostNames)
    let row = table.addRow(name)
    for link in links { table.set(addresses[link] ?? "", row: row, link: link) }
    try table.check(knowing: knownNetworks)
  }

  // MARK: The section

  private func insertion(_ id: NodeID, in nodes: EditableNodes) throws(EditError) -> SourceEdit {
    let (last, model) = try nodes.lastSections()
    let allNodesHaveVotes = nodes.nodes.allSatisfy { $0.votes != nil }
    let addresses: [KeyValue] = addresses.sorted { $0.key < $1.key }.map { ($0.addressKey, $1) }
    // If all other nodes have `quorum_votes`, the new one gets that key too, even with the default.
    let defaultVotes = allNodesHaveVotes ? "1" : nil
    let writtenVotes = votes.map { "\($0)" } ?? defaultVotes
    let pairs =
      given([("name", name), ("nodeid", "\(id)"), ("quorum_votes", writtenVotes)]) + addresses
    let parent = nodes.document.sections[last].parent ?? 0
    let siblings = nodes.index.sections("nodelist.node").filter {
      nodes.document.sections[$0].parent == parent
    }
    let template = SectionLayoutToCopy(like: model, among: siblings, in: nodes.index)
    let close = nodes.document.sections[last].closeLine
    return try template.insertion(of: pairs, behind: close, in: nodes.document)
  }
}

extension EditableNodes {
  /// Returns the section behind which a new node is added, and the section whose layout it copies.
  fileprivate func lastSections() throws(EditError) -> (last: Int, model: Int) {
    guard let last = configuration.nodeSections.max(by: { $0.key < $1.key })?.value.last else {
      throw .refused("the file has no nodelist", instead: "list its nodes in nodelist first")
    }
    if !index.children[last].isEmpty, !document.release.separatesSubsections {
      throw .refused(
        "the last node has a nested section, which corosync \(document.release) counts as another "
          + "node",
        instead: "move the keys out of the nested section first")
    }
    // An empty section has no layout to copy.
    if index.pairs[last].isEmpty, let node = nodes.last, let model = sections(of: node).last {
      return (last, model)
    }
    return (last, last)
  }
}
