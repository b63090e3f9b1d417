enum NodeListIgnoredRule: Rule {
  static let ids: [RuleID] = ["node-list-ignored"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "A first node with neither a name nor an address for link 0.",
    why: "The daemon looks for these two keys to tell whether there is a node list, and without "
      + "them goes on without node ids. corosync -t passes on the other nodes, and their daemons "
      + "abort at the start.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
      file.nodes[0].removeFirst()
    },
    fix: "Give every node its name.",
    source: "totemconfig.c totem_config_read")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let first = subject.nodes.first, !subject.usesNodeList else { return [] }
    return oneFinding(
      at: subject.place(of: first),
      "the first node has neither \"name\" nor \"ring0_addr\", so corosync ignores the whole "
        + "node list and aborts when it starts; give every node its name")
  }
}
