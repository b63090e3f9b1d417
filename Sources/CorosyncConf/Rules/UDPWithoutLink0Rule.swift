enum UDPWithoutLink0Rule: Rule {
  static let ids: [RuleID] = ["udp-without-link-0"]
  static let stage = RuleStage.start
  static let explanation = RuleExplanation(
    finds: "With udp or udpu, a nodelist with a link other than 0.",
    why: "Both transports use only the addresses of link 0. corosync -t passes, but corosync exits "
      + "at startup.",
    example: ExampleBuilder.udp("udpu") {
      $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 1...1) }
    },
    fix: "Use ring0_addr.",
    source: "totemudp.c, totemudpu.c")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let transport = subject.transport, transport != .knet,
      subject.links.configured.count == 1, let first = Link0MissingRule.firstAddress(subject)
    else { return [] }
    return oneFinding(
      at: first.range,
      "transport \"\(transport.rawValue)\" uses \"ring0_addr\" only, which no node has; rename the "
        + "address keys")
  }
}
