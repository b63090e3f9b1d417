import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct HalfMovedLinkTests {
  /// Returns the warnings about link 0; each word of `layout` is a node.
  ///
  /// The first digit of a word is the subnet of the link's address, and the others are further
  /// subnets to which the node is attached.
  private func warnings(_ layout: String) -> [String] {
    let nodes = Array(zip(UInt32(1)..., layout.split(separator: " ")))
    var endpoints: [NodeID: [LinkEndpoint]] = [:]
    for (id, subnets) in nodes {
      var routes: [UInt32: LinkEndpoint.Route] = [:]
      for (peer, ofPeer) in nodes where peer != id {
        let subnet = ofPeer.prefix(1)
        var route = LinkEndpoint.Route(nics: [], bond: nil, bypassesInterface: false, mtu: 1500)
        if subnets.dropFirst().contains(subnet) {
          route.otherSubnet = .init(address: "10.0.\(subnet).\(id)", interface: "eth\(subnet)")
        }
        routes[peer] = route
      }
      endpoints[NodeID(rawValue: id)] = [
        LinkEndpoint(
          link: 0, address: "10.0.\(subnets.prefix(1)).\(id)", prefixLength: 24,
          interfaces: ["eth\(subnets.prefix(1))"], routes: routes, origin: .unknown)
      ]
    }
    let file = configuration(nodes: nodes.count, networks: [0: 0])
    return LinkWeakness.all(of: endpoints, in: file, isOfProxmox: false, addressesOn: [0])
      .map(\.message)
  }

  @Test func theForgottenNodeIsNamedWithItsOtherAddress() {
    #expect(
      warnings("10 10 01") == [
        "n3: 10.0.0.3 is in another subnet than link 0 of 2 other nodes, so the link needs both "
          + "eth0 and eth1; its address in 10.0.1.0/24 is 10.0.1.3"
      ])
    #expect(warnings("10 01 01").map { $0.prefix(2) } == ["n1"])
    #expect(warnings("10 01").count == 1)
  }

  /// One subnet, routed sites, a site with a leg in the other one, and meshes of small subnets.
  @Test(arguments: ["10 10 10", "0 0 1", "0 0 10", "01 02 12", "01 20 12"])
  func otherLayoutsGetNoWarning(layout: String) { #expect(warnings(layout) == []) }
}
