enum NodeNameMissingRule: Rule {
  static let ids: [RuleID] = ["node-name-missing"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "Nodes without a name in a cluster with more than one link, and gaps in the numbers of "
      + "nodes, which count as nodes without a name.",
    why: "corosync refuses such a file, at startup and on reload. It checks only the first n "
      + "nodes, where n is the number of addresses on the lowest link.",
    example: ExampleBuilder.with { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
      file.nodes[2].removeFirst()
    },
    fix: "Set name to the node's host name, and remove empty node sections.",
    source: "totemconfig.c totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    let configured = links.configured
    guard configured.count > 1, let lowest = configured.first else { return [] }
    var nodes = subject.nodes[...]
    return (0..<links.addressCount(on: lowest)).compactMap { position in
      guard nodes.first?.position == position, let node = nodes.popFirst() else {
        return finding(
          at: subject.place(ofNode: position) ?? subject.place(ofSection: "nodelist"),
          "this section is empty, but counts as a node without a name; remove it")
      }
      guard node.name == nil else { return nil }
      return finding(
        at: subject.place(of: node),
        "\(node.quotedMention) has no name, which is required with multiple links; set "
          + "\"name\" to its host name"
      )
    }
  }
}
