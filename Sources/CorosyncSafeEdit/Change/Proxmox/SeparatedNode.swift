import CorosyncConf
import CorosyncStore
import SystemPackage

/// A node of Proxmox VE that a recorded change has made stand alone, and that has not joined again.
///
/// Restoring the file would only list the node: its vote would be missing, and `pvecm add` would
/// refuse it as an existing node.
package struct SeparatedNode: Equatable, Sendable {
  let name: String
  private let addresses: [LinkNumber: String]
  private let votes: UInt32?

  /// The links that the cluster has now.
  private let links: [LinkNumber]

  /// The management address of this node, through which the other can join; nil if it is unknown.
  private let member: String?

  /// Returns nil if the change is no separation, or if the node is in the file again.
  init?(by change: ChangesOfOneCommand, in store: ConfigurationStore) throws(StoreError) {
    // On Proxmox VE, no other job removes a node.
    guard store.isOfProxmox, change.first.change.job != nil, !change.first.isRepair,
      let last = change.last
    else { return nil }
    let old = Configuration(Document(try store.journal.oldBytes(of: change.first.id)))
    let new = Configuration(Document(try store.journal.newBytes(of: last.id)))
    let live = Configuration(Document(try store.read().bytes))
    let listed = Set((new.nodes + live.nodes).map(\.label))
    guard let node = old.nodes.first(where: { !listed.contains($0.label) }) else { return nil }
    name = node.label
    // On a link that has moved since, the node's old address would be on the wrong network.
    addresses = node.addresses.mapValues(\.withoutSecret).filter { link, _ in
      let before = Set(new.nodes.compactMap { $0.addresses[link]?.value })
      return !before.isDisjoint(with: live.nodes.compactMap { $0.addresses[link]?.value })
    }
    votes = node.votes?.value
    links = live.links
    let members = try? store.journal.directory.fileSystem.contentIfPresent(of: Pmxcfs().members)
    let ownName = store.journal.process.node?.prefix { $0 != "." } ?? ""
    member = members.flatMap { ProxmoxMembers($0) }?.address(of: String(ownName))
  }

  /// Returns the nodes that the recorded changes have separated, the oldest first.
  static func all(in store: ConfigurationStore) throws(StoreError) -> [SeparatedNode] {
    try separated(by: ChangesOfOneCommand.all(in: store), in: store)
  }

  /// Returns the node that a later change has separated, and that the content from before `change`
  /// would list again; nil if there is none.
  static func first(after change: ChangesOfOneCommand, in store: ConfigurationStore)
    throws(StoreError) -> SeparatedNode?
  {
    let later = try ChangesOfOneCommand.all(in: store).filter { $0.first.id > change.first.id }
    let nodes = try separated(by: later, in: store)
    if nodes.isEmpty { return nil }
    let restored = Configuration(Document(try store.journal.oldBytes(of: change.first.id)))
    return nodes.first { node in restored.nodes.contains { $0.label == node.name } }
  }

  private static func separated(by changes: [ChangesOfOneCommand], in store: ConfigurationStore)
    throws(StoreError) -> [SeparatedNode]
  {
    try changes.map { change throws(StoreError) in try SeparatedNode(by: change, in: store) }
      .compactMap(\.self)
  }

  /// Returns the objection to listing the node again, with the way to bring it back.
  func objection(isForcible: Bool) -> Objection {
    let join = PvecmCommand.add(through: member, links: links, addresses: addresses, votes: votes)
    let node = escaped(name)
    return Objection(
      id: isForcible ? CheckName.nodeSeparated.rawValue : "",
      message:
        "the separation of \(node) can't be undone from here: it has an /etc/pve of its own now",
      advice: "with guests, joining needs --force, and replaces their files with the cluster's, so "
        + "first save /etc/pve/nodes/\(node) on \(node); to bring it back, run on \(node): \(join)",
      isForcible: isForcible)
  }
}
