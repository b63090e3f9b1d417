/// The steps from one set of links to another, during which some link always stays connected.
///
/// A link whose addresses, port or transport change is removed and added again. Meanwhile another
/// link must carry the cluster's traffic: a link that stays, one that is removed only at the end, a
/// new one, or else a temporary spare link.
///
/// A link with old addresses exists until the last step. A node can undo that step by itself, but
/// earlier steps only together with the others, so the nodes need this link if the new network fails.
struct LinkMigration {
  private let old: Configuration
  private let new: Configuration

  /// The nodes that all steps have.
  private let nodes: Set<NodeID>

  /// The nodes that are removed and added again: see ``HazardSubject/disputedNodes``.
  private let disputed: Set<NodeID>

  /// The links that are removed and added again.
  private let replaced: [LinkNumber]

  /// The links that only the old configuration has.
  private let leaving: [LinkNumber]

  /// The links that only the new configuration has.
  private let coming: [LinkNumber]

  /// The link that exists only during the change; nil if another link carries the traffic.
  private let spare: LinkNumber?

  /// A temporary link with old addresses, which the last step removes; nil if none is needed or
  /// no number is free.
  private var fallback: (link: LinkNumber, addresses: [NodeID: String])?

  /// True if some of the ``nodes`` are not members.
  private let hasOfflineNodes: Bool

  init(_ subject: HazardSubject) throws(MigrationError) {
    let old = subject.old
    let new = subject.new
    guard old.totem.transport == .knet, new.totem.transport == .knet else { throw .notKnet }
    self.old = old
    self.new = new
    disputed = subject.disputedNodes
    nodes = Set(old.nodesByID.keys).intersection(new.nodesByID.keys)
      .subtracting(subject.disputedNodes)
    if nodes.isEmpty { throw .noCommonNode }
    let members = subject.cluster?.joinedIDs ?? nodes
    hasOfflineNodes = !nodes.isSubset(of: members)
    let common = subject.keptLinks
    replaced = common.filter { subject.replaces($0) }
    leaving = old.links.filter { !common.contains($0) }
    coming = new.links.filter { !common.contains($0) }
    let hasCarrier = common.count > replaced.count || !leaving.isEmpty || !coming.isEmpty
    spare = hasCarrier ? nil : try Self.spareLink(old, new)
    guard replaced.count == old.links.count else { return }
    // A member that is alone needs no link, and may have lost its old address.
    if hasOfflineNodes, members.count == 1 { return }
    let paths = (subject.cluster?.links ?? []).filter { members.contains($0.peer) }
    let dead = Set(paths.filter { !$0.isConnected }.map(\.number))
    guard let source = replaced.first(where: { !dead.contains($0) }) else { return }
    let former = addresses(of: source, in: old)
    let future = addresses(of: source, in: new)
    if members.allSatisfy({ former[$0] == future[$0] }) { return }
    fallback = (try? Self.spareLink(old, new, besides: spare)).map { ($0, former) }
  }

  private static func spareLink(
    _ old: Configuration, _ new: Configuration, besides taken: LinkNumber? = nil
  ) throws(MigrationError) -> LinkNumber {
    let used = Set(old.links + new.links + old.interfaces.keys + new.interfaces.keys)
    let ports = Set(old.links.map { old.port(of: $0) } + new.links.map { new.port(of: $0) })
    for link in LinkNumber.all {
      if link != taken, !used.contains(link), !ports.contains(old.port(of: link)) { return link }
    }
    throw .noSpareLink
  }
}

// MARK: The steps

