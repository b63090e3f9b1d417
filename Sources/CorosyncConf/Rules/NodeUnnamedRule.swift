enum NodeUnnamedRule: Rule {
  static let ids: [RuleID] = ["node-unnamed"]
  static let explanation = RuleExplanation(
    finds: "A node with no name or an empty name, while other nodes have names. For Proxmox VE and "
      + "pcs it is reported even if no node has a name.",
    why: "Tools then use the address as the name, or skip the node. A second link can't be added "
      + "until all nodes have names.",
    example: ExampleBuilder.with { $0.nodes[2].removeFirst() },
    fix: "Set name to the node's host name.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let nodes = subject.nodes
    let unnamed = nodes.filter { $0.name?.value.isEmpty ?? true }
    let profile = subject.options.profile
    guard !unnamed.isEmpty, unnamed.count < nodes.count || profile == .proxmox || profile == .pcs,
      NodeNameMissingRule.check(subject).isEmpty
    else { return [] }
    return unnamed.filter { !$0.isUnfindable }.map { node in
      finding(
        at: node.name?.range ?? subject.place(of: node),
        "\(node.quotedMention) has no name; set \"name\" to its host name")
    }
  }
}
