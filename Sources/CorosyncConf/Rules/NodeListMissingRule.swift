enum NodeListMissingRule: Rule {
  static let ids: [RuleID] = ["node-list-missing"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A file whose nodelist has no node with a name or an address for link 0, or no address "
      + "at all.",
    why: "corosync 3 does not start unless it finds the local node in the nodelist, with any "
      + "transport.",
    example: ExampleBuilder.with { $0.nodes = [] },
    fix: "Add a nodelist section with a node section for every host.",
    source: "totemconfig.c totem_config_validate, find_local_node")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    problem(subject).map { oneFinding(at: subject.place(ofSection: "nodelist"), $0) } ?? []
  }

  private static func problem(_ subject: RuleSubject) -> String? {
    let links = subject.links
    if !subject.nodes.contains(where: { $0.name != nil || $0.addresses[.lowest] != nil }) {
      return "no node has a name or \"ring0_addr\", so corosync can't identify the local node; add "
        + "a \"nodelist\" section with a \"node\" section for every host"
    }
    if !subject.usesNodeList, !links.ignoresBindAddress {
      return "the first node has neither a name nor \"ring0_addr\", and \"bindnetaddr\" is set, so "
        + "corosync does not look for the local node in the nodelist; give every node a name"
    }
    if links.configured.isEmpty, links.local != nil || !links.nodes.contains(where: \.hasAddress) {
      return "there is no link; give every node a \"ring0_addr\""
    }
    return nil
  }
}
