import CorosyncConf
import CorosyncStore
import TestSupport

@testable import CorosyncSafeEdit

/// The machine that Tests/Data/Netlink/README.md describes.
struct RecordedHost {
  var links: [UInt8]
  var addresses: [UInt8]
  var routes: [UInt8]

  init() throws {
    links = try FileReader.read(Repository.path("Tests/Data/Netlink/links.bin"))
    addresses = try FileReader.read(Repository.path("Tests/Data/Netlink/addresses.bin"))
    routes = try FileReader.read(Repository.path("Tests/Data/Netlink/routes.bin"))
  }

  func snapshot(configured: ConfiguredAddresses? = nil, isProxmox: Bool = false) -> NetworkSnapshot?
  {
    guard let interfaces = InterfaceTable(NetlinkMessage.all(in: links)) else { return nil }
    let replies = NetlinkMessage.all(in: routes)
    return NetworkSnapshot(
      interfaces: interfaces,
      addresses: NetlinkMessage.all(in: addresses).compactMap { AssignedAddress($0) },
      configured: configured, isOfProxmox: isProxmox,
      route: { local, _ in
        let network = replies.indices.first { "10.0.\($0).1" == "\(local)" }
        return KernelRoute.interfaceIndices(in: network.map { replies[$0] })
      })
  }

  /// Returns the warnings for a cluster of two nodes with a link in each of these networks.
  func warnings(networks: [Int], isProxmox: Bool = false) -> [String] {
    let byLink = Dictionary(uniqueKeysWithValues: zip(networks.indices, networks))
    let file = configuration(nodes: 2, networks: byLink)
    let node = NodeID(rawValue: 1)
    let snapshot = snapshot(isProxmox: isProxmox)
    let endpoints = LinkEndpoint.Request.all(
      for: node, in: AddressTable(file.locations(in: nil, nil))
    )
    .compactMap { snapshot?.endpoint(for: $0) }
    return LinkWeakness.all(
      of: [node: endpoints], in: file, isOfProxmox: isProxmox, addressesOn: file.links
    ).map(\.text)
  }
}
