enum RetiredSectionRule: Rule {
  static let ids: [RuleID] = ["retired-section"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A section that only openais or corosync 1.x and 2.x read, such as service and aisexec.",
    why: "corosync stores its keys as strings and never reads them. corosync no longer starts "
      + "Pacemaker.",
    example: ExampleBuilder.tail("service {", "  name: pacemaker", "  ver: 1", "}"),
    fix: "Remove the section.",
    source: "corosync.conf(5) of 1.4")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    zip(subject.document.sections, subject.sections).dropFirst().compactMap { section, home in
      guard let known = home.known, known.isLegacy else { return nil }
      return finding(
        at: section.name, "section \"\(known.name)\" is obsolete; remove it",
        fixIts: subject.removingSection(section))
    }
  }
}
