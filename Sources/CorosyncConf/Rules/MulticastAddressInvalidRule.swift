enum MulticastAddressInvalidRule: Rule {
  static let ids: [RuleID] = ["multicast-address-invalid"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "With the udp transport, a mcastaddr outside 224.0.0.0/4, or in a different address "
      + "family from the nodes.",
    why: "corosync does not start.",
    example: ExampleBuilder.udp("udp") { $0.interfaces = [["mcastaddr: 192.168.1.1"]] },
    fix: "Use an address such as 239.255.1.1, or remove the key to have corosync derive one from "
      + "cluster_name.",
    source: "totemconfig.c totem_config_validate; totemip.c totemip_is_mcast")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.totem.transport == .udp, !subject.usesBroadcast else { return [] }
    let links = subject.links
    return subject.interfaces.values.compactMap { interface in
      let link = UInt32(interface.link.rawValue)
      guard links.readsUDP(link), let written = interface.multicastAddress,
        let address = IPOrHostName(written.value).address(links.families, subject.options.resolver)
      else { return nil }
      if case .v4(let number) = address, number >> 28 != 0xE {
        return finding(
          at: written.range,
          "\"\(redacted(written.value))\" is not a multicast address")
      }
      guard let other = bound(link, subject), other.family != address.family else { return nil }
      return finding(
        at: written.range,
        "the multicast address is \(address.family.rawValue), but the nodes' addresses are "
          + other.family.rawValue)
    }
  }

  /// Returns the address that a daemon binds to on a link.
  private static func bound(_ link: UInt32, _ subject: RuleSubject) -> IPAddress? {
    let links = subject.links
    var text = subject.interfaces[LinkNumber(rawValue: UInt8(link))]?.bindAddress
    if links.ignoresBindAddress {
      let nodeAddress = links.readers.lazy.compactMap { $0.address(on: link)?.text }.first
      text = nodeAddress ?? text
    }
    return text.flatMap {
      IPOrHostName($0.value).address(links.families, subject.options.resolver)
    }
  }
}
