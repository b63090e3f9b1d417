enum NodeUnfindableRule: Rule {
  static let ids: [RuleID] = ["node-unfindable"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A node, other than the first, with neither a name nor an address for link 0.",
    why: "A daemon finds its own node by these two keys, so the daemon of this node does not "
      + "start; the others accept the file. corosync-qdevice leaves the node out of the list that "
      + "it sends.",
    example: ExampleBuilder.with { $0.nodes[2] = ["nodeid: 3"] },
    fix: "Write the machine's host name (uname -n) as the node's name.",
    source: "totemconfig.c find_local_node, totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let nodes = subject.nodes.filter { $0.isUnfindable && $0.position > 0 }
    guard !nodes.isEmpty, subject.options.localNode == nil,
      NodeListMissingRule.check(subject).isEmpty, NodeNameMissingRule.check(subject).isEmpty
    else { return [] }
    return nodes.map { node in
      finding(
        at: subject.place(of: node),
        "node '\(escaped(node.label))' has neither a name nor \"ring0_addr\", so its daemon does "
          + "not find itself; add its host name as \"name\"")
    }
  }
}
