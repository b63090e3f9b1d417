enum TransportDeprecatedRule: Rule {
  static let ids: [RuleID] = ["transport-deprecated"]
  static let explanation = RuleExplanation(
    finds: "The udp and udpu transports (since 3.1.9), and knet_transport sctp (since 3.1.10).",
    why: "They are documented as deprecated. The default build of 3.2.0 omits them, and libknet "
      + "2 has no SCTP support.",
    example: ExampleBuilder.udp("udpu") { _ in },
    fix: "Use transport knet, with knet_transport udp. For udp and udpu, run \"corosync-edit "
      + "convert --in-place --restart\", and then \"corosync-edit key renew\".",
    source: "corosync.conf(5) of 3.1.9; totemconfig.c get_interface_params")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    if let transport = subject.transport, transport != .knet {
      guard subject.release >= Release(3, 1, 9), let name = subject.totem.transportName else {
        return []
      }
      return oneFinding(
        at: name.range,
        "transport \"\(transport.rawValue)\" is deprecated; before corosync 3.2, "
          + UpgradeTask.convert(from: transport).instruction)
    }
    guard subject.release >= Release(3, 1, 10) else { return [] }
    return subject.interfaces.values.compactMap(\.transport).filter { $0.value == "sctp" }.map {
      finding(at: $0.range, "SCTP is deprecated; use \"udp\"")
    }
  }
}
