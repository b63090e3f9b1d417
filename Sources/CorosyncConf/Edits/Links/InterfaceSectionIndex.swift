/// The sections `totem.interface` as the daemon reads them.
struct InterfaceSectionIndex {
  let configuration: Configuration
  var index: DocumentIndex { configuration.index }

  private let sections: [UInt8: [Int]]

  init(_ configuration: Configuration) {
    self.configuration = configuration
    sections = configuration.projection.interfaceSections
  }

  /// Returns the sections of a link, in the order of the file; a section without a number belongs
  /// to link 0.
  func sections(of link: LinkNumber) -> [Int] { sections[link.rawValue] ?? [] }

  /// True if every link of the nodes has a section of its own, as in files that Proxmox VE writes.
  var hasSectionForEachLink: Bool {
    let links = configuration.links
    return !links.isEmpty && links.allSatisfy { !sections(of: $0).isEmpty }
  }

  /// The links of the nodes that have no section while other links have one.
  var linksWithoutSection: [LinkNumber] {
    sections.isEmpty ? [] : configuration.links.filter { sections(of: $0).isEmpty }
  }

  /// Returns the edits that change settings of a link, each in the line that the daemon uses.
  ///
  /// A link without a section gets a new one, even if no settings are given.
  func edits(
    giving settings: LinkSettings, to link: LinkNumber
  ) throws(EditError) -> [SourceEdit] {
    guard let last = sections(of: link).last else {
      return [try newSection(for: link, with: settings)]
    }
    var edits: [SourceEdit] = []
    for (key, value) in settings.pairs {
      if let line = countingLine(key, of: link) {
        edits += try index.document.replacingValue(of: line, with: value)
      } else {
        edits.append(try index.inserting(key, value, inSection: last))
      }
    }
    return edits
  }

  /// Returns the line from which the daemon takes a key's value for a link; nil if there is none.
  private func countingLine(_ key: String, of link: LinkNumber) -> Line? {
    sections(of: link).reversed().lazy.compactMap { index.pair(key, inSection: $0) }.first
  }

  private func newSection(
    for link: LinkNumber, with settings: LinkSettings
  ) throws(EditError) -> SourceEdit {
    let pairs = [(key: "linknumber", value: "\(link)")] + settings.pairs
    let all = sections.values.joined().sorted()
    let lower = sections.filter { $0.key < link.rawValue }.max { $0.key < $1.key }?.value.last
    guard let model = lower ?? all.last else { return try firstSection(pairs) }
    let template = SectionLayoutToCopy(like: model, among: all, in: index)
    // The lowest link comes first, unless the sections are separated by blank lines.
    if lower == nil, !template.isSpaced, let open = index.document.sections[all[0]].openLine {
      return InsertionPoint(behind: open - 1, in: index.document).insert(
        try template.lines(pairs))
    }
    let close = index.document.sections[model].closeLine
    return try template.insertion(of: pairs, behind: close, in: index.document)
  }

  /// Returns the edit that adds the first `interface` section of a file, at the end of `totem`.
  private func firstSection(_ pairs: [KeyValue]) throws(EditError) -> SourceEdit {
    let document = index.document
    let version = index.pair(.totemVersion)?.section
    guard let totem = version ?? index.sections("totem").last,
      let close = document.sections[totem].closeLine
    else {
      throw .refused(
        "the file has no totem section", instead: "add one with \"version: 2\" first")
    }
    let template = SectionLayoutToCopy("interface", in: totem, of: index)
    return try template.insertion(of: pairs, behind: close - 1, in: document)
  }
}

/// Gives every link a section `interface` again if a change left some links without one.
///
/// Proxmox VE lets no further node join if some links have a section and others have none. Source:
/// PVE::Corosync `verify_conf`.
public struct KeepInterfaces: EditOperation {
  private let wasEven: Bool

  /// Creates the repair for a change of `old`.
  ///
  /// - Parameter old: The file before the change. If some of its links already had no section, the
  ///   repair does nothing.
  public init(asIn old: Configuration) {
    wasEven = InterfaceSectionIndex(old).linksWithoutSection.isEmpty
  }

  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    guard wasEven, index.document.isWellFormed else { return [] }
    let links = InterfaceSectionIndex(Configuration(index.document))
    var edits: [SourceEdit] = []
    for link in links.linksWithoutSection {
      edits += try links.edits(giving: LinkSettings(), to: link)
    }
    return edits
  }
}

extension Document {
  /// True if the sections are in alphabetical order with `totem` at the end, as Proxmox VE writes
  /// them.
  package var isInOrderOfProxmox: Bool {
    let names = sections.dropFirst().filter { $0.depth == 1 }.map { text($0.name) }
    return names.last == "totem" && names.contains("nodelist") && names == names.sorted()
  }

  /// True if Proxmox VE may read the file, so that changes need ``KeepInterfaces``.
  package var mayBeForProxmox: Bool { profile == .proxmox || isInOrderOfProxmox }
}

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
