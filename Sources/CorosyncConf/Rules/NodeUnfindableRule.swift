enum NodeUnfindableRule: Rule {
  static let ids: [RuleID] = ["node-unfindable"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A node, other than the first, with neither a name nor an address for link 0.",
    why: "corosync identifies the local node by these two keys, so it does not start on this node, "
      + "although the other nodes accept the file. corosync-qdevice omits the node from the list "
      + "that it sends.",
    example: ExampleBuilder.with { $0.nodes[2] = ["nodeid: 3"] },
    fix: "Set the node's name to its host name (uname -n).",
    source: "totemconfig.c find_local_node, totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let nodes = subject.nodes.filter { $0.isUnfindable && $0.position > 0 }
    guard !nodes.isEmpty, subject.options.localNode == nil,
      NodeListMissingRule.check(subject).isEmpty, NodeNameMissingRule.check(subject).isEmpty
    else { return [] }
    return nodes.map { node in
      finding(
        at: subject.place(of: node),
        "\(node.quotedMention) has neither a name nor \"ring0_addr\", so its corosync "
          + "can't identify the local node; set \"name\" to its host name")
    }
  }
}
