enum DeviceModelRule: Rule {
  static let ids: [RuleID] = ["device-model"]
  static let refusingIDs = ids
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A quorum.device section without a model, or with a model other than net.",
    why: "Without a model, the section is ignored and provides no votes. With any other model, "
      + "votequorum expects votes that are never cast, and corosync-qdevice does not start.",
    example: ExampleBuilder.with { $0.device = ["model: disk", "votes: 2"] },
    fix: "Set model: net, or remove the section.",
    source: "votequorum.c votequorum_qdevice_is_configured; corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    if let model = subject.quorum.device?.model {
      if model.value == "net" { return [] }
      return oneFinding(
        at: model.range, "unknown quorum device model \"\(redacted(model.value))\"; use \"net\"",
        fixIts: subject.replacing(model.range, with: "net"))
    }
    guard subject.hasSection("quorum.device") else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "quorum.device"),
      "without \"model\" the section is ignored; set \"model: net\"")
  }
}
