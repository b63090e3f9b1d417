/// Removes a link from all nodes, together with its `interface` sections.
public struct RemoveLink: EditOperation {
  /// The number of the link.
  public let link: LinkNumber

  /// Creates the removal of a link.
  public init(_ link: LinkNumber) { self.link = link }

  /// Returns the edits that remove the link.
  ///
  /// Throws ``EditError`` if there is no such link, if a node would have no link left, or if a
  /// daemon would no longer find its own node.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let nodes = try EditableNodes(index)
    try nodes.requirePlainAddressKeys()
    try check(nodes)
    var removal = LineAndSectionRemover(from: nodes.document)
    for node in nodes.nodes {
      for address in nodes.addressLines(of: node) where address.link == link {
        removal.add(nodes.document.lines[address.line])
      }
    }
    for section in InterfaceSectionIndex(nodes.configuration).sections(of: link) {
      removal.add(section: section, withComments: true)
    }
    try refuseStrayKeys(after: removal.edits, of: nodes)
    return removal.edits
  }

  /// Throws if corosync would still see settings of link 0 after its removal, though no node has an
  /// address on it.
  ///
  /// In any section `interface`, corosync treats a key with a dot (`x.y`) or a key in an inner
  /// section as a setting of link 0. Source: totemconfig.c `get_interface_params`.
  private func refuseStrayKeys(
    after edits: [SourceEdit], of nodes: EditableNodes
  ) throws(EditError) {
    guard link == .lowest, let after = try? nodes.document.edited(edits) else { return }
    let stray = Projection(after).entries(prefix: "totem.interface.").first { entry in
      let parts = entry.key.description.split(separator: ".", omittingEmptySubsequences: false)
      return parts.count > 3 && UInt8(parts[2]) == nil
    }
    guard let stray else { return }
    let key = after.text(after.lines[stray.origin.line].name)
    throw .refused(
      "corosync treats the key \"\(key)\" in an interface section as a setting of link 0",
      instead: "remove that key first")
  }

  private func check(_ nodes: EditableNodes) throws(EditError) {
    let present = nodes.configuration.links
    guard present.contains(link) else {
      throw .refused(
        "no node has an address on link \(link)",
        instead: "the file has \(present.phrase)")
    }
    if present.count == 1 {
      throw .refused(
        "link \(link) is the only link", instead: "add another link first, or move this one")
    }
    if let lonely = nodes.nodes.first(where: { $0.addresses.keys.allSatisfy { $0 == link } }) {
      throw .refused(
        "\(lonely.mention) has no other link",
        instead: "give it an address on link \(present.first { $0 != link } ?? .lowest) first")
    }
    if link == .lowest {
      try nodes.requireNames(
        because:
          "without link 0 corosync identifies the local node only by name")
    }
  }
}
