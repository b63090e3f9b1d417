import CorosyncConf

@testable import CorosyncSafeEdit

/// A daemon that was started with one file, and has refused to reload an edit of it.
struct RefusedReload {
  static let names = ["uno", "dos", "tres", "cuatro"]

  /// Returns a file for nodes with these nodeids; `totem` and `quorum` are added to their sections.
  static func file(
    nodes: [Int] = [1, 2, 3], links: Int = 1, totem: String = "", quorum: String = "",
    version: Int = 1
  ) -> String {
    let sections = nodes.map { id in
      let addresses = (0..<links).map { "ring\($0)_addr: 10.0.\($0).\(id)\n" }.joined()
      return "node {\nname: \(names[id - 1])\nnodeid: \(id)\n\(addresses)}\n"
    }
    return """
      # Our cluster.
      totem {\nversion: 2\ncluster_name: demo\nconfig_version: \(version)\n\(totem)\n}
      quorum {\nprovider: corosync_votequorum\n\(quorum)\n}
      nodelist {\n\(sections.joined())}

      """
  }

  static func configuration(_ text: String) -> Configuration {
    Configuration(Document(Array(text.utf8)))
  }

  let started: Configuration
  let refused: Configuration

  /// What the daemon shows.
  ///
  /// At first that is its nodes, their addresses and its timers.
  var observed = ObservedSettings()

  /// Takes the files; the edit also gets other addresses on link 0, for which it is refused.
  init(of started: String, to edit: String) {
    self.started = Self.configuration(started)
    refused = Self.configuration(edit.replacing("10.0.0.", with: "10.0.9."))
    observed.usesKnet = true
    for node in self.started.nodes {
      let addresses = Dictionary(keepingFirst: node.addresses.map { ($0.rawValue, $1.value) })
      observed.nodes[node.id?.value.rawValue ?? 0] = .init(
        addresses: addresses, votes: node.votes?.value ?? 1)
    }
    for setting in self.started.runtimeSettings.settings {
      observed.totem[String(setting.name)] = setting.value.description
    }
  }

  func daemon(_ id: UInt32 = 1) -> RunningDaemon {
    let left = started.projection.entries.filter { refused.projection[$0.key] != nil }
    let map = Dictionary(keepingFirst: left.map { ($0.key, $0.value) })
    let keys = Configuration(cmap: map, release: .newest)
    return RunningDaemon(
      id: NodeID(rawValue: id), label: Self.names[Int(id) - 1], version: started.version,
      keys: RunningConfiguration(keys, isDamaged: true, observed: observed), file: refused)
  }

  /// Returns what the daemon is found to run; `stored` are the contents of backups.
  func content(stored: [String] = []) -> RunningContents.Content? {
    RunningContents(
      of: [daemon()], onDisk: [refused], stored: { stored.map(Self.configuration) },
      isVerified: { _ in false }
    ).all.first
  }
}
