enum NodeIDNeedsIPv4Rule: Rule {
  static let ids: [RuleID] = ["node-id-needs-ipv4"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "Nodes without nodeid and without an IPv4 address, with udp or udpu.",
    why: "Without a nodeid, corosync derives one from the IPv4 address. If there is no such "
      + "address, it refuses the file, at startup and on reload.",
    example: ExampleBuilder.udp("udpu") { file in
      file.nodes = (1...3).map { ExampleBuilder.node($0).dropLast() + ["ring0_addr: fd00::\($0)"] }
      file.nodes[2].remove(at: 1)
    },
    fix: "Give every node a nodeid.",
    source: "totemconfig.c generate_nodeid")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let transport = subject.transport, transport != .knet,
      subject.usesNodeList
    else { return [] }
    return subject.nodes.compactMap { node in
      guard node.id == nil, isWithoutNumber(node, subject) else { return nil }
      return finding(
        at: node.addresses[.lowest]?.range ?? subject.place(of: node),
        "\(node.quotedMention) has no nodeid, and no IPv4 address to derive one from; add "
          + "one")
    }
  }

  private static func isWithoutNumber(_ node: Node, _ subject: RuleSubject) -> Bool {
    guard let address = node.linkAddresses.first, address.link == 0 else {
      // The node's own daemon goes on and uses freed memory; the other daemons use the id 0.
      return subject.links.local === node
    }
    let text = address.meaning
    let resolver = subject.options.resolver
    if text.isUsable([.v4], resolver) == false { return true }
    return text.address([.v4], resolver) == .v4(.max)
  }
}
