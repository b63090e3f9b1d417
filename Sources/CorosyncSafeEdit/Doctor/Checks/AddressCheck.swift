import CorosyncConf

/// The check of the node's addresses, and of the interfaces that have them.
enum AddressCheck: MachineCheck {
  static let subject = "addresses"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let node = machine.node else { return .skipped }
    // Only knet uses an address that is added later.
    let needsRestart = machine.configuration?.totem.transport != .knet
    let causes: [Cause] = node.addresses.compactMap { link, text in
      guard let address = machine.address(text.value), !address.isLoopback,
        var cause = fault(of: address, on: link, machine.state)
      else { return nil }
      if cause.kind == .addressMissing {
        // corosync has not loaded this file, so its addresses are no reason to change the machine.
        if machine.hasOtherVersion { return nil }
        if let other = machine.others.first(where: { $0.state.ipAddresses.contains(address) }) {
          return Cause(
            kind: .addressTaken,
            message: "the link \(link) address \(address) is in use on \(escaped(other.label))",
            advice: "give each node its own address, in corosync.conf and on its interface")
        }
        var advice = "assign the address to an interface in the network configuration"
        if machine.others.isEmpty {
          advice += "; if all nodes have moved: corosync-edit link move \(link) --network NETWORK"
        }
        cause.advice = advice
        cause.commands = addition(of: address, to: machine)
        cause.needsRestart = needsRestart
        return cause
      }
      guard let interface = machine.diagnostics?.interfaces.first(with: address) else {
        return cause
      }
      let name = "\(escaped(interface.name)) (\(address), link \(link))"
      if interface.isUp {
        return Cause(
          kind: .cableOut, message: "\(name) has no carrier",
          advice: "check the cable and the switch port")
      }
      return Cause(
        kind: .interfaceDown, message: "\(name) is down",
        commands: ["ip link set \(interface.name) up"], needsRestart: needsRestart)
    }
    return .found(causes)
  }

  /// Returns the cause, without a solution, if no working interface has the address of a link.
  static func fault(of address: IPAddress, on link: LinkNumber, _ machine: MachineState)
    -> Cause?
  {
    let name = "\(address), the address of link \(link)"
    guard machine.ipAddresses.contains(address) else {
      return Cause(kind: .addressMissing, message: "no interface has \(name)")
    }
    guard machine.unplugged.contains(where: { IPAddress($0) == address }) else { return nil }
    return Cause(
      kind: .interfaceDown, message: "the interface with \(name), is down or has no carrier")
  }

  /// Returns the command that gives an interface the address; empty if the interface is not clear.
  ///
  /// The prefix length and the interface name are taken from another machine in the same network,
  /// because nodes usually have the same interface names.
  private static func addition(of address: IPAddress, to machine: MachineCheckInput)
    -> [ShellCommand]
  {
    for other in machine.others.lazy.compactMap({ $0.diagnostics?.interfaces }).joined() {
      for own in other.addresses {
        guard own.address?.family == address.family, !other.isLoopback, let network = own.network,
          IPNetwork(containing: address, prefixLength: own.prefixLength) == network
        else { continue }
        let candidates = machine.diagnostics?.interfaces.filter { !$0.isLoopback } ?? []
        guard
          let interface = candidates.first(where: { $0.name == other.name })
            ?? (candidates.count == 1 ? candidates.first : nil)
        else { continue }
        let name = interface.name
        let addition: ShellCommand = "ip addr add \(address)/\(own.prefixLength) dev \(name)"
        return interface.isUp ? [addition] : [addition, "ip link set \(name) up"]
      }
    }
    return []
  }
}
