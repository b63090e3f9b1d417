import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The causes that `doctor` finds in what is below a link, and in the network configuration.
struct LinkCauseTests {
  private typealias Answers = DiagnosisTests.Answers

  /// The end of tres, whose packets leave through eth1.
  private func endpoint(isDetour: Bool, degradedBonds: [DegradedBond] = []) -> LinkEndpoint {
    let route = LinkEndpoint.Route(
      nics: ["eth1"], bond: nil, bypassesInterface: isDetour, mtu: 1500,
      degradedBonds: degradedBonds)
    return LinkEndpoint(
      link: 0, address: "10.0.0.3", prefixLength: 24, interfaces: ["eth0"],
      routes: [1: route, 2: route], origin: .configured)
  }

  private func text(of answers: Answers) -> String {
    answers.report.causes.map(\.description).joined(separator: "\n")
  }

  @Test func aDetourIsNamedInPlaceOfTheCable() {
    var answers = Answers()
    answers.states[3]?.linkEndpoints = [endpoint(isDetour: true)]
    answers.cut(1, 3)
    // The detour to dos works.
    #expect(!text(of: answers).contains("is routed through"))
    answers.cut(2, 3)
    let text = text(of: answers)
    #expect(text.contains("on tres, link 0 has its address on eth0, but is routed through eth1"))
    #expect(!text.contains("cable"))
  }

  /// Returns a node's end of link 0, whose routes to some peers a VPN has taken.
  private func endpoint(of node: UInt32, tunnelTo peers: [UInt32]) -> LinkEndpoint {
    let route = LinkEndpoint.Route(
      nics: [], bond: nil, bypassesInterface: false, mtu: 1280, tunnels: ["vpn0"],
      otherInterfaces: ["vpn0"])
    return LinkEndpoint(
      link: 0, address: "10.0.0.\(node)", prefixLength: 24, interfaces: ["eth0"],
      routes: Dictionary(uniqueKeysWithValues: peers.map { ($0, route) }), origin: .configured)
  }

  @Test func aTunnelIsNamedInPlaceOfTheCable() {
    var answers = Answers()
    answers.states[3]?.linkEndpoints = [endpoint(of: 3, tunnelTo: [1, 2])]
    for peer: UInt32 in [1, 2] { answers.drop(from: 3, to: peer) }
    let text = text(of: answers)
    #expect(text.contains("on tres, link 0 has its address on eth0, but is routed through vpn0"))
    #expect(text.contains("VPN") && !text.contains("cable"), "\(text)")
  }

  @Test(arguments: [true, false])
  func aTunnelToANodeThatSeemsDownIsNamedUnlessItWorksForAnother(isUsedForDos: Bool) {
    var answers = Answers()
    answers.states[1]?.linkEndpoints = [endpoint(of: 1, tunnelTo: isUsedForDos ? [2, 3] : [3])]
    for node: UInt32 in [1, 2] {
      answers.cut(node, 3)
      answers.members(of: node, [1, 2])
    }
    answers.states[3] = nil
    let text = text(of: answers)
    #expect(text.contains("is routed through vpn0") != isUsedForDos, "\(text)")
    #expect(text.contains("check its console"), "\(text)")
  }

  @Test(arguments: [true, false])
  func `a link whose address is on a tunnel names it`(answersSSH: Bool) {
    var answers = Answers()
    for node: UInt32 in 1...3 {
      let route = LinkEndpoint.Route(
        nics: [], bond: nil, bypassesInterface: false, mtu: 1420, tunnels: ["wg0"])
      answers.states[node]?.linkEndpoints = [
        LinkEndpoint(
          link: 0, address: "10.0.0.\(node)", prefixLength: 24, interfaces: ["wg0"],
          routes: [1: route, 2: route, 3: route], origin: .unknown)
      ]
    }
    for node: UInt32 in [1, 2] {
      answers.cut(node, 3)
      answers.members(of: node, [1, 2])
    }
    answers.members(of: 3, [3])
    if !answersSSH { answers.states[3] = nil }
    let text = text(of: answers)
    #expect(text.contains("link 0 runs over the tunnel wg0: check the tunnel's peers"), "\(text)")
    if answersSSH { #expect(!text.contains("cable"), "\(text)") }
  }

  @Test func aBondWithoutAllItsMembersIsANote() {
    var answers = Answers()
    let bond = DegradedBond(name: "bond0", membersWithoutCarrier: ["eth2"])
    answers.states[3]?.linkEndpoints = [endpoint(isDetour: false, degradedBonds: [bond])]
    let states = (1...3).compactMap { answers.states[$0]?.state }
    #expect(
      Diagnosis(of: states, here: "uno").notesOnWeakLinks(of: ["tres"]).map(\.description) == [
        "note: tres: bond0, below link 0, has no carrier on eth2"
      ])
  }

  @Test func twoSitesAreNamedWithTheLatencyOfEachLink() {
    let nodes = (UInt32(1)...4).map { id in
      let paths = (UInt32(1)...4).filter { $0 != id }.flatMap { peer in
        [UInt8(0), 1].map { link in
          let isFar = (id <= 2) != (peer <= 2)
          let echo = ICMPPingStatistics(
            sent: 60, answered: 60, latency: isFar ? 6 + 2 * Double(link) : 0.2)
          return PathSample(peer: peer, link: link, echo: echo)
        }
      }
      return NetworkMeasurements.Node(
        id: id, label: "n\(id)", watch: LinkMeasurement(paths: paths), members: [1, 2, 3, 4])
    }
    #expect(
      NetworkDiagnosis(NetworkMeasurements(nodes: nodes)).findings.map(\.cause.message) == [
        "each of links 0 and 1 between (n1, n2) and (n3, n4) is slow: the latency is 6.0 ms on "
          + "link 0 and 8.0 ms on link 1, and should be at most 5.0 ms"
      ])
  }

  private func causeOfMissingAddress(_ origin: AddressOrigin) throws -> Cause {
    var tres = DoctorTests.state(3)
    tres.report = MachineState(
      hostName: "tres", addresses: ["127.0.0.1"], unplugged: [], path: tres.report.path,
      file: tres.report.file, keyFile: tres.report.keyFile, hasCorosync: true, isRunning: true,
      cluster: tres.report.cluster, diskFault: nil, needsSudo: false)
    tres.interfaces[0].addresses = []
    tres.watch = nil
    tres.originsOfMissingAddresses = ["10.0.0.3": origin]
    let others = (UInt32(1)...2).map { number in
      var other = DoctorTests.state(number)
      other.watch = nil
      return other.state
    }
    let causes = Diagnosis(of: others + [tres.state], here: "tres").report(on: "tres").causes
    return try #require(causes.first { $0.kind == .addressMissing }).cause
  }

  @Test func aStanzaWithoutAutoIsStartedWithIfup() throws {
    let file = "/etc/network/interfaces"
    let obstacle = BootObstacle(file: file, reason: .noAutoLine(interface: "eth0"))
    let cause = try causeOfMissingAddress(.notConfigured(file: file, obstacle: obstacle))
    #expect(cause.message.hasSuffix(": eth0 has no auto line in \(file)"))
    #expect(cause.commands.map(\.description) == ["ifup eth0"])
    #expect(cause.details.first?.hasPrefix("add the line \"auto eth0\" to \(file)") == true)
  }

  @Test func aConfiguredAddressNeedNotBeMadePermanent() throws {
    #expect(try causeOfMissingAddress(.configured).details == [])
    #expect(try causeOfMissingAddress(.unknown).details.count == 1)
  }
}
