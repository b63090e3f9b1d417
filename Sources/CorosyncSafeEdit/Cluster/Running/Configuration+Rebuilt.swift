import CorosyncConf

/// A file that is made from a daemon's map.
extension Configuration {
  /// Returns a file with exactly the keys of a map, preferably a usable one; nil if there is none.
  ///
  /// If possible, this undoes the edit in `edited`, which keeps the comments and the layout. With
  /// `mayReorderNodes`, that is also done for an edit that has removed nodes, which then come last.
  static func rebuilt(
    from map: [CmapKey: CmapValue], like edited: Configuration, mayReorderNodes: Bool
  ) -> Configuration? {
    let running = Configuration(cmap: map, release: edited.document.release, besides: edited)
    let edited = edited.withoutNodes(notIn: running.nodeIDs)
    let undone = try? edited.withKeys(of: running)
    let printed = Configuration(
      edited.document.withContent(CmapSections(map, besides: edited, withUsers: true).nestedBytes))
    var files = [undone, printed].compactMap(\.self).filter { file in
      RunningConfiguration.match(file, with: map, isDamaged: false) == .exact
    }
    if mayReorderNodes, let undone, undone.runsLike(running, isExact: true) {
      files.insert(undone, at: 0)
    }
    return files.first(where: \.isUsable) ?? files.first(where: \.document.isWellFormed)
  }

  /// Returns the file without the sections of other nodes; unchanged if they can't be removed.
  private func withoutNodes(notIn ids: Set<NodeID>) -> Configuration {
    let removals = nodeIDs.subtracting(ids).sorted().map { UnsetKey(ConfigurationPath(node: $0)) }
    // If an edit has only changed a nodeid, undoing that keeps more of the file.
    guard ids.isStrictSubset(of: nodeIDs), let shorter = try? document.applying(removals) else {
      return self
    }
    return Configuration(shorter)
  }

  /// Returns the file with the keys and the nodes of another configuration.
  private func withKeys(of running: Configuration) throws -> Configuration {
    func differences(to document: Document) -> [ConfigurationDifference.Item] {
      ConfigurationDifference(
        from: running, to: Configuration(document), in: Self.comparableSections
      )
      .items
    }
    var additions: [AddNode] = []
    var changes: [ConfigurationDifference.Change] = []
    for item in differences(to: document) {
      if case .nodeRemoved(let node) = item.kind {
        additions.append(AddNode(copying: node))
      } else {
        changes += item.changes
      }
    }
    // A node can be added only once the others have their former links.
    let undone = try document.undoing(changes)
    if additions.isEmpty { return Configuration(undone) }
    let whole = try additions.reduce(undone) { try $1.apply(to: $0) }
    // The additions adjust the votes, and need names that the nodes may not have had.
    return Configuration(try whole.undoing(differences(to: whole).flatMap(\.changes)))
  }
}

extension AddNode {
  fileprivate init(copying node: Node) {
    self.init(
      name: node.name?.value ?? "unnamed\(node.position)", id: node.id?.value,
      addresses: Dictionary(keepingFirst: node.addresses.map { ($0, $1.value) }),
      votes: node.votes?.value, allowsHostNames: true)
  }
}
