import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The warnings for the interfaces of a ``RecordedHost``.
struct LinkWeaknessTests {
  @Test(arguments: [
    ([0, 1], "links 0 and 1 both use eno0, so they fail together"),
    ([3, 4], "links 0 and 1 both use bond0 on eno2 and eno3, so they depend on its failover"),
    (
      [0, 13],
      "links 0 and 1 both use eno0, so they fail together; link 1 has its address on eno1, but is not routed there"
    ),
  ])
  func linksOnTheSameNICsAreNamed(networks: [Int], warning: String) throws {
    #expect(try RecordedHost().warnings(networks: networks) == [warning])
  }

  @Test(arguments: [
    [0], [7], [0, 2], [0, 1, 2], [3, 5], [8, 9], [0, 10], [0, 11], [2, 11], [0, 1, 99],
  ])
  func separateAndUnknownNICsAreSilent(networks: [Int]) throws {
    #expect(try RecordedHost().warnings(networks: networks) == [])
  }

  @Test(arguments: [
    ([4], ["bond0 uses LACP"]), ([7], ["bond3 uses balance-rr"]),
    ([3, 7], ["bond0 uses LACP", "bond3 uses balance-rr"]), ([5], []), ([6], []), ([2, 3], []),
  ])
  func proxmoxNeedsOneLinkWithoutADiscouragedBond(networks: [Int], bonds: [String]) throws {
    let warnings = try RecordedHost().warnings(networks: networks, isProxmox: true)
    #expect(warnings.map { String($0.firstMatch(of: /bond\d uses [\w-]+/)?.0 ?? "") } == bonds)
  }

  @Test func aBondMemberWithoutCarrierIsNamed() throws {
    var host = try RecordedHost()
    // The name is the first attribute, and begins 12 bytes after the flags with IFF_RUNNING.
    let name = try #require(host.links.firstRange(of: Array("eno3\0".utf8)))
    host.links[name.lowerBound - 12] &= ~0x40
    #expect(host.warnings(networks: [2, 4]) == ["bond0, below link 1, has no carrier on eno3"])
  }

  @Test func nodesWithTheSameMissingAddressShareAWarning() {
    var endpoints: [NodeID: [LinkEndpoint]] = [:]
    for id in UInt32(1)...3 {
      let origin: AddressOrigin = id == 3 ? .leased : .notConfigured(file: "/etc/netplan")
      endpoints[NodeID(rawValue: id)] = [
        LinkEndpoint(
          link: 0, address: "10.0.0.\(id)", prefixLength: 24, interfaces: [], routes: [:],
          origin: origin)
      ]
    }
    let file = configuration(nodes: 3, networks: [0: 0])
    let weaknesses = LinkWeakness.all(of: endpoints, in: file, isOfProxmox: false, addressesOn: [0])
    #expect(
      weaknesses.map(\.message) == [
        "n1 and n2: the address of link 0 is not in /etc/netplan, so a reboot may remove it",
        "n3: 10.0.0.3 is leased from DHCP, so it may change",
      ])
  }

  @Test func damagedRepliesCauseNoTrapAndShortOnesNoTable() throws {
    let intact = try RecordedHost()
    var random = SplitMix64(seed: SplitMix64.seed(default: 1))
    for _ in 0..<TestRun.rounds(500) {
      var host = intact
      let reply = random.pick([\RecordedHost.links, \.addresses, \.routes])
      for _ in 0..<20 {
        let place = random.number(0...host[keyPath: reply].count - 1)
        host[keyPath: reply][place] = random.pick([0, 1, 3, 4, 16, 255])
      }
      _ = host.warnings(networks: [1, 4, 11], isProxmox: true)

      host.links = intact.links.dropLast(random.number(1...intact.links.count))
      #expect(host.snapshot() == nil)
    }
  }
}
