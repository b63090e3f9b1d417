enum RetiredSectionRule: Rule {
  static let ids: [RuleID] = ["retired-section"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A section that only openais or corosync 1.x and 2.x read, such as service and aisexec.",
    why: "The daemon stores its keys as text and never looks at them. Pacemaker is not started by "
      + "corosync any more.",
    example: ExampleBuilder.tail("service {", "  name: pacemaker", "  ver: 1", "}"),
    fix: "Remove the section.",
    source: "corosync.conf(5) of 1.4")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    zip(subject.document.sections, subject.sections).dropFirst().compactMap { section, home in
      guard let known = home.known, known.isLegacy else { return nil }
      return finding(
        at: section.name, "section \"\(known.name)\" is a leftover of an old release; remove it",
        fixIts: subject.removingSection(section))
    }
  }
}
