enum QuorumProviderMissingRule: Rule {
  static let ids: [RuleID] = ["quorum-provider-missing"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A cluster of several nodes without quorum.provider.",
    why: "Every partition is then considered quorate, so a network split causes split brain. The "
      + "other keys in the quorum section have no effect.",
    example: ExampleBuilder.with { $0.quorum = [] },
    fix: "Set \"provider: corosync_votequorum\" in the quorum section.",
    source: "vsf_quorum.c quorum_exec_init_fn")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.quorum.provider == nil, subject.nodes.count > 1 else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "quorum"),
      "without \"provider\" in section \"quorum\" every partition is considered quorate; set "
        + "\"provider: corosync_votequorum\"",
      fixIts: subject.setting("quorum.provider", to: "corosync_votequorum", "use votequorum"))
  }
}
