enum TwoNodeWithTieBreakerRule: Rule {
  static let ids: [RuleID] = ["two-node-with-tie-breaker"]
  static let explanation = RuleExplanation(
    finds: "two_node together with auto_tie_breaker.",
    why: "corosync disables two_node, and logs a critical message. wait_for_all, which two_node "
      + "enabled, stays enabled.",
    example: ExampleBuilder.with { file in
      file.nodes.removeLast()
      file.quorum += ["two_node: 1", "auto_tie_breaker: 1"]
    },
    fix: "Keep one of the two.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    let isDisabled = quorum.twoNode && !quorum.isTwoNodeInEffect
    guard quorum.isVoting, isDisabled, let place = subject.quorum.twoNode else { return [] }
    // With a device, another rule reports the options as incompatible.
    if quorum.device != nil { return [] }
    return oneFinding(
      at: place.range, "two_node is disabled by auto_tie_breaker; keep one of the two")
  }
}
