enum KnetTransportUnknownRule: Rule {
  static let ids: [RuleID] = ["knet-transport-unknown"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A knet_transport other than udp and sctp.",
    why: "corosync does not start. A reload silently skips all link settings from that point on.",
    example: ExampleBuilder.with { $0.interfaces = [["knet_transport: tcp"]] },
    fix: "Use udp, or remove the key.",
    source: "totemconfig.c get_interface_params")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    guard links.hasTexts else { return [] }
    return links.described(subject).compactMap { link in
      let isRead = subject.transport == .udp ? links.readsUDP(link) : links.hasSettings(link)
      guard isRead, let transport = subject.text("totem.interface.\(link).knet_transport"),
        let values = subject.allowedValues(
          insteadOf: transport.value, of: "knet_transport", in: "totem.interface")
      else { return nil }
      return finding(
        at: transport.range,
        "knet_transport \"\(redacted(transport.value))\" is unknown; use one of "
          + quoted(values.words))
    }
  }
}
