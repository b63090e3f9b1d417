/// The steps from one set of links to another, during which some link always stays connected.
///
/// A link whose addresses, port or transport change is removed and added again. Meanwhile another
/// link must carry the cluster's traffic: a link that stays, one that is removed only at the end, a
/// new one, or else a temporary spare link.
///
/// A link with the old addresses is kept until the last step, if necessary as a temporary fallback
/// link. If the new network fails, the nodes need it to roll back: only the last step can be undone
/// by each node alone, and all earlier ones only by the nodes together.
struct LinkMigration {
  private let old: Configuration
  private let new: Configuration

  /// The nodes that all steps have.
  private let stayingNodes: Set<NodeID>

  /// The offline nodes whose addresses the members disagree on; they are removed and added again.
  private let disputed: Set<NodeID>

  /// The links that are removed and added again.
  private let replaced: [LinkNumber]

  /// The links that only the old configuration has.
  private let removedLinks: [LinkNumber]

  /// The links that only the new configuration has.
  private let addedLinks: [LinkNumber]

  /// A link that exists only during the change.
  private struct TemporaryLink {
    let number: LinkNumber
    let addresses: [NodeID: String]
  }

  /// The temporary link that carries the traffic while the others are replaced; nil if another
  /// link does.
  private var spare: TemporaryLink?

  /// The temporary link that keeps old addresses until the last step; nil if none is needed or no
  /// number is free.
  private var fallback: TemporaryLink?

  /// True if some of the ``stayingNodes`` are not members.
  private let hasOfflineNodes: Bool

  init(_ subject: HazardSubject) throws(MigrationError) {
    let old = subject.old
    let new = subject.new
    guard old.totem.transport == .knet, new.totem.transport == .knet else { throw .notKnet }
    self.old = old
    self.new = new

    disputed = subject.disputedNodes
    stayingNodes = Set(old.nodesByID.keys).intersection(new.nodesByID.keys)
      .subtracting(subject.disputedNodes)
    if stayingNodes.isEmpty { throw .noCommonNode }
    let members = subject.cluster?.joinedIDs ?? stayingNodes
    hasOfflineNodes = !stayingNodes.isSubset(of: members)

    let common = subject.keptLinks
    replaced = common.filter { subject.replaces($0) }
    removedLinks = old.links.filter { !common.contains($0) }
    addedLinks = new.links.filter { !common.contains($0) }

    switch carrier {
    case .unchangedLink, .linkRemovedLast, .newLink: break
    case .missing:
      guard let number = freeLinkNumber() else { throw .noSpareLink }
      spare = TemporaryLink(
        number: number, addresses: addresses(of: replaced.first ?? .lowest, in: new))
    }

    switch rollbackPath(for: members, in: subject.cluster) {
    case .oldLinkRemains, .notNeeded, .noWorkingLink: break
    case .copy(let source):
      // Without a free number, the change is made without this safeguard.
      guard let number = freeLinkNumber(besides: spare?.number) else { break }
      fallback = TemporaryLink(number: number, addresses: addresses(of: source, in: old))
    }
  }

}

// MARK: The need for temporary links

extension LinkMigration {
  /// The kind of link that carries the traffic while the ``replaced`` links are down.
  private enum Carrier {
    case unchangedLink
    case linkRemovedLast
    case newLink
    /// Neither file has such a link, so a spare link is needed.
    case missing
  }

  private var carrier: Carrier {
    let hasUnchangedLink = old.links.contains {
      !replaced.contains($0) && !removedLinks.contains($0)
    }
    if hasUnchangedLink { return .unchangedLink }
    if !removedLinks.isEmpty { return .linkRemovedLast }
    if !addedLinks.isEmpty { return .newLink }
    return .missing
  }

  /// The way in which the members reach each other for a rollback if the new network fails.
  private enum RollbackPath {
    /// A link of the old file is not replaced, and so exists until the last step.
    case oldLinkRemains
    /// A member is alone, or the members keep their addresses.
    case notNeeded
    /// Every old link is already down between some members.
    case noWorkingLink
    /// A temporary link has to keep the old addresses of this link.
    case copy(of: LinkNumber)
  }

  private func rollbackPath(for members: Set<NodeID>, in cluster: ClusterState?) -> RollbackPath {
    guard old.links.allSatisfy(replaced.contains) else { return .oldLinkRemains }

    // A member that is alone needs no link, and may have lost its old address.
    let isAlone = hasOfflineNodes && members.count == 1
    if isAlone { return .notNeeded }

    let pathsToMembers = (cluster?.links ?? []).filter { members.contains($0.peer) }
    let downLinks = Set(pathsToMembers.filter { !$0.isConnected }.map(\.number))
    guard let working = replaced.first(where: { !downLinks.contains($0) }) else {
      return .noWorkingLink
    }

    let oldAddresses = addresses(of: working, in: old)
    let newAddresses = addresses(of: working, in: new)
    let keepsAddresses = members.allSatisfy { oldAddresses[$0] == newAddresses[$0] }
    return keepsAddresses ? .notNeeded : .copy(of: working)
  }

  /// Returns the lowest link whose number and port neither file uses; nil if there is none.
  private func freeLinkNumber(besides taken: LinkNumber? = nil) -> LinkNumber? {
    let used = Set(old.links + new.links + old.interfaces.keys + new.interfaces.keys)
    let ports = Set(old.links.map { old.port(of: $0) } + new.links.map { new.port(of: $0) })
    return LinkNumber.all.first { link in
      link != taken && !used.contains(link) && !ports.contains(old.port(of: link))
    }
  }
}

