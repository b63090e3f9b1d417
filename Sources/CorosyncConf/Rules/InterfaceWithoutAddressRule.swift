enum InterfaceWithoutAddressRule: Rule {
  static let ids: [RuleID] = ["interface-without-address"]
  static let stage = RuleStage.reload
  static let explanation = RuleExplanation(
    finds: "An interface section for a link that no node has an address for, while other links "
      + "have addresses.",
    why: "corosync treats the section as a link with no members, and refuses the file because the "
      + "links don't all have the same number of members.",
    example: ExampleBuilder.with { $0.interfaces = [["linknumber: 1", "mcastport: 5410"]] },
    fix: "Remove the section, or give every node an address for the link.",
    source: "totemconfig.c get_interface_params, totem_volatile_config_validate")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    let configured = links.configured
    guard configured.count > 1, configured.contains(where: { links.addressCount(on: $0) > 0 })
    else { return [] }
    return configured.filter { links.addressCount(on: $0) == 0 }.compactMap { link in
      links.settings[Int(link)].map {
        finding(
          at: $0,
          "link \(link) has settings, but no node has \"ring\(link)_addr\"; remove the section")
      }
    }
  }
}
