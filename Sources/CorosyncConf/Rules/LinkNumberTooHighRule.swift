enum LinkNumberTooHighRule: Rule {
  static let ids: [RuleID] = ["link-number-too-high"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A ringX_addr with a number above 7.",
    why: "corosync refuses the file, at startup and on reload.",
    example: ExampleBuilder.with {
      for i in 0..<3 { $0.nodes[i].append("ring8_addr: 10.8.0.\(i + 1)") }
    },
    fix: "Number the links from 0 to 7.",
    source: "totemconfig.c put_nodelist_members_to_config")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.links.strays.map {
      finding(at: $0.range, "link number \($0.link) is out of range (0 to 7)")
    }
  }
}
