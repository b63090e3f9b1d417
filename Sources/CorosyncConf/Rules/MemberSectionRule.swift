enum MemberSectionRule: Rule {
  static let ids: [RuleID] = ["member-section"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A member section inside an interface section.",
    why: "These sections listed the nodes before nodelist existed. corosync ignores them if there "
      + "is a nodelist, with a warning at startup, and corosync 3 does not start without a "
      + "nodelist.",
    example: ExampleBuilder.with { $0.interfaces = [["member {", "  memberaddr: 10.0.0.1", "}"]] },
    fix: "Remove the section, and list the nodes in nodelist.",
    source: "totemconfig.c get_interface_params")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.hasSection("totem.interface.member") else { return [] }
    let sections = subject.index.sections("totem.interface.member")
    guard let section = sections.first.map({ subject.document.sections[$0] }) else { return [] }
    return oneFinding(
      at: section.name,
      "\"member\" sections (\(sections.count)) are deprecated: the nodelist has the addresses",
      fixIts: sections.count == 1 ? subject.removingSection(section) : [])
  }
}