extension LinkMigration {
  /// Returns the steps; the last one leads to the new content.
  func steps() throws(MigrationError) -> [Migration.Step] {
    var list = MigrationStepsBuilder(old.document)
    // While one of the disputed nodes is listed, some member refuses the file.
    try remove(old.nodes(in: disputed), &list)
    for node in old.nodes(notIn: nodes.union(disputed)) { try remove([node], &list) }
    try add(&list)
    try replace(&list)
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
  private func add(_ list: inout MigrationStepsBuilder) throws(MigrationError) {
    if !temporary.isEmpty {
      try list.add("add temporary \(text(of: temporary))", temporaryAdditions)
    }
    if !coming.isEmpty {
      try list.add("add \(text(of: coming))", coming.map { addition(of: $0, from: new) })
    }
  }

  private func replace(_ list: inout MigrationStepsBuilder) throws(MigrationError) {
    guard !replaced.isEmpty else { return }
    let links = text(of: replaced)
    try list.add("remove \(links)", replaced.map { RemoveLink($0) })
    // From here on the steps are made from the new content, so that its comments and layout are
    // taken over too.
    var later: [any EditOperation] = leaving.map { addition(of: $0, from: old) }
    later += temporaryAdditions
    list.document = try withoutNewNodes()
    try list.add("add \(links) with \(replaced.count == 1 ? "its" : "their") new settings", later)
  }

  private func finish(_ list: inout MigrationStepsBuilder) throws(MigrationError) {
    let rest = temporary + leaving
    let added = new.nodes.filter { node in node.id.map { !nodes.contains($0.value) } ?? true }
    var titles = rest.isEmpty ? [] : ["remove \(text(of: rest))"]
    if !added.isEmpty { titles.append("add \(Self.names(of: added))") }
    if titles.isEmpty, try list.document.bytes == unversioned(new.document).bytes {
      list.endWith(new.document)
    } else {
      list.add(
        titles.isEmpty ? "apply the remaining changes" : titles.joined(separator: ", and "),
        leadingTo: new.document)
    }
  }

  /// Returns a document with the old `config_version`.
  ///
  /// Only the last step has the new `config_version`. The caller raises the number whenever it
  /// writes a step.
  private func unversioned(_ document: Document) throws(MigrationError) -> Document {
    guard let version = old.totem.configVersion?.value else { return document }
    return try MigrationStepsBuilder.apply([SetConfigVersion(version)], to: document)
  }

  /// Returns the new content without the new nodes.
  ///
  /// They have no address on the temporary links, or on the links that are removed at the end.
  private func withoutNewNodes() throws(MigrationError) -> Document {
    let coming = new.nodesByID.keys.sorted().filter { !nodes.contains($0) }
    let removals = coming.map { RemoveNode($0, settingTwoNode: false) }
    return try MigrationStepsBuilder.apply(removals, to: unversioned(new.document))
  }

  private func addition(of link: LinkNumber, from configuration: Configuration) -> AddLink {
    let interface = configuration.interfaces[link]
    return AddLink(
      link, addresses: addresses(of: link, in: configuration),
      settings: interface.map { LinkSettings($0) } ?? LinkSettings(),
      allowsSharedAddresses: true, allowsHostNames: true
    ).trustingAddresses
  }

  /// The links that exist only during the change.
  private var temporary: [LinkNumber] { [spare, fallback?.link].compactMap(\.self) }

  /// The operations that add the temporary links.
  ///
  /// The spare link gets the new addresses of the lowest link that is replaced.
  private var temporaryAdditions: [any EditOperation] {
    let carrier = spare.map {
      (link: $0, addresses: addresses(of: replaced.first ?? .lowest, in: new))
    }
    return [carrier, fallback].compactMap(\.self).map { link, addresses in
      var addition = AddLink(
        link, addresses: addresses, allowsSharedAddresses: true, allowsHostNames: true)
      // A machine may have taken over the address of a node that is offline.
      addition.allowsAddressesOfOthers = hasOfflineNodes
      return addition.trustingAddresses
    }
  }

  private func addresses(
    of link: LinkNumber, in configuration: Configuration
  ) -> [NodeID: String] {
    configuration.nodesByID.filter { nodes.contains($0.key) }
      .compactMapValues { $0.addresses[link]?.value }
  }
}

/// A list of steps, each made from the one before.
struct MigrationStepsBuilder {
  private(set) var steps: [Migration.Step] = []

  /// The document from which the next step is made.
  var document: Document

  init(_ document: Document) { self.document = document }

  mutating func add(_ title: String, _ operations: [any EditOperation]) throws(MigrationError) {
    add(title, leadingTo: try Self.apply(operations, to: document))
  }

  static func apply(
    _ operations: [any EditOperation], to document: Document
  ) throws(MigrationError) -> Document {
    do {
      return try document.applying(operations)
    } catch {
      throw .edit(error)
    }
  }

  /// Gives the last step another content.
  mutating func endWith(_ result: Document) {
    if let last = steps.popLast() { add(last.title, leadingTo: result) }
  }

  mutating func add(_ title: String, leadingTo result: Document) {
    document = result
    steps.append(Migration.Step(title: title, bytes: document.bytes))
  }
}
