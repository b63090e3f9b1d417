enum QuorumProviderUnknownRule: Rule {
  static let ids: [RuleID] = ["quorum-provider-unknown"]
  static let stage = RuleStage.start
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "An unknown quorum.provider.",
    why: "corosync -t passes, but corosync exits at startup with status 20. A running daemon "
      + "ignores the change.",
    example: ExampleBuilder.with { $0.quorum = ["provider: votequorum"] },
    fix: "Use corosync_votequorum.",
    source: "vsf_quorum.c quorum_exec_init_fn")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let provider = subject.quorum.provider,
      subject.allowedValues(insteadOf: provider.value, of: "provider", in: "quorum") != nil
    else { return [] }
    let fixIts =
      provider.range.isEmpty ? [] : subject.replacing(provider.range, with: "corosync_votequorum")
    return oneFinding(
      at: provider.range,
      "quorum provider \"\(redacted(provider.value))\" is unknown; use \"corosync_votequorum\"",
      fixIts: fixIts)
  }
}
