enum AddressFamiliesMixedRule: Rule {
  static let ids: [RuleID] = ["address-families-mixed"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "A link on which some nodes have an IPv4 address and others an IPv6 address.",
    why: "corosync refuses the file, at startup and on reload.",
    example: ExampleBuilder.with { $0.nodes[2][2] = "ring0_addr: fd00::3" },
    fix: "Use one address family per link. Different links may use different families.",
    source: "totemconfig.c totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    var findings: [Diagnostic] = []
    for link in links.configured {
      var first: (family: IPAddress.Family, range: Range<Int>)?
      for address in links.addresses(on: link) {
        let family = address.meaning.address(links.families, subject.options.resolver)?.family
        first = first ?? family.map { ($0, address.range) }
        guard let family, let first, family != first.family else { continue }
        findings.append(
          finding(
            at: address.range,
            "link \(link) has \(first.family.rawValue) addresses, but this one is "
              + family.rawValue,
            notes: [Diagnostic.Note(at: first.range, "the first address of the link")]))
      }
    }
    return findings
  }
}
