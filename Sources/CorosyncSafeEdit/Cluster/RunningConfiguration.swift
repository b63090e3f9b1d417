import CorosyncConf
import CorosyncRuntime

/// The keys that a corosync has loaded.
///
/// They tell which file it runs, but are no file themselves: comments are missing, and a refused
/// reload deletes the keys that the refused file lacks.
struct RunningConfiguration {
  /// The degree to which a file is what the daemon runs, apart from `config_version`.
  enum Match: Comparable {
    case different
    /// The daemon lacks some keys of the file, which a refused reload may have deleted.
    case incomplete
    case exact
  }

  private static let versionKey: CmapKey = "totem.config_version"

  /// The key that every refused reload deletes, because no file has it.
  private static let positionKey: CmapKey = "nodelist.local_node_pos"

  private static let twoNodeKey: CmapKey = "quorum.two_node"

  /// The keys, written as a file.
  let configuration: Configuration

  /// True if the daemon has refused its last reload, so that keys may be missing.
  let isDamaged: Bool
  private let map: [CmapKey: CmapValue]

  /// Reads the keys of this node's daemon.
  init(of daemon: any ClusterRuntime, release: Release, within limit: Duration) throws(RuntimeError)
  {
    var map = try daemon.configuration(within: limit)
    isDamaged = map[Self.positionKey] == nil
    // Without this key, the next reload would end the quorum of a node whose peer is offline.
    if isDamaged, map[Self.twoNodeKey] == nil,
      try daemon.value(of: "runtime.votequorum.two_node", within: limit)?.unsigned == 1
    {
      map[Self.twoNodeKey] = .uint8(1)
    }
    configuration = Configuration(cmap: map, release: release, withUsers: true)
    self.map = map
  }

  /// Takes the keys that another node has sent.
  init(_ configuration: Configuration, isDamaged: Bool) {
    self.configuration = configuration
    self.isDamaged = isDamaged
    map = Dictionary(keepingFirst: configuration.projection.entries.map { ($0.key, $0.value) })
  }

  /// Compares a file with the keys; those that only a restart would load are left out.
  func match(_ file: Configuration) -> Match {
    let expected = ExpectedCmap(reloading: file, over: file)
    guard expected.surplus(in: map).allSatisfy({ $0 == Self.versionKey }) else { return .different }
    let differences = differences(from: file)
    if differences.isEmpty { return .exact }
    return isDamaged && differences.allSatisfy { map[$0] == nil } ? .incomplete : .different
  }

  private func differences(from file: Configuration) -> [CmapKey] {
    let daemon = DaemonCreatedKeyFilter(map)
    return ExpectedCmap(reloading: file, over: file).differences(in: map).filter { key in
      key != Self.versionKey && !daemon.isMade(key)
        && Configuration.comparableSections.contains { key.hasPrefix("\($0).") }
    }
  }
}

// MARK: The file that the daemon runs

extension RunningConfiguration {
  /// Returns the first of some usable files that the daemon runs; nil if it runs none of them.
  ///
  /// - Parameters:
  ///   - files: The files, the most likely one first.
  ///   - version: The `config_version` that the daemon runs; 0 if it has none.
  ///   - refused: The file that the daemon has read last. A damaged map may lack only the keys that
  ///     this file lacks; with nil it may lack any.
  /// - Returns: The file, or nil.
  func file(
    among files: [Configuration], version: UInt64, refused: Configuration?
  ) -> Configuration? {
    let candidates = files.filter { $0.version == version }
    let exact = candidates.filter { match($0) == .exact }
    // A file that the daemon has started with is better evidence than one that waits for a restart.
    let started = exact.first { ExpectedCmap(reloading: $0, over: $0).waiting(in: map).isEmpty }
    if let file = started ?? exact.first { return file }
    return candidates.first { file in
      match(file) == .incomplete
        && differences(from: file).allSatisfy { refused?.projection[$0] == nil }
    }
  }

  /// Makes a file from the keys; nil if corosync could not start with it.
  ///
  /// If possible, this undoes the edit in `edited`, which keeps its comments and layout. `state`
  /// supplies the addresses that a refused reload has deleted.
  func rebuiltFile(from edited: Configuration, in state: ClusterState? = nil) -> Configuration? {
    let release = edited.document.release
    let running = Configuration(cmap: map, release: release, besides: edited)
    let edited = edited.withoutNodes(notIn: running.nodeIDs)
    let changes = ConfigurationDifference(
      from: running, to: edited, in: Configuration.comparableSections
    ).changes
    let undone = try? edited.document.undoing(changes)
    let printed = edited.document.withContent(
      CmapSections(map, besides: edited, withUsers: true).nestedBytes)
    return [undone, printed].lazy.compactMap(\.self)
      .filter { match(Configuration($0)) == .exact }
      .map { addingAddresses(of: state, to: $0) }
      .first(where: \.isUsable)
  }

  private func addingAddresses(of state: ClusterState?, to document: Document) -> Configuration {
    let file = Configuration(document)
    guard isDamaged, let state, file.totem.transport == .knet else { return file }
    var additions: [any EditOperation] = []
    for link in Set(state.links.map(\.number)).sorted() {
      for node in file.nodes where node.addresses[link] == nil {
        guard let id = node.id?.value, let address = state.address(of: id, on: link),
          let path = try? ConfigurationPath(parsing: "nodelist.node[nodeid=\(id)].ring\(link)_addr")
        else { continue }
        additions.append(SetKey(path, to: address.description))
      }
    }
    return (try? document.applying(additions)).map { Configuration($0) } ?? file
  }
}

extension Configuration {
  /// Returns the file without the sections of other nodes; unchanged if they can't be removed.
  fileprivate func withoutNodes(notIn ids: Set<NodeID>) -> Configuration {
    let removals = nodeIDs.subtracting(ids).sorted().map { id in
      UnsetKey(
        ConfigurationPath("nodelist").appending("node", .value(key: "nodeid", value: "\(id)")))
    }
    // If an edit has only changed a nodeid, undoing that keeps more of the file.
    guard ids.isStrictSubset(of: nodeIDs), let shorter = try? document.applying(removals) else {
      return self
    }
    return Configuration(shorter)
  }
}

extension Document {
  /// Returns the document in which changed keys have their old values.
  func undoing(_ changes: some Sequence<ConfigurationDifference.Change>) throws -> Document {
    try changes.sorted { $0.name < $1.name }.reduce(self) { document, change in
      let path = try ConfigurationPath(parsing: change.name)
      guard let old = change.old else { return try UnsetKey(path).apply(to: document) }
      return try SetKey(path, to: old.text).apply(to: document)
    }
  }
}
