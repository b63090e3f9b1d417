enum MemberSectionRule: Rule {
  static let ids: [RuleID] = ["member-section"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A section member in a section interface.",
    why: "Such sections listed the nodes before nodelist existed. The daemon ignores them if there "
      + "is a node list, with a warning at its start, and from corosync 3 on does not start "
      + "without a node list.",
    example: ExampleBuilder.with { $0.interfaces = [["member {", "  memberaddr: 10.0.0.1", "}"]] },
    fix: "Remove the section; write the nodes into nodelist.",
    source: "totemconfig.c get_interface_params")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.hasSection("totem.interface.member") else { return [] }
    let sections = subject.index.sections("totem.interface.member")
    guard let section = sections.first.map({ subject.document.sections[$0] }) else { return [] }
    return oneFinding(
      at: section.name,
      "sections \"member\" (\(sections.count)) are deprecated: the node list has the addresses",
      fixIts: sections.count == 1 ? subject.removingSection(section) : [])
  }
}
