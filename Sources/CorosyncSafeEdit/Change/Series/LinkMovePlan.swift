package import CorosyncConf

/// What a change does with the links that it moves or replaces, as the user is told beforehand.
package struct LinkMovePlan {
  /// The old and the new address of a node on a link; they are equal if the node keeps its address.
  package struct NodeAddresses {
    package let label: String
    package let old: String
    package let new: String

    /// The path of the key, as a difference between two files names it.
    package let path: String
  }

  /// A link on which at least one node gets another address.
  package struct MovedLink {
    package let number: LinkNumber
    package let nodes: [NodeAddresses]
  }

  /// A link that exists only while the steps are made.
  package struct TemporaryLink {
    package let number: LinkNumber
    package let port: Int

    /// True if it has the addresses that one of the moved links will get.
    package let hasNewAddresses: Bool
  }

  package let movedLinks: [MovedLink]
  package let temporaryLinks: [TemporaryLink]

  /// The links that are removed and added again.
  package let replacedLinks: [LinkNumber]

  /// The links that carry the traffic without the ``replacedLinks``; empty if there is no other
  /// member, or if no link is connected to all of them.
  package let carriers: [LinkNumber]

  package init(of edit: PreparedEdit) {
    let old = edit.live
    let new = edit.candidate
    let intermediate = edit.intermediateContents.map { Configuration(Document($0)) }
    let keptLinks = old.links.filter(new.links.contains)
    // Links are replaced if a step lacks them, although the first and the last content have them.
    let linksThatMayMove: [LinkNumber]
    let stepWithFewerLinks = intermediate.first { step in
      keptLinks.contains { !step.links.contains($0) }
    }
    if let step = stepWithFewerLinks {
      replacedLinks = keptLinks.filter { !step.links.contains($0) }
      carriers = Self.carriers(in: step, edit.state)
      linksThatMayMove = replacedLinks
    } else {
      replacedLinks = []
      carriers = []
      linksThatMayMove = keptLinks
    }

    // A node that a step removes and adds again has not moved.
    var lasting = old.nodeIDs
    for step in intermediate { lasting.formIntersection(step.nodeIDs) }
    let moved = linksThatMayMove.compactMap { MovedLink($0, of: edit, among: lasting) }
    movedLinks = moved
    temporaryLinks = intermediate.flatMap { content in
      content.links(besides: old, new).map {
        TemporaryLink($0, in: content, during: moved, to: new)
      }
    }.uniqued(on: \.number)
  }

  /// Returns the links of a content that knet would use, among those that are not down now.
  private static func carriers(in content: Configuration, _ state: ClusterState?) -> [LinkNumber] {
    guard let state, state.joined.count > 1 else { return [] }
    let dead = state.links.filter { !$0.isConnected }.map(\.number)
    let working = Set(content.links).subtracting(dead)
    return LinkSelection(of: content).active(among: working)?.sorted() ?? []
  }
}

extension LinkMovePlan.MovedLink {
  /// Compares the addresses of the `lasting` nodes; nil if none changes.
  fileprivate init?(_ number: LinkNumber, of edit: PreparedEdit, among lasting: Set<NodeID>) {
    let mayHaveMovedNames = edit.plan.hazards.contains { $0.id == .linkAddressChanged }
    let before = edit.live.addresses(on: number)
    let after = edit.candidate.addresses(on: number)
    self.number = number
    nodes = edit.candidate.nodes(in: lasting).compactMap { node in
      guard let id = node.id?.value, var old = before[id], let new = after[id] else { return nil }
      // A host name that stays in the file may resolve to another address than corosync uses.
      let isSameHostName = old == new && IPAddress(old) == nil
      if mayHaveMovedNames, isSameHostName {
        old = edit.state?.address(of: id, on: number)?.description ?? old
      }
      let path = ConfigurationPath(node: id).appending("ring\(number)_addr")
      return LinkMovePlan.NodeAddresses(
        label: node.label, old: old, new: new, path: path.description)
    }
    if nodes.allSatisfy({ $0.old == $0.new }) { return nil }
  }
}

extension LinkMovePlan.TemporaryLink {
  fileprivate init(
    _ number: LinkNumber, in content: Configuration, during moves: [LinkMovePlan.MovedLink],
    to new: Configuration
  ) {
    let addresses = content.addresses(on: number)
    self.number = number
    port = content.port(of: number)
    hasNewAddresses = moves.contains { move in
      let wanted = new.addresses(on: move.number)
      return addresses.allSatisfy { id, address in wanted[id] == address }
    }
  }
}

extension Configuration {
  /// Returns the links of a step's content that neither the first nor the last content has.
  func links(besides first: Configuration, _ last: Configuration) -> [LinkNumber] {
    links.filter { !first.links.contains($0) && !last.links.contains($0) }
  }
}
