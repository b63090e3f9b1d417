import CorosyncConf

/// The check of links between daemons that run but don't receive each other's packets.
enum LinkCheck: MachineCheck {
  static let subject = "links"

  static func causes(_ machine: MachineCheckInput) -> [Cause]? {
    guard let cluster = machine.report.cluster, let daemon = machine.state?.daemon,
      let file = machine.configuration
    else { return nil }
    let hasLinks = file.totem.transport == .knet
    let causes = machine.others.flatMap { other -> [Cause] in
      guard let id = other.report.cluster?.node, id != cluster.node,
        let node = file.nodes.first(where: { $0.id?.value.rawValue == id })
      else { return [] }
      let connected = Set(daemon.links.filter { $0.node == id && $0.isConnected }.map(\.number))
      return node.addresses.sorted { $0.key < $1.key }.compactMap { link, text in
        guard hasLinks ? !connected.contains(link.rawValue) : !cluster.members.contains(id),
          let address = machine.address(text.value), other.has(address)
        else { return nil }
        let label = escaped(other.label)
        if machine.state?.answering.contains(address.description) ?? false {
          return Cause(
            kind: .portFiltered,
            message:
              "UDP port \(file.port(of: link)) is blocked to or from \(label), \(address)",
            commands: machine.state?.firewall?.opening(file.port(of: link)) ?? [],
            advice: "open it in both firewalls; \"nft list ruleset\" shows their rules",
            peer: other.label)
        }
        return Cause(
          kind: .networkCut, message: "\(label) does not answer at \(address), on link \(link)",
          advice: "check the switch and the VLAN between the two: both machines work",
          peer: other.label)
      }
    }
    // A link can be down for a reason that another check reports.
    return causes.isEmpty && daemon.links.contains { !$0.isConnected } ? nil : causes
  }
}

extension MachineCheckInput.Other {
  /// True if a working interface has the address.
  fileprivate func has(_ address: IPAddress) -> Bool {
    report.addresses.contains(address.description)
      && !report.unplugged.contains(address.description)
  }
}