// MARK: The steps

extension LinkMigration {
  /// Returns the steps; the last one leads to the new content.
  func steps() throws(MigrationError) -> [Migration.Step] {
    var list = MigrationStepsBuilder(old.document)
    // The disputed nodes go first and together, because some member refuses any file that lists one
    // of them. The nodes that the new file lacks follow one by one.
    try remove(old.nodes(in: disputed), &list)
    for node in old.nodes(notIn: stayingNodes.union(disputed)) { try remove([node], &list) }
    try addLinks(&list)
    try replaceLinks(&list)
    try finish(&list)
    return list.steps
  }

  private func remove(_ nodes: [Node], _ list: inout MigrationStepsBuilder) throws(MigrationError) {
    if nodes.isEmpty { return }
    let removals = nodes.compactMap(\.id?.value).map { RemoveNode($0, settingTwoNode: false) }
    try list.add("remove \(Self.names(of: nodes))", removals)
  }

  private static func names(of nodes: [Node]) -> String {
    nodes.map(\.mention).joined(separator: ", ")
  }

  /// Adds the steps that create the temporary links and the new links, if there are any.
  ///
  /// These links carry the traffic while others are replaced or removed.
  private func addLinks(_ list: inout MigrationStepsBuilder) throws(MigrationError) {
    if !temporary.isEmpty {
      try list.add("add temporary \(text(of: temporary))", temporaryAdditions)
    }
    if !addedLinks.isEmpty {
      try list.add("add \(text(of: addedLinks))", addedLinks.map { addition(of: $0, from: new) })
    }
  }

  private func replaceLinks(_ list: inout MigrationStepsBuilder) throws(MigrationError) {
    guard !replaced.isEmpty else { return }
    let links = text(of: replaced)
    try list.add("remove \(links)", replaced.map { RemoveLink($0) })
    // The replaced links come back by switching to the new content, which also takes over its
    // comments and layout. That content lacks the links that must stay until the last step, so they
    // are added to it.
    var linksUntilLastStep: [any EditOperation] = removedLinks.map { addition(of: $0, from: old) }
    linksUntilLastStep += temporaryAdditions
    list.document = try withoutNewNodes()
    try list.add(
      "add \(links) with \(replaced.count == 1 ? "its" : "their") new settings", linksUntilLastStep)
  }

  /// Adds the step that leads to the new file: it removes the last old links, and adds new nodes.
  private func finish(_ list: inout MigrationStepsBuilder) throws(MigrationError) {
    let linksToRemove = temporary + removedLinks
    let addedNodes = new.nodes.filter { node in
      guard let id = node.id?.value else { return true }
      return !stayingNodes.contains(id)
    }
    var titles: [String] = []
    if !linksToRemove.isEmpty { titles.append("remove \(text(of: linksToRemove))") }
    if !addedNodes.isEmpty { titles.append("add \(Self.names(of: addedNodes))") }

    if !titles.isEmpty {
      list.add(titles.joined(separator: ", and "), leadingTo: new.document)
    } else if try list.document.bytes == withOldVersion(new.document).bytes {
      // Only `config_version` is left, which needs no step of its own.
      list.endWith(new.document)
    } else {
      list.add("apply the remaining changes", leadingTo: new.document)
    }
  }

  /// Returns a document with the old `config_version`.
  ///
  /// Only the last step has the new `config_version`. The caller raises the number whenever it
  /// writes a step.
  private func withOldVersion(_ document: Document) throws(MigrationError) -> Document {
    guard let version = old.totem.configVersion?.value else { return document }
    return try MigrationStepsBuilder.apply([SetConfigVersion(version)], to: document)
  }

  /// Returns the new content without the new nodes.
  ///
  /// They have no address on the temporary links, or on the links that are removed at the end.
  private func withoutNewNodes() throws(MigrationError) -> Document {
    let newIDs = new.nodesByID.keys.sorted().filter { !stayingNodes.contains($0) }
    let removals = newIDs.map { RemoveNode($0, settingTwoNode: false) }
    return try MigrationStepsBuilder.apply(removals, to: withOldVersion(new.document))
  }

  /// Returns the operation that adds a link with its addresses and settings in a configuration.
  private func addition(of link: LinkNumber, from configuration: Configuration) -> AddLink {
    let interface = configuration.interfaces[link]
    return AddLink(
      link, addresses: addresses(of: link, in: configuration),
      settings: interface.map { LinkSettings($0) } ?? LinkSettings(),
      allowsSharedAddresses: true, allowsHostNames: true
    ).trustingAddresses
  }

  /// The links that exist only during the change.
  private var temporary: [LinkNumber] { [spare, fallback].compactMap { $0?.number } }

  /// The operations that add the temporary links.
  private var temporaryAdditions: [any EditOperation] {
    [spare, fallback].compactMap(\.self).map { link in
      var addition = AddLink(
        link.number, addresses: link.addresses, allowsSharedAddresses: true, allowsHostNames: true)
      // A machine may have taken over the address of a node that is offline.
      addition.allowsAddressesOfOthers = hasOfflineNodes
      return addition.trustingAddresses
    }
  }

  private func addresses(
    of link: LinkNumber, in configuration: Configuration
  ) -> [NodeID: String] {
    configuration.nodesByID.filter { stayingNodes.contains($0.key) }
      .compactMapValues { $0.addresses[link]?.value }
  }
}
