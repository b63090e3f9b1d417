import CorosyncConf

/// The answer of one corosync about what it runs, with the file that it reads.
struct RunningDaemon {
  let id: NodeID
  let label: String

  /// The `config_version` that it runs; 0 if it has none.
  let version: UInt64
  let keys: RunningConfiguration

  /// The file on its disk; on Proxmox VE the local copy.
  ///
  /// Nil if there is none.
  let file: Configuration?

  /// True if it is known to have loaded the ``file``, so that other values were set through cmap.
  var hasLoadedFile = false
}

extension [RunningDaemon] {
  /// The names of the nodes, for those that a refused reload has deleted from a map.
  ///
  /// They come from the maps and the files. A member's host name counts only if all members that
  /// still have a name are named after their hosts.
  var nodeNames: [NodeID: String] {
    let nodes = (map(\.keys.keys) + compactMap(\.file)).flatMap(\.nodes)
    var names: [NodeID: String] = [:]
    for node in nodes.reversed() {
      if let id = node.id?.value, let name = node.name?.value { names[id] = name }
    }
    let hosts = compactMap { daemon in daemon.keys.observed?.hostName.map { (daemon.id, $0) } }
    let fullNames = Dictionary(keepingFirst: hosts)
    let shortNames = fullNames.mapValues { String($0.prefix { $0 != "." }) }
    let convention = [fullNames, shortNames].first { hostNames in
      let named = hostNames.filter { names[$0.key] != nil }
      return !named.isEmpty && named.allSatisfy { names[$0.key] == $0.value }
    }
    return names.merging(convention ?? [:]) { written, _ in written }
  }
}
