enum IncompatibleWithDeviceRule: Rule {
  static let ids: [RuleID] = ["incompatible-with-device"]
  static let stage = RuleStage.start
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "two_node, last_man_standing, auto_tie_breaker or allow_downscale together with a "
      + "quorum device.",
    why: "corosync -t passes, but corosync exits at startup with status 20. A running daemon "
      + "continues without the quorum device or without the option.",
    example: ExampleBuilder.with { file in
      file.nodes.removeLast()
      file.quorum.append("two_node: 1")
      file.addDevice("ffsplit", "votes: 1")
    },
    fix: "Remove the option: the device serves the same purpose.",
    source: "votequorum.c votequorum_readconfig")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    subject.votequorum.startFaults.compactMap { fault in
      guard case .optionWithDevice(let name) = fault, let option = subject.number("quorum.\(name)")
      else { return nil }
      return finding(
        at: option.range, "\(name) is incompatible with a quorum device; remove \(name)",
        notes: (subject.quorum.device?.model.range).map {
          [Diagnostic.Note(at: $0, "the device")]
        } ?? [],
        fixIts: subject.unsetting("quorum.\(name)", "remove \(name)"))
    }
  }
}
