import CorosyncConf

/// A setting that a daemon is seen to use, but whose value neither the daemon nor any file reveals.
///
/// Only the user can supply it, and what the user supplies is a change.
enum MissingSetting: Hashable, Sendable {
  case cipher

  /// Neither the cipher nor the hash is known, as on a node that sends no packets.
  case encryption
  case name(NodeID)
  case transport
  case linkMode
  case device
  case tieBreakerNodes
  case votes(expected: UInt32)

  /// Without knet, only the expected votes reveal a node that is not a member.
  case offlineNode(expected: UInt32)

  /// corosync could not start with the remaining keys, for this reason.
  case other(String)

  /// The value that stands for an unknown text.
  static let placeholder = "unknown"

  /// The keys to add, with the evidence for them, as a noun phrase.
  var description: String {
    switch self {
    case .cipher: "the cipher of its encrypted traffic (crypto_cipher)"
    case .encryption: "whether and how it encrypts (crypto_cipher and crypto_hash)"
    case .name(let id): "the name of the node with nodeid \(id)"
    case .transport: "transport (corosync uses udp or udpu)"
    case .linkMode: "link_mode (several links carry traffic at once)"
    case .device: "all settings of its quorum device (quorum.device)"
    case .tieBreakerNodes: "auto_tie_breaker_node (corosync uses a list of nodes)"
    case .votes(let expected):
      "the quorum_votes of an offline node, or expected_votes (corosync expects \(expected) votes)"
    case .offlineNode(let expected): "an offline node (corosync expects \(expected) votes)"
    case .other(let reason): "a key without which corosync can't start (\(reason))"
    }
  }

  /// False if a file of the user still says nothing about the setting.
  ///
  /// A file without encryption or without the node says something: that is a change with hazards.
  func isDecided(by file: Configuration) -> Bool {
    switch self {
    case .name(let id): file.node(id).map { $0.name != nil } ?? true
    case .device: file.quorum.netDevice.map { $0.net.host != nil } ?? true
    case .cipher, .encryption, .transport, .linkMode, .tieBreakerNodes, .votes, .offlineNode,
      .other:
      true
    }
  }

  /// True if a key belongs to the setting; `path` is like `nodelist.node[nodeid=2].name`.
  private func includes(_ path: String) -> Bool {
    switch self {
    case .cipher, .encryption: Configuration.encryptionKeys.contains(path)
    case .name(let id): path == "nodelist.node[nodeid=\(id)].name"
    case .transport: path == "totem.transport"
    case .linkMode: path == "totem.link_mode"
    case .device, .tieBreakerNodes: path.hasPrefix("quorum.")
    case .votes: path.hasPrefix("quorum.") || path.hasSuffix(".quorum_votes")
    case .offlineNode, .other: true
    }
  }

  /// Returns a rebuilt file with the setting as the user's file has it, and with nothing else of that.
  func supplied(to rebuilt: Configuration, by wanted: Configuration) throws -> Configuration {
    if wanted.changes(to: rebuilt).allSatisfy({ includes($0.name) }) { return wanted }
    var file = rebuilt
    var isTaken = includes
    if case .name(let id) = self, wanted.node(id) == nil {
      file = Configuration(try UnsetKey(ConfigurationPath(node: id)).apply(to: file.document))
      // Options such as `two_node` depend on the number of nodes.
      isTaken = { $0.hasPrefix("quorum.") }
    }
    let changes = wanted.changes(to: file).filter { isTaken($0.name) }
    return Configuration(try file.document.undoing(changes))
  }
}
