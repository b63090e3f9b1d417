enum TransportUnknownRule: Rule {
  static let ids: [RuleID] = ["transport-unknown"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A transport that corosync does not know; for the next release, also udp and udpu.",
    why: "The daemon does not start. A running one ignores the change, so the fault shows at the "
      + "next restart. Before 3.1.0 an unknown value silently meant the default.",
    example: ExampleBuilder.with { $0.setTotem("transport", "knt") },
    fix: "Write knet, or leave the key out.",
    source: "totemconfig.c totem_config_read")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let name = subject.totem.transportName, subject.totem.transport == nil,
      subject.release >= Release(3, 1, 0)
    else { return [] }
    let known = Catalogue.key("transport", inSection: "totem")
    let words = known?.meantValues(in: subject.release).words ?? []
    let choices = words.count > 1 ? "one of \(quoted(words))" : quoted(words)
    return oneFinding(
      at: name.range,
      "transport \"\(redacted(name.value))\" is unknown to this release; write \(choices)",
      fixIts: Catalogue.nearest(to: name.value, in: words).prefix(1).flatMap {
        subject.replacing(name.range, with: $0)
      })
  }
}
