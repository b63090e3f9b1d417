import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct LinkRisksTests {
  private typealias End = (nics: [String], origin: AddressOrigin)

  private static let byHand = AddressOrigin.notConfigured(file: "/etc/netplan")
  private static let apart: [End] = [(["eno1"], .configured), (["eno2"], .configured)]
  private static let together: [End] = [(["eno1"], .configured), (["eno1"], .configured)]

  private func file(of nodes: [[End]]) -> Configuration {
    let links = 0..<(nodes.map(\.count).max() ?? 0)
    let sections = nodes.indices.map { index in
      let addresses = links.map { "ring\($0)_addr: 10.0.\($0).\(index + 1)\n" }.joined()
      return "node {\nname: n\(index + 1)\nnodeid: \(index + 1)\n\(addresses)}\n"
    }
    return Configuration(Document("nodelist {\n\(sections.joined())}\n"))
  }

  private func endpoints(of nodes: [[End]]) -> LinkRisks.Endpoints {
    let ids = nodes.indices.map { UInt32($0 + 1) }
    let pairs = zip(ids, nodes).map { id, ends in
      let own = zip(UInt8(0)..., ends).map { link, end in
        let route = LinkEndpoint.Route(
          nics: end.nics, bond: nil, bypassesInterface: false, mtu: 1500)
        return LinkEndpoint(
          link: link, address: "10.0.\(link).\(id)", prefixLength: 24, interfaces: [],
          routes: Dictionary(uniqueKeysWithValues: ids.filter { $0 != id }.map { ($0, route) }),
          origin: end.origin)
      }
      return (NodeID(rawValue: id), own)
    }
    return Dictionary(uniqueKeysWithValues: pairs)
  }

  /// Without `old` nodes, the cluster is new.
  private func objections(from old: [[End]], to new: [[End]]) -> [String] {
    LinkRisks(file: file(of: new), endpoints: endpoints(of: new))
      .objections(comparedTo: old.isEmpty ? nil : file(of: old)) { endpoints(of: old) }
      .map { "\($0.node) \($0.id)" }
  }

  private func objections(ofOrigins old: [AddressOrigin], to new: [AddressOrigin]) -> [String] {
    func ends(_ origins: [AddressOrigin]) -> [[End]] { [origins.map { ([], $0) }, Self.apart] }
    return objections(from: ends(old), to: ends(new))
  }

  @Test func aNodeMayNotLoseItsLastLastingAddress() {
    #expect(
      objections(ofOrigins: [.configured, .leased], to: [Self.byHand, .temporary])
        == ["n1 address-not-persistent"])
  }

  @Test(arguments: [AddressOrigin.configured, .leased, .unknown])
  func oneAddressThatMayLastIsEnough(origin: AddressOrigin) {
    #expect(objections(ofOrigins: [.configured], to: [Self.byHand, origin]) == [])
  }

  @Test func aLinkThatWasNotDescribedMayLast() {
    #expect(objections(ofOrigins: [.configured], to: [Self.byHand]) == [])
  }

  @Test(arguments: [byHand, .unknown])
  func anOldFaultOrAnOldDoubtRefusesNothing(origin: AddressOrigin) {
    #expect(objections(ofOrigins: [origin], to: [Self.byHand, Self.byHand]) == [])
  }

  @Test func aNewNodeMayBeNoWeakerThanAllOthers() {
    let weak: [End] = [(["eno1"], Self.byHand), (["eno1"], Self.byHand)]
    let strong = [Self.apart, Self.apart]
    #expect(
      objections(from: strong, to: strong + [weak])
        == ["n3 address-not-persistent", "n3 links-share-nic"])
    #expect(objections(from: [Self.apart, weak], to: [Self.apart, weak, weak]) == [])
  }

  @Test func aNewClusterNeedsLastingAddressesButNoSecondNIC() {
    let weak: [End] = [(["eno1"], Self.byHand), (["eno1"], Self.byHand)]
    #expect(objections(from: [], to: [Self.together, weak]) == ["n2 address-not-persistent"])
  }

  @Test func aMoveMayNotPutAllLinksOnOneCable() {
    #expect(
      objections(from: [Self.apart, Self.apart], to: [Self.apart, Self.together])
        == ["n2 links-share-nic"])
  }

  @Test func aSharedNICIsAcceptedIfItCostsNothingNewOrWasAskedFor() {
    let one = [Self.apart[0]]
    let bonded: [End] = Array(repeating: (["eno1", "eno2"], .configured), count: 2)
    #expect(objections(from: [one, one], to: [Self.together, Self.together]) == [])
    #expect(objections(from: [Self.apart, Self.apart], to: [one, one]) == [])
    #expect(objections(from: [Self.apart, Self.apart], to: [bonded, bonded]) == [])
  }
}
