import CorosyncConf
import CorosyncStore

/// The interfaces and addresses of a machine, from which it describes its ends of the links.
struct NetworkSnapshot {
  let interfaces: InterfaceTable
  let addresses: [AssignedAddress]

  /// Nil if the network configuration can't be read.
  let configured: ConfiguredAddresses?
  let isOfProxmox: Bool

  /// Returns the indices of the interfaces through which packets leave.
  let route: (_ local: IPAddress, _ remote: IPAddress) -> [UInt32]

  /// Reads this machine; nil if the kernel can't be asked.
  static func here() -> NetworkSnapshot? {
    guard let interfaces = InterfaceTable() else { return nil }
    return NetworkSnapshot(
      interfaces: interfaces, addresses: AssignedAddress.all(),
      configured: ConfiguredAddresses(interfaces: interfaces.names),
      isOfProxmox: (try? LocalFileSystem().status(at: Pmxcfs.database)) != nil,
      route: KernelRoute.interfaceIndices(from:to:))
  }

  /// Returns nil if the machine does not have the address.
  func endpoint(for request: LinkEndpoint.Request) -> LinkEndpoint? {
    guard let local = IPAddress(request.address) else { return nil }
    let assignments = addresses.filter { $0.address == local }
    guard let assigned = assignments.first else { return nil }
    let holders = assignments.map(\.interfaceIndex).uniqued()
    let ownNICs = Set(interfaces.nics(below: holders))

    let routes = request.peers.compactMapValues { text -> LinkEndpoint.Route? in
      let exits = IPAddress(text).map { route(local, $0) } ?? []
      guard let mtu = exits.compactMap({ interfaces[$0]?.mtu }).min() else { return nil }
      let nics = interfaces.nics(below: exits)
      return LinkEndpoint.Route(
        nics: nics, bond: interfaces.bond(below: exits),
        bypassesInterface: !ownNICs.isEmpty && !nics.isEmpty && ownNICs.isDisjoint(with: nics),
        mtu: mtu, tunnels: exits.compactMap { interfaces[$0] }.filter(\.isTunnel).map(\.name),
        degradedBonds: interfaces.degradedBonds(below: exits))
    }
    return LinkEndpoint(
      link: request.link, address: request.address, prefixLength: assigned.prefixLength,
      interfaces: holders.compactMap { interfaces[$0]?.name }, routes: routes,
      origin: origin(of: assigned))
  }
}
