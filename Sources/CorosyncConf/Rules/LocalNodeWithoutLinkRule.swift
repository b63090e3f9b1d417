enum LocalNodeWithoutLinkRule: Rule {
  static let ids: [RuleID] = ["local-node-without-link"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "A link with an interface section on which other nodes have an address, but the local "
      + "node has none. Checked only if the local node is known.",
    why: "The section gives the link a port, so corosync -t passes. corosync then starts without a "
      + "source address, never forms a membership, and does not respond to clients.",
    example: ExampleBuilder.with { file in
      file.interfaces = [["linknumber: 0", "mcastport: 5405"]]
      file.nodes[0].removeLast()
    },
    fix: "Give every node an address for the same links.",
    source: "totemknet.c totemknet_member_add; totemsrp.c")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    guard subject.totem.transport == .knet, let node = links.local else { return [] }
    return links.configured.compactMap { link in
      guard links.hasSettings(link), node.address(on: link) == nil,
        let other = links.addresses(on: link).first
      else { return nil }
      return finding(
        at: subject.place(of: node),
        "\(node.quotedMention) has no address for link \(link) and never joins the others; "
          + "add \"ring\(link)_addr\"",
        notes: [Diagnostic.Note(at: other.range, "another node has one")])
    }
  }
}
