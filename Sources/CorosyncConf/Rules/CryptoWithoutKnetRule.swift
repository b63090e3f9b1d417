enum CryptoWithoutKnetRule: Rule {
  static let ids: [RuleID] = ["crypto-without-knet"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "Encryption or authentication with udp or udpu.",
    why: "corosync does not start. Since corosync 3, only knet supports encryption and "
      + "authentication.",
    example: ExampleBuilder.with { $0.setTotem("transport", "udpu") },
    fix: "Use transport knet.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let totem = subject.totem
    guard let transport = subject.transport, transport != .knet, totem.crypto.isOn else {
      return []
    }
    let place = totem.crypto.cipher ?? totem.crypto.hash ?? totem.crypto.secauth
    return oneFinding(
      at: place?.range ?? 0..<0,
      "transport \"\(transport.rawValue)\" does not support encryption or authentication; use knet",
      notes: totem.transportName.map {
        [Diagnostic.Note(at: $0.range, "the transport is set here")]
      } ?? [])
  }
}
