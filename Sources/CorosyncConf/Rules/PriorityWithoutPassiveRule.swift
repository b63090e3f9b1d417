enum PriorityWithoutPassiveRule: Rule {
  static let ids: [RuleID] = ["priority-without-passive"]
  static let explanation = RuleExplanation(
    finds: "A knet_link_priority with link_mode active or rr.",
    why: "Only passive mode selects a link by priority. The other modes use all links.",
    example: ExampleBuilder.with { file in
      file.totem.append("link_mode: active")
      file.interfaces = [["knet_link_priority: 5"]]
    },
    fix: "Remove the priorities, or use link_mode: passive.",
    source: "corosync.conf(5)")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.transport == .knet, let mode = subject.totem.linkMode,
      mode.value == "active" || mode.value == "rr"
    else { return [] }
    return subject.interfaces.values.compactMap(\.priority).filter { $0.value > 1 }.map {
      finding(
        at: $0.range, "a priority has no effect with link_mode \"\(redacted(mode.value))\"",
        notes: [Diagnostic.Note(at: mode.range, "the mode is set here")])
    }
  }
}
