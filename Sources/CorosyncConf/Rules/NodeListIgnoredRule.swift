enum NodeListIgnoredRule: Rule {
  static let ids: [RuleID] = ["node-list-ignored"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "A first node with neither a name nor an address for link 0.",
    why: "corosync uses these two keys to detect a nodelist, and without them continues without "
      + "node IDs. On the other nodes corosync -t passes, but corosync aborts at startup.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
      file.nodes[0].removeFirst()
    },
    fix: "Give every node a name.",
    source: "totemconfig.c totem_config_read")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let first = subject.nodes.first, !subject.usesNodeList else { return [] }
    return oneFinding(
      at: subject.place(of: first),
      "the first node has neither \"name\" nor \"ring0_addr\", so corosync ignores the whole "
        + "nodelist and aborts at startup; give every node a name")
  }
}
