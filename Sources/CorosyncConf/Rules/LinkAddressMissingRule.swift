enum LinkAddressMissingRule: Rule {
  static let ids: [RuleID] = ["link-address-missing"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A link on which fewer nodes have an address than on another link.",
    why: "corosync refuses the file, at startup and on reload: every node needs an address for "
      + "every link.",
    example: ExampleBuilder.with { file in
      file.nodes = [
        ExampleBuilder.node(1, links: 0...1), ExampleBuilder.node(2),
        ExampleBuilder.node(3, links: 0...1),
      ]
    },
    fix: "Add the address, or remove the link from all nodes.",
    source: "corosync.conf(5); totemconfig.c totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    if links.haveEqualCounts { return [] }
    let gaps = links.configured.flatMap { link in
      subject.nodes.filter { $0.address(on: link) == nil }.map { node in
        (link: link, node: node, missing: MissingAddress(of: node, on: link, subject))
      }
    }
    let mistakenLinks = Set(gaps.compactMap(\.missing.mistakenLink))
    return gaps.compactMap { link, node, missing in
      guard !mistakenLinks.contains(link), let present = links.addresses(on: link).first else {
        return nil
      }
      return finding(
        at: missing.place,
        "\(node.quotedMention) has no address for link \(link); "
          + "\(missing.advice), or remove the link from all nodes",
        notes: [Diagnostic.Note(at: present.range, "another node has one for link \(link)")])
    }
  }
}
