enum DeviceModelRule: Rule {
  static let ids: [RuleID] = ["device-model"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "A section quorum.device without model, or with a model other than net.",
    why: "Without a model the section is ignored and its votes are missing. With another model "
      + "votequorum counts votes that nobody casts, and corosync-qdevice does not start.",
    example: ExampleBuilder.with { $0.device = ["model: disk", "votes: 2"] },
    fix: "Write model: net, or remove the section.",
    source: "votequorum.c votequorum_qdevice_is_configured; corosync-qdevice(8)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    if let model = subject.quorum.device?.model {
      if model.value == "net" { return [] }
      return oneFinding(
        at: model.range, "there is no device model \"\(redacted(model.value))\"; write \"net\"",
        fixIts: subject.replacing(model.range, with: "net"))
    }
    guard subject.hasSection("quorum.device") else { return [] }
    return oneFinding(
      at: subject.place(ofSection: "quorum.device"),
      "without \"model\" the section is ignored; write \"model: net\"")
  }
}
