enum MulticastAddressMissingRule: Rule {
  static let ids: [RuleID] = ["multicast-address-missing"]
  static let stage = RuleStage.test
  static let explanation = RuleExplanation(
    finds: "Transport udp without mcastaddr, cluster_name and broadcast.",
    why: "corosync derives the multicast address from the cluster's name, and does not start if it "
      + "has neither an address nor a name.",
    example: ExampleBuilder.udp("udp") { $0.setTotem("cluster_name", nil) },
    fix: "Set a cluster_name.",
    source: "totemconfig.c totem_config_validate, get_cluster_mcast_addr")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.totem.transport == .udp else { return [] }
    let links = subject.links
    let lacking = links.configured.filter { link in
      if link == 0, subject.usesBroadcast { return false }
      let interface = subject.interfaces[LinkNumber(rawValue: UInt8(link))]
      let hasAddress = interface?.multicastAddress != nil || subject.totem.clusterName != nil
      return !links.readsUDP(link) || !hasAddress
    }
    return lacking.prefix(1).map {
      finding(
        at: subject.place(ofSection: "totem"),
        "link \($0) has no multicast address; add \"cluster_name\", from which corosync derives "
          + "one")
    }
  }
}
