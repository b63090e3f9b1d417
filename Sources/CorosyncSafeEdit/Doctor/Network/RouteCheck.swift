import CorosyncConf

/// The check that each machine has a route to the addresses that the other nodes have now.
struct RouteCheck {
  /// The cluster's file, with the new addresses of the machines that have moved.
  let file: Configuration
  let machines: [RenumberingCheck.Machine]
  let moves: [LinkMove]
  let survey: Survey

  var findings: [DoctorReport.Finding] {
    machines.flatMap { label, machine in
      file.links.compactMap { link in
        cause(on: link, of: label, machine).map { DoctorReport.Finding(node: label, cause: $0) }
      }
    }
  }

  private func cause(on link: LinkNumber, of label: String, _ machine: MachineCheckInput) -> Cause?
  {
    guard let own = file.nodes.first(where: { $0.label == label }) else { return nil }
    let ownAddress = own.addresses[link].flatMap { machine.address($0.value) }
    // The route returns with the address, unless the interface has got another one.
    let hasOwnAddress = ownAddress.map(machine.state.ipAddresses.contains) ?? false
    if !hasOwnAddress, machine.hasBareInterface { return nil }
    let hasMoved = moves.contains { $0.link == link && $0.labels.contains(label) }
    // If only this node's host name was given a new address, the other nodes are where they were.
    let hasMovedAlone =
      machines.count == 1 && moves.allSatisfy { $0.followsNames && $0.labels == [label] }
    let leftOut = survey[label]?.repairRecord?.move?.absent ?? []
    let targets: [IPAddress] = file.nodes.compactMap { node in
      guard node !== own, let address = node.addresses[link].flatMap({ machine.address($0.value) })
      else { return nil }
      // Nobody needs a route to an address that its machine has lost, or may have left with the others.
      if let peer = machines.first(where: { $0.label == node.label })?.input {
        return peer.state.ipAddresses.contains(address) ? address : nil
      }
      if leftOut.contains(node.label) || machine.formerNetwork(of: address) != nil { return nil }
      return hasMoved && !hasMovedAlone ? nil : address
    }
    // No packet leaves from a loopback address, whatever routes there are.
    let refused = (machine.diagnostics?.watch?.paths ?? []).filter { path in
      path.echo?.refusal == .noRoute && path.local?.isLoopback != true
    }
    let unroutable = (survey[label]?.facts.unroutable ?? []) + refused.compactMap(\.remoteAddress)
    let missing = targets.map(\.description).filter(unroutable.contains)
    if missing.isEmpty { return nil }
    // The checks of the machine know only the address in the file, not the one to which it has moved.
    if hasMoved, let ownAddress, machine.state.unplugged.contains(ownAddress.description),
      var cause = AddressCheck.faultOfInterface(with: ownAddress, on: link, machine)
    {
      cause.link = link
      return cause
    }
    let unreached = survey.unreachable.filter { $0.tried.contains { missing.contains($0.host) } }
    return Cause(
      kind: .noRoute, message: "there is no route to \(list(missing, "or")), on link \(link)",
      advice: "add the route in the network configuration; \"ip route\" shows those that exist",
      link: link, unreachedNodes: unreached.map(\.label))
  }
}

extension MachineCheckInput {
  /// True if an interface has no address that a link could use, or if the interfaces are unknown.
  fileprivate var hasBareInterface: Bool {
    diagnostics?.interfaces.contains { interface in
      !interface.isLoopback && interface.addresses.compactMap(\.address).allSatisfy(\.isLinkLocal)
    } ?? true
  }
}
