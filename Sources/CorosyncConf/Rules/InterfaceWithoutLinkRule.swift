enum InterfaceWithoutLinkRule: Rule {
  static let ids: [RuleID] = ["interface-without-link"]
  static let explanation = RuleExplanation(
    finds: "With --for proxmox, an interface section without settings, for a link that no node "
      + "has an address for.",
    why: "The link was only half added or half removed. corosync ignores the section, but Proxmox "
      + "VE validates the file before a node joins and refuses every join.",
    example: ExampleBuilder.with { $0.interfaces = [["linknumber: 0"], ["linknumber: 1"]] },
    fix: "Give every node an address for the link, or remove the section.",
    source: "PVE::Corosync verify_conf")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    guard subject.options.profile == .proxmox, links.hasAddresses else { return [] }
    return subject.index.sections("totem.interface").compactMap { section in
      let number = subject.index.proxmoxLinkNumber(ofInterface: section)
      guard let link = number.flatMap({ UInt32($0) }), ConfiguredLinks.numbers.contains(link)
      else { return nil }
      // A section with settings is an error of corosync's own, which another rule reports.
      guard links.addressCount(on: link) == 0, !links.hasSettings(link) else { return nil }
      return finding(
        at: subject.document.sections[section].name,
        "Proxmox VE lets no new node join: link \(link) has an \"interface\" section, but no "
          + "addresses; add \"ring\(link)_addr\" to every node, or remove the section")
    }
  }
}
