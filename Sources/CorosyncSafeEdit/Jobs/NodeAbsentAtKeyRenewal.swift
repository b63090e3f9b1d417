import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// A node that is not a member while the key is renewed.
struct NodeAbsentAtKeyRenewal {
  let node: Node

  /// The reason why the node does not get the new key, as one clause; nil if it gets the key.
  let obstacle: String?

  /// The machine that was recognized as the node; nil if none was.
  private let machine: ReachedMachine?

  /// Connects to the nodes that are not members, and decides which of them get a new key.
  ///
  /// `keys` are the checksums of the cluster's key files; no other key is replaced.
  static func all(
    in live: Configuration, _ state: ClusterState, keys: Set<String>, _ context: JobContext
  ) -> [NodeAbsentAtKeyRenewal] {
    let nodes = live.nodes(awayFrom: state)
    guard !nodes.isEmpty, let editor = try? context.editor() else { return [] }
    let (machines, missing) = editor.machines(of: nodes, from: nil, by: context.runner.reach)
    return nodes.map { node in
      guard let machine = machines.first(where: { $0.label == node.label }) else {
        let reason = missing.first { $0.label == node.label }?.reasonOrSilence
        return NodeAbsentAtKeyRenewal(
          node: node, obstacle: reason ?? "it does not respond", machine: nil)
      }
      let report = machine.report
      let inFile = report.configuration?.totem.crypto.key?.value
      let hasOtherKeyFile = report.keyFile?.checksum.map { !keys.contains($0) } ?? false
      let hasOtherInlineKey = inFile != nil && inFile != live.totem.crypto.key?.value
      var obstacle: String?
      if report.isRunning {
        obstacle = "corosync is running there"
      } else if hasOtherKeyFile || hasOtherInlineKey {
        obstacle = "it has a different key"
      }
      return NodeAbsentAtKeyRenewal(node: node, obstacle: obstacle, machine: machine)
    }
  }

  /// The line that tells the user what the node gets.
  var note: String {
    let label = escaped(node.label)
    guard let obstacle else {
      return "\(label) is not a member, and will get the new key and the file for its next start"
    }
    return "\(label) won't get the key that it needs to rejoin: \(escaped(obstacle))"
  }

  /// Copies the key and the file to the node; throws the reason why it has not got them.
  func give(keyAt path: String, with live: Configuration, _ context: JobContext) throws {
    guard obstacle == nil, let machine else { throw Objection(message: escaped(obstacle ?? "")) }
    let runner = context.runner
    guard let key = try runner.state.fileSystem.contentIfPresent(of: FilePath(path)) else {
      throw Objection(message: "\(redacted(path)) is missing here")
    }
    try machine.ask(PutKey(key: Data(key), path: path))
    try machine.ask(PutFiles(live.document.bytes, by: runner.command))
  }
}

extension UnreachableNode {
  /// The reason, unless nothing has answered; ssh's last error may then be only about a host name.
  fileprivate var reasonOrSilence: String {
    tried.isEmpty || showsLife ? reason : "ssh gets no answer from it"
  }
}
