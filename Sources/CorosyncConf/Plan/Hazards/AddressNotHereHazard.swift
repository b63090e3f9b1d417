/// A new address that is given to the wrong machine.
///
/// Either this machine's node gets an address that the machine does not have, or another node gets
/// an address of this machine, or a host name resolves to the loopback interface.
///
/// The daemons accept it, but the link is never connected. If it is the only link, the node is
/// alone. Source: libknet binds a link to the local node's address.
enum AddressNotHereHazard: HazardRule {
  static let ids: [Hazard.ID] = [.addressNotHere]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let machine = subject.host?.machine, !machine.addresses.isEmpty else { return [] }
    let own = Set(machine.addresses)
    let before = subject.old.nodesByID
    let former = NodeMatcher(subject.old.nodes)
    let shifted = ShiftedNodeIDs(subject).affected
    return subject.new.nodes.flatMap { node -> [Hazard] in
      guard let id = node.id?.value, !shifted.contains(id) else { return [] }
      let old = before[id] ?? former.first(like: node)
      return node.addresses.compactMap { link, address in
        guard old?.addresses[link]?.value != address.value,
          let found = subject.new.address(of: address.value, subject.options.resolver)?.unmapped
        else { return nil }
        // Writing a host name as its address, or the reverse, moves nothing.
        if let text = old?.addresses[link]?.value,
          !subject.isAddress(address.value, otherThan: text, of: id, on: link)
        {
          return nil
        }
        if found.isLoopback {
          let isName = IPAddress(address.value) == nil
          return isName && subject.new.nodes.count > 1 ? loopback(address, found, machine) : nil
        }
        guard own.contains(found) != (id == machine.node) else { return nil }
        if id == machine.node {
          return missing(address, link, of: old ?? node, machine, subject)
        }
        return foreign(address, link, of: node, owner: before[machine.node])
      }
    }
  }

  private static func loopback(
    _ name: Sourced<String>, _ address: IPAddress, _ machine: HostFacts.Machine
  ) -> Hazard {
    let host = machine.hostName.map { escaped($0) } ?? "this machine"
    return hazard(
      "\"\(redacted(name.value))\" resolves to \(address) on \(host), which other nodes can't reach",
      advice: "correct /etc/hosts on \(host), or use the IP address", at: name.range)
  }

  private static func missing(
    _ address: Sourced<String>, _ link: LinkNumber, of node: Node, _ machine: HostFacts.Machine,
    _ subject: HazardSubject
  ) -> Hazard {
    let usable = machine.addresses.filter { $0.specialKind == nil && !$0.isLinkLocal }
    let resolver = subject.options.resolver
    let family = subject.new.address(of: address.value, resolver)?.unmapped.family
    let used = Set(subject.new.locations(in: nil, resolver).flatMap(\.addresses))
    let free = usable.filter { $0.family == family && !used.contains($0) }
    let have = usable.isEmpty ? "no address" : list(usable.map(\.description))
    var advice = "configure the address on one of its interfaces first"
    if !free.isEmpty { advice = "use \(list(free.map(\.description), "or")), or \(advice)" }
    return hazard(
      "link \(link) of \(node.quotedMention) would use \"\(redacted(address.value))\", "
        + "which is not one of its addresses: its interfaces have \(have)",
      advice: advice, at: address.range)
  }

  /// `owner` is the node of this machine, which has the address.
  private static func foreign(
    _ address: Sourced<String>, _ link: LinkNumber, of node: Node, owner: Node?
  ) -> Hazard {
    hazard(
      "link \(link) of \(node.quotedMention) would use \"\(redacted(address.value))\", "
        + "which is an address of \(owner?.quotedMention ?? "another node")",
      advice: "use an address of \(node.quotedMention)", at: address.range)
  }
}
