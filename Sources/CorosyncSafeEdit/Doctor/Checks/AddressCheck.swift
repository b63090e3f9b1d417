import CorosyncConf

/// The check of the node's addresses, and of the interfaces that have them.
enum AddressCheck: MachineCheck {
  static let subject = "addresses"

  static func check(_ machine: MachineCheckInput) -> CausesOrSkipped {
    guard let node = machine.node else { return .skipped }
    let causes: [Cause] = node.addresses.compactMap { link, text in
      guard let address = machine.address(text.value), !address.isLoopback,
        let fault = fault(of: address, on: link, machine.state)
      else { return nil }
      var cause: Cause? =
        if fault.kind == .addressMissing {
          explaining(fault, withoutAddress: address, on: link, machine)
        } else {
          faultOfInterface(with: address, on: link, machine) ?? fault
        }
      cause?.link = link
      return cause
    }
    // An address can be missing without a cause, as when the file may be wrong. That is no
    // all-clear.
    if causes.isEmpty, !hasAllAddresses(machine) { return .skipped }
    return .found(causes)
  }

  /// Returns the fault with its solutions; nil if the file may be what is wrong.
  private static func explaining(
    _ fault: Cause, withoutAddress address: IPAddress, on link: LinkNumber,
    _ machine: MachineCheckInput
  ) -> Cause? {
    let isNoFileChosen = machine.target == nil
    let mayBeWrongFile = isNoFileChosen && machine.hasOtherVersion
    if machine.isChoiceOpen || mayBeWrongFile { return nil }
    if let other = machine.others.first(where: { $0.state.ipAddresses.contains(address) }) {
      return Cause(
        kind: .addressTaken,
        message: "the link \(link) address \(address) is in use on \(escaped(other.label))",
        advice: "give each node its own address, in corosync.conf and on its interface")
    }
    if machine.others.contains(where: { $0.getsAnswer(from: address) }) {
      return Cause(
        kind: .addressTaken,
        message: "the link \(link) address \(address) is in use on another machine",
        advice: "assign a different address to that machine, then restore it here")
    }
    var cause = fault
    cause.commands = addition(of: address, to: machine)
    let hasInterfaceForAddress = !cause.commands.isEmpty
    if hasInterfaceForAddress {
      cause.details = [
        "make the address permanent in the network configuration too, or a reboot removes it"
      ]
    }
    let down = (machine.diagnostics?.interfaces ?? []).filter { !$0.isUp }.map { escaped($0.name) }
    cause.advice =
      (down.isEmpty ? "" : "bring \(list(down, "or")) up, or ")
      + "assign the address to an interface in the network configuration"
    // Without an interface that waits for the address, the node may have moved to another network.
    if !hasInterfaceForAddress, let name = machine.node?.nameOrID {
      let mayAllHaveMoved = machine.others.isEmpty || machine.target?.working == nil
      cause.cure = .byHandOr(
        .moveToUnknownAddress(node: name, link: link, mayAllHaveMoved: mayAllHaveMoved))
    }
    return explainingBoot(cause, withoutAddress: address, machine)
  }

  /// Returns the cause if an interface with the address is down or has no carrier; otherwise nil.
  static func faultOfInterface(
    with address: IPAddress, on link: LinkNumber, _ machine: MachineCheckInput
  ) -> Cause? {
    // In a full mesh, each NIC has the same address and leads to another node.
    let interfaces = (machine.diagnostics?.interfaces ?? []).filter { $0.has(address) }
    guard let interface = interfaces.first(where: { !$0.hasCable }) else { return nil }
    let name = "\(escaped(interface.name)) (\(address), link \(link))"
    let sparesSomePeers = interfaces.contains(where: \.hasCable)
    if interface.isUp {
      let otherEnd = sparesSomePeers ? "the machine at its other end" : "the switch port"
      return Cause(
        kind: .cableOut, message: "\(name) has no carrier",
        advice: "check the cable and \(otherEnd)", sparesSomePeers: sparesSomePeers)
    }
    return Cause(
      kind: .interfaceDown, message: "\(name) is down",
      commands: ["ip link set \(interface.name) up"], sparesSomePeers: sparesSomePeers)
  }

  /// True if the machine has the addresses of its node, in the chosen file and in its own.
  private static func hasAllAddresses(_ machine: MachineCheckInput) -> Bool {
    let inOwnFile = machine.state.configuration.flatMap { file in
      machine.facts.node(in: file) ?? file.node(machine.node?.id?.value)
    }
    let written = [machine.node, inOwnFile].compactMap(\.self).flatMap(\.addresses.texts)
    return written.allSatisfy { text in
      machine.address(text).map(machine.state.ipAddresses.contains) ?? false
    }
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
  private static func addition(of address: IPAddress, to machine: MachineCheckInput)
    -> [ShellCommand]
  {
    let ofOthers = machine.others.flatMap { $0.diagnostics?.interfaces ?? [] }
    let own = machine.diagnostics?.interfaces.filter { !$0.isLoopback } ?? []
    let inSameNetwork = (own + ofOthers).compactMap { $0.addressInNetwork(of: address) }
    guard let prefix = inSameNetwork.first?.prefixLength else { return [] }
    // Nodes usually have the same interface names. But an interface with an address of another
    // network is plugged into that one.
    let usualNames = Set(ofOthers.filter { $0.addressInNetwork(of: address) != nil }.map(\.name))
    let spare = own.filter { interface in
      let isLikelyForLink = usualNames.contains(interface.name) || own.count == 1
      let isUnused = interface.addresses.compactMap(\.address).allSatisfy { assigned in
        assigned.isLinkLocal || assigned.family != address.family
      }
      return isLikelyForLink && isUnused
    }
    let alreadyInNetwork = own.first { $0.addressInNetwork(of: address) != nil }
    guard let interface = alreadyInNetwork ?? spare.first else { return [] }
    let addition: ShellCommand = "ip addr add \(address)/\(prefix) dev \(interface.name)"
    return interface.isUp ? [addition] : [addition, "ip link set \(interface.name) up"]
  }
}

extension NetworkInterface {
  /// Returns its own address in the network of an address; nil if it has none there.
  fileprivate func addressInNetwork(of address: IPAddress) -> Address? {
    isLoopback ? nil : addresses.first { $0.network?.contains(address) == true }
  }
}

extension SurveyedMachine {
  /// True if something has answered all of its pings to an address.
  fileprivate func getsAnswer(from address: IPAddress) -> Bool {
    (diagnostics?.watch?.paths ?? []).contains { path in
      guard let echo = path.echo, path.remoteAddress == address.description else { return false }
      return echo.answered > 0 && echo.lost == 0
    }
  }
}
