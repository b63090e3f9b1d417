enum InterfaceNumberTooHighRule: Rule {
  static let ids: [RuleID] = ["interface-number-too-high"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "An interface section with a linknumber above 7.",
    why: "corosync does not start. A reload silently skips all link settings from that point on.",
    example: ExampleBuilder.with { $0.interfaces = [["linknumber: 8", "mcastport: 5409"]] },
    fix: "Number the links from 0 to 7.",
    source: "totemconfig.c get_interface_params")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    return links.settings.filter { $0.key > 7 }.map { link, range in
      finding(at: range, "link number \(Int32(truncatingIfNeeded: link)) is out of range (0 to 7)")
    }
  }
}
