package import CorosyncConf

/// The way to take a node out of a Proxmox VE cluster before its machine joins again, as one clause.
///
/// `pvecm delnode` checks nothing, so it is named only for a change that `node remove` would accept.
package struct ProxmoxRemovalAdvice: CustomStringConvertible {
  package let description: String

  /// `state` is nil if the cluster can't be asked, and `member` if no node with quorum is known.
  package init(
    for node: Node, in file: Configuration?, seen state: ClusterState?, on member: CommandPlace?
  ) {
    guard let member, state?.quorum?.isQuorate != false else {
      description = "remove \(escaped(node.label)) on a node with quorum, as doctor there advises"
      return
    }
    let usual = "run on \(escaped(member.name)): \(PvecmCommand.delnode(node.label))"
    guard let file, let state, state.quorum != nil else {
      description = usual
      return
    }
    guard let removal = LostNodeRemoval(ofOfflineNodesIn: state, and: node, from: file) else {
      description = "first make sure that the other nodes stay quorate without it, and remove it"
      return
    }
    if removal.suitsPvecm {
      description = usual
      return
    }
    let others = removal.nodes.filter { $0.id?.value != node.id?.value }.map { escaped($0.label) }
    let absent = others.isEmpty ? "the quorum device" : list(others)
    description =
      "bring \(absent) back and repeat this command, or if that is impossible, "
      + member.advice(toRun: removal.command)
  }
}
