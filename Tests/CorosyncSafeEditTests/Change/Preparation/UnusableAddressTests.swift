import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// Link addresses that are refused before anything is written.
struct UnusableAddressTests {
  private func refusedHazards(
    addingLinkWith addresses: [String], to content: String = TwinBench.old
  ) throws -> [String] {
    let bench = try TwinBench(content)
    let operations = try zip(["uno", "dos", "tres"], addresses).map { name, address in
      SetKey(try bench.path("nodelist.node[name=\(name)].ring1_addr"), to: address)
    }
    let edit = try bench.editor().prepare(
      EditRequest(.operations(operations), command: "", user: 0))
    return edit.objections.hazards.map(\.id.rawValue)
  }

  @Test(arguments: ["127.0.0.1", "224.0.0.5", "0.0.0.0", "255.255.255.255"])
  func anAddressThatNoNodeCanReachIsRefused(address: String) throws {
    #expect(
      try refusedHazards(addingLinkWith: ["10.0.1.1", "10.0.1.2", address])
        == ["link-address-unusable"])
  }

  @Test func linkLocalIPv6IsRefused() throws {
    #expect(
      try refusedHazards(addingLinkWith: ["fe80::1", "fe80::2", "fe80::3"])
        == Array(repeating: "link-address-unusable", count: 3))
  }

  /// The first one is valid in a network that is larger than a /24.
  @Test func addressesThatMayWorkOrAreInUseAreAccepted() throws {
    #expect(try refusedHazards(addingLinkWith: ["10.0.1.255", "10.0.1.2", "10.0.1.3"]) == [])
    let local = TwinBench.old.replacing("10.0.0.", with: "127.0.0.")
    #expect(
      try refusedHazards(addingLinkWith: ["10.0.1.1", "10.0.1.2", "10.0.1.3"], to: local) == [])
  }
}
