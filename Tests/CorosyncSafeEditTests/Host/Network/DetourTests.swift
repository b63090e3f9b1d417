import Testing

@testable import CorosyncSafeEdit

/// The routes of a ``RecordedHost`` that avoid the interface with the link's address.
struct DetourTests {
  /// Returns the detour of the address in one network, if it has the route of another.
  private func detour(from network: Int, routedLike other: Int) throws -> [String]? {
    let host = try #require(try RecordedHost().snapshot())
    let source = try #require(host.addresses.first { $0.text == "10.0.\(other).1" }?.address)
    let rerouted = NetworkSnapshot(
      interfaces: host.interfaces, addresses: host.addresses, configured: nil, isOfProxmox: false,
      route: { _, remote in host.route(source, remote) })
    let request = LinkEndpoint.Request(
      link: 0, address: "10.0.\(network).1", peers: [2: "10.0.\(network).2"])
    return rerouted.endpoint(for: request)?.routes[2]?.detour
  }

  @Test(arguments: [(0, 10, "tun0"), (8, 10, "tun0"), (10, 2, "eno1"), (1, 0, "vmbr0")])
  func `any other interface is a detour`(network: Int, other: Int, name: String) throws {
    #expect(try detour(from: network, routedLike: other) == [name])
  }

  @Test(arguments: 0...12)
  func `the own interface is no detour, nor is any route of an address on lo`(network: Int) throws {
    #expect(try detour(from: network, routedLike: network) == [])
  }
}
