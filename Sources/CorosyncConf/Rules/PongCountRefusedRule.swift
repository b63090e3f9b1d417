enum PongCountRefusedRule: Rule {
  static let ids: [RuleID] = ["pong-count-refused"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "Since 3.1.8, a knet_pong_count that is a multiple of 256.",
    why: "libknet truncates the value to 8 bits and refuses 0. corosync -t passes, but corosync "
      + "exits right after startup. Before 3.1.8 the error is only logged.",
    example: ExampleBuilder.with { file in
      file.interfaces = [
        ["knet_pong_count: 256", "knet_ping_interval: 500", "knet_ping_timeout: 1500"]
      ]
    },
    fix: "Use a number from 1 to 255, or remove the key.",
    source: "totemknet.c totemknet_member_add")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.release >= Release(3, 1, 8), subject.transport == .knet else { return [] }
    return subject.interfaces.values.compactMap { interface in
      guard let count = interface.pongCount, count.value != 0, count.value % 256 == 0 else {
        return nil
      }
      return finding(
        at: count.range, "knet_pong_count \"\(count.value)\" is refused by libknet; use 1 to 255")
    }
  }
}
