import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct LastingAddressCheckTests {
  private static let byHand = AddressOrigin.notConfigured(file: "/etc/netplan")
  private static let file = Configuration(
    Document(
      """
      nodelist {
        node {
          name: uno
          nodeid: 1
          ring0_addr: 10.0.0.1
          ring1_addr: 10.0.1.1
        }
      }
      """))

  private func endpoints(_ origins: [AddressOrigin]) -> [NodeID: [LinkEndpoint]] {
    let own = zip(UInt8(0)..., origins).map { link, origin in
      LinkEndpoint(
        link: link, address: "10.0.\(link).1", prefixLength: 24, interfaces: [], routes: [:],
        origin: origin)
    }
    return [NodeID(rawValue: 1): own]
  }

  private func objectors(from old: [AddressOrigin], to new: [AddressOrigin]) -> [String] {
    LastingAddressCheck(file: Self.file, endpoints: endpoints(new))
      .objections(comparedTo: endpoints(old)).map(\.node)
  }

  @Test func aNodeMayNotLoseItsLastConfiguredAddress() {
    #expect(objectors(from: [.configured, .leased], to: [Self.byHand, .temporary]) == ["uno"])
  }

  @Test(arguments: [AddressOrigin.configured, .leased, .unknown])
  func oneAddressThatMayLastIsEnough(origin: AddressOrigin) {
    #expect(objectors(from: [.configured], to: [Self.byHand, origin]) == [])
  }

  @Test func aLinkThatWasNotDescribedMayLast() {
    #expect(objectors(from: [.configured], to: [Self.byHand]) == [])
  }

  @Test func anOldFaultRefusesNothing() {
    #expect(objectors(from: [Self.byHand], to: [Self.byHand, Self.byHand]) == [])
  }
}
