enum NodeListMissingRule: Rule {
  static let ids: [RuleID] = ["node-list-missing"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A file whose node list has no node with a name or an address for link 0, or no address "
      + "at all.",
    why: "From corosync 3 on the daemon does not start unless it finds its own node in the list, "
      + "with every transport.",
    example: ExampleBuilder.with { $0.nodes = [] },
    fix: "Write a section nodelist with a section node for every machine.",
    source: "totemconfig.c totem_config_validate, find_local_node")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    problem(subject).map { oneFinding(at: subject.place(ofSection: "nodelist"), $0) } ?? []
  }

  private static func problem(_ subject: RuleSubject) -> String? {
    let links = subject.links
    if !subject.nodes.contains(where: { $0.name != nil || $0.addresses[.lowest] != nil }) {
      return "no node has a name or \"ring0_addr\", so no daemon finds itself; write a section "
        + "\"nodelist\" with a section \"node\" for every machine"
    }
    if !subject.usesNodeList, !links.ignoresBindAddress {
      return "the first node has neither a name nor \"ring0_addr\", and \"bindnetaddr\" is set, so "
        + "no daemon looks for itself in the list; give every node its name"
    }
    if links.configured.isEmpty, links.local != nil || !links.nodes.contains(where: \.hasAddress) {
      return "there is no link; give every node a \"ring0_addr\""
    }
    return nil
  }
}
