enum NodeListRepeatedRule: Rule {
  static let ids: [RuleID] = ["node-list-repeated"]
  static let refusingIDs = ids
  static let explanation = RuleExplanation(
    finds: "A second nodelist section with nodes.",
    why: "corosync restarts its node count, so the first node of the second list is merged into "
      + "the first node of the first list, and so on.",
    example: ExampleBuilder.tail("nodelist {", "  node {", "    site: north", "  }", "}"),
    fix: "Put all nodes into one section.",
    source: "coroparse.c main_config_parser_cb")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.sections.count(where: { $0.path == "nodelist" }) > 1 else { return [] }
    let index = subject.index
    let document = subject.document
    let lists = index.sections("nodelist").filter { !index.children[$0].isEmpty }
    guard let first = lists.first else { return [] }
    return lists.dropFirst().map { list in
      finding(
        at: document.sections[list].name,
        "the nodes of a second nodelist are merged into those of the first; put all nodes in one "
          + "section",
        notes: [Diagnostic.Note(at: document.sections[first].name, "the first list")])
    }
  }
}
