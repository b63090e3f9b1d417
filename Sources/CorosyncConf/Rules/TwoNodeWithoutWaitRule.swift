enum TwoNodeWithoutWaitRule: Rule {
  static let ids: [RuleID] = ["two-node-without-wait"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "two_node together with wait_for_all: 0.",
    why: "If the nodes boot without a connection, for example after a power failure, both become "
      + "quorate (split brain).",
    example: ExampleBuilder.with { file in
      file.nodes.removeLast()
      file.quorum += ["two_node: 1", "wait_for_all: 0"]
    },
    fix: "Remove wait_for_all. two_node enables it.",
    source: "votequorum(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let quorum = subject.votequorum
    guard quorum.isVoting, quorum.isTwoNodeInEffect, let wait = subject.quorum.waitForAll,
      !wait.value
    else { return [] }
    return oneFinding(
      at: wait.range,
      "with two_node both nodes can become quorate on their own at startup; remove "
        + "\"wait_for_all: 0\"",
      fixIts: subject.unsetting("quorum.wait_for_all"))
  }
}
