import Testing

@testable import CorosyncSafeEdit

/// The interface column of a plan.
struct LinkReportTests {
  @Test(arguments: [
    (0, "vmbr0 on eno0"), (2, "eno1"), (8, "vmbr2"), (10, "tun0 (tunnel)"),
    (11, "lo on eno0, eno1"), (13, "eno1 via eno0"),
  ])
  func theInterfacesOfARecordedHost(network: Int, text: String) throws {
    let request = LinkEndpoint.Request(
      link: 0, address: "10.0.\(network).1", peers: [2: "10.0.\(network).2"])
    let endpoint = try RecordedHost().snapshot()?.endpoint(for: request)
    #expect(LinkReport.End(label: "", address: "", endpoint: endpoint).interfaceText == text)
  }

  @Test func aMeshNamesEachInterfaceOnce() {
    let routes =
      [2: "en05", 3: "en06"].mapValues {
        LinkEndpoint.Route(nics: [$0], bond: nil, bypassesInterface: false, mtu: 1500)
      } as [UInt32: LinkEndpoint.Route]
    let endpoint = LinkEndpoint(
      link: 0, address: "10.0.0.1", prefixLength: 32, interfaces: ["en06", "en05", "dummy_mesh"],
      routes: routes, origin: .unknown)
    let end = LinkReport.End(label: "", address: "", endpoint: endpoint)
    #expect(end.interfaceText == "dummy_mesh, en05, en06")
  }
}
