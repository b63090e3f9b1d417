enum TransportUnknownRule: Rule {
  static let ids: [RuleID] = ["transport-unknown"]
  static let stage = RuleStage.test
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds:
      "A transport that corosync does not know; since 3.2.0 also udp and udpu, unless corosync "
      + "was built with --enable-udpu.",
    why: "corosync does not start. A running daemon ignores the change, so the error appears only "
      + "at the next restart. Before 3.1.0 an unknown value silently selected the default.",
    example: ExampleBuilder.with { $0.setTotem("transport", "knt") },
    fix: "Use knet, or remove the key.",
    source: "totemconfig.c totem_config_read")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let name = subject.totem.transportName, subject.totem.transport == nil,
      subject.release >= Release(3, 1, 0)
    else { return [] }
    if let transport = Transport(rawValue: name.value) {
      return oneFinding(
        at: name.range,
        "this build has no transport \"\(transport.rawValue)\"; before upgrading, "
          + UpgradeTask.convert(from: transport).instruction)
    }
    let known = Catalogue.key("transport", inSection: "totem")
    let words = known?.meantValues(in: subject.release).words ?? []
    let choices = words.count > 1 ? "one of \(quoted(words))" : quoted(words)
    return oneFinding(
      at: name.range,
      "transport \"\(redacted(name.value))\" is not supported by this version; use \(choices)",
      fixIts: Catalogue.nearest(to: name.value, in: words).prefix(1).flatMap {
        subject.replacing(name.range, with: $0)
      })
  }
}
