import CorosyncConf
import CorosyncStore

/// The interfaces and addresses of a machine, from which it describes its ends of the links.
struct NetworkSnapshot {
  let interfaces: InterfaceTable
  let addresses: [AssignedAddress]

  /// Nil if the network configuration can't be read.
  let configured: ConfiguredAddresses?

  /// The reason why it can't be read, as one escaped clause with the file; nil if it can.
  var readFailure: String?
  let isOfProxmox: Bool

  /// Returns the indices of the interfaces through which packets leave.
  let route: (_ local: IPAddress, _ remote: IPAddress) -> [UInt32]

  /// Reads this machine; nil if the kernel can't be asked.
  static func here() -> NetworkSnapshot? {
    guard let interfaces = InterfaceTable() else { return nil }
    let isOfProxmox = (try? LocalFileSystem().status(at: Pmxcfs.database)) != nil
    var configured: ConfiguredAddresses?
    var readFailure: String?
    do {
      configured = try ConfiguredAddresses(interfaces: interfaces.names, isOfProxmox: isOfProxmox)
    } catch {
      readFailure = "\(error)"
    }
    return NetworkSnapshot(
      interfaces: interfaces, addresses: AssignedAddress.all(), configured: configured,
      readFailure: readFailure,
      isOfProxmox: isOfProxmox, route: KernelRoute.interfaceIndices(from:to:))
  }

  /// Returns nil if the machine does not have the address.
  func endpoint(for request: LinkEndpoint.Request) -> LinkEndpoint? {
    guard let local = IPAddress(request.address) else { return nil }
    let assignments = addresses.filter { $0.address == local }
    guard let assigned = assignments.first else { return nil }
    let holders = assignments.map(\.interfaceIndex).uniqued()
    let ownNICs = Set(interfaces.nics(below: holders))

    let routes = request.peers.compactMapValues { text -> LinkEndpoint.Route? in
      guard let peer = IPAddress(text) else { return nil }
      let exits = route(local, peer)
      guard let mtu = exits.compactMap({ interfaces[$0]?.mtu }).min() else { return nil }
      let nics = interfaces.nics(below: exits)
      return LinkEndpoint.Route(
        nics: nics, bond: interfaces.bond(below: exits),
        bypassesInterface: !ownNICs.isEmpty && !nics.isEmpty && ownNICs.isDisjoint(with: nics),
        mtu: mtu, tunnels: exits.compactMap { interfaces[$0] }.filter(\.isTunnel).map(\.name),
        degradedBonds: interfaces.degradedBonds(below: exits),
        otherSubnet: assigned.isInSubnet(peer)
          ? nil : subnet(of: peer, on: exits.filter { !holders.contains($0) }),
        otherInterfaces: names(of: exits, bypassing: holders))
    }
    return LinkEndpoint(
      link: request.link, address: request.address, prefixLength: assigned.prefixLength,
      interfaces: holders.compactMap { interfaces[$0]?.name }, routes: routes,
      origin: origin(of: assigned), doubt: doubt(about: assigned))
  }

  /// Returns the names of a route's interfaces if it avoids those with the address; otherwise nil.
  private func names(of exits: [UInt32], bypassing holders: [UInt32]) -> [String]? {
    let canCarryPackets = holders.contains { interfaces[$0]?.onlyHoldsAddresses == false }
    guard canCarryPackets, Set(exits).isDisjoint(with: holders) else { return nil }
    return exits.compactMap { interfaces[$0]?.name }
  }

  /// Returns the address that one of some interfaces has in a peer's subnet; nil if none has one.
  private func subnet(of peer: IPAddress, on indices: [UInt32]) -> LinkEndpoint.OtherSubnet? {
    let near = addresses.first { indices.contains($0.interfaceIndex) && $0.isInSubnet(peer) }
    guard let near, let name = interfaces[near.interfaceIndex]?.name else { return nil }
    return LinkEndpoint.OtherSubnet(address: near.text, interface: name)
  }
}
