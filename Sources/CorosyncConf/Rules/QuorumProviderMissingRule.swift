enum QuorumProviderMissingRule: Rule {
  static let ids: [RuleID] = ["quorum-provider-missing"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A cluster of several nodes without quorum.provider.",
    why: "Every partition then counts as quorate, so both halves of a divided cluster go on. The "
      + "other keys of section quorum have no effect.",
    example: ExampleBuilder.with { $0.quorum = [] },
    fix: "Write \"provider: corosync_votequorum\" in section quorum.",
    source: "vsf_quorum.c quorum_exec_init_fn")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.quorum.provider == nil, subject.nodes.count > 1 else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "quorum"),
      "without \"provider\" in section \"quorum\" every partition counts as quorate; write "
        + "\"provider: corosync_votequorum\"",
      fixIts: subject.setting("quorum.provider", to: "corosync_votequorum", "use votequorum"))
  }
}
