enum TooManyLinksRule: Rule {
  static let ids: [RuleID] = ["too-many-links"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "More than one link with udp or udpu.",
    why: "corosync does not start. Since corosync 3, only knet supports multiple links.",
    example: ExampleBuilder.udp("udpu") {
      $0.nodes = (1...3).map { ExampleBuilder.node($0, links: 0...1) }
    },
    fix: "Use transport knet, or remove all links but 0.",
    source: "totemconfig.c totem_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let transport = subject.transport, transport != .knet else { return [] }
    let links = subject.links
    let extra = links.configured.dropFirst()
    guard let second = extra.first else { return [] }
    let place = links.addresses(on: second).first?.range ?? links.settings[Int(second)]
    return oneFinding(
      at: place ?? 0..<0,
      "transport \"\(transport.rawValue)\" supports one link, not \(extra.count + 1); use knet")
  }
}
