enum InterfaceAddressInvalidRule: Rule {
  static let ids: [RuleID] = ["interface-address-invalid"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "A bindnetaddr, mcastaddr or memberaddr that is neither an address of the required "
      + "family nor a valid host name.",
    why: "corosync does not start, with any transport. A running daemon does not check these keys.",
    example: ExampleBuilder.udp("udp") { $0.interfaces = [["mcastaddr: 239.255.1.300"]] },
    fix: "Use a valid address, or remove the key, since the nodelist has the addresses.",
    source: "totemconfig.c get_interface_params")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    let links = subject.links
    guard links.hasTexts else { return [] }
    let isRead = { subject.transport != .udp || links.readsUDP($0) }
    return links.described(subject).filter(isRead).flatMap { link -> [CmapKey?] in
      let prefix = "totem.interface.\(link)"
      // A daemon may bind to `bindnetaddr` instead of its node's address.
      let isBound =
        !links.ignoresBindAddress || links.readers.contains { $0.address(on: link) == nil }
      var keys: [CmapKey?] = [CmapKey("\(prefix).mcastaddr")]
      if isBound { keys.append(CmapKey("\(prefix).bindnetaddr")) }
      if subject.projection["nodelist.node.0.ring0_addr"] == nil {
        keys += subject.projection.entries(prefix: "\(prefix).member.").map { $0.key }
      }
      return keys
    }.compactMap { key in
      guard let written = key.flatMap({ subject.text($0) }) else { return nil }
      let address = IPOrHostName(written.value)
      guard address.isUsable(links.families, subject.options.resolver) == false else { return nil }
      return finding(
        at: written.range, AddressInvalidRule.message(written.value, address, subject))
    }
  }
}
