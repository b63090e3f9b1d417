package import CorosyncConf
import CorosyncStore

/// A node that is not a member while the key is renewed.
package struct AbsentNode {
  package let node: Node

  /// The reason why the node does not get the new key, as one clause; nil if it gets the key.
  package let obstacle: String?

  /// The machine that was recognized as the node; nil if none was.
  fileprivate let machine: ReachedMachine?

  /// The machine that gets the new key and the file; nil if none does.
  var recipient: ReachedMachine? { obstacle == nil ? machine : nil }
}

extension SafeEditor {
  /// Connects to nodes that are not members, and decides which of them get a new key.
  ///
  /// `keys` are the checksums of the cluster's key files; no other key is replaced.
  func absentNodes(_ nodes: [Node], from live: Configuration, keys: Set<String>) -> [AbsentNode] {
    guard let reach = options.reach else {
      return nodes.map { AbsentNode(node: $0, obstacle: "it was not asked", machine: nil) }
    }
    let (machines, missing) = machines(of: nodes, from: nil, by: reach)
    return nodes.map { node in
      guard let machine = machines.first(where: { $0.label == node.label }) else {
        let reason = missing.first { $0.label == node.label }?.reason
        return AbsentNode(node: node, obstacle: reason ?? NodeAnswer.makesNoSense, machine: nil)
      }
      let report = machine.report
      let inFile = report.configuration?.totem.crypto.key?.value
      let hasOtherKey =
        report.keyFile?.checksum.map { !keys.contains($0) } ?? false
        || inFile != nil && inFile != live.totem.crypto.key?.value
      let obstacle =
        report.isRunning ? "corosync runs there" : hasOtherKey ? "it has another key" : nil
      return AbsentNode(node: node, obstacle: obstacle, machine: machine)
    }
  }

  /// Returns the reasons why a node can't join now; nil if its machine was not recognized, or does
  /// not answer any more.
  ///
  /// `member` is the name of this node.
  package func joinCheck(of absent: AbsentNode, besides member: String) -> JoinCheck? {
    guard var reach = options.reach, let target = absent.machine?.target else { return nil }
    // Its other addresses may lead to other machines.
    reach.targets = [absent.node.label: target]
    let report = try? reach.reports(of: [reach.destination(of: absent.node)]).first?.get()
    return report.map { JoinCheck($0, others: [(member, .here())], isHere: false) }
  }
}
