import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The quality of the links with which link 0 of two nodes moves from network 0 to network 1.
struct RehearsalVerdictTests {
  private typealias Result = RehearsedPath.Result

  private let good = Result(latency: 0.2, passedSize: 1500)
  private let slow = Result(latency: 20, passedSize: 1500)

  private let lossy = Result(
    latency: 0.2, passedSize: 1500, loss: PacketLoss(sent: 100, lost: 10, gaps: 9))

  private func faults(old: Result, new: Result) throws -> [String] {
    let verdict = try verdict(old: old, new: new)
    return (verdict.portObjections + verdict.qualityObjections).map(\.message)
  }

  private func verdict(
    old: Result, new: Result, endpoints: [NodeID: [LinkEndpoint]] = [:],
    adjust: (inout RehearsalResults) -> Void = { _ in }
  ) throws -> RehearsalVerdict {
    let contents = [[0: 0, 1: 1, 2: 0], [0: 1]].map { configuration(nodes: 2, networks: $0) }
    let members = [1, 2].map {
      ClusterState.Member(id: NodeID(rawValue: $0), isJoined: true, configVersion: 1)
    }
    let state = ClusterState(
      localNode: members[0].id, loadedVersion: 1, members: members, links: [], quorum: nil)
    let live = configuration(nodes: 2, networks: [0: 0])
    let links = try #require(PlannedLinks(from: live, through: contents, in: state, resolver: nil))
    var results = RehearsalResults()
    for path in links.paths {
      results.paths[path.udp] = path.udp.local.hasPrefix("10.0.0.") ? old : new
    }
    results.runningLatencies[[1, 2]] = old.latency
    adjust(&results)
    return RehearsalVerdict(
      links: links, results: results, quality: LinkQuality(of: live, isOfProxmox: true),
      configuration: live, endpoints: endpoints)
  }

  @Test func aSlowNetworkIsNamedOnce() throws {
    let fault =
      "the new network between n1 and n2 has a latency of 20 ms, which should be below 5.0 ms "
      + "(10.0.1.1 to 10.0.1.2)"
    #expect(try faults(old: good, new: slow) == [fault])
  }

  @Test func aDistanceThatTheClusterHasIsNoFault() throws {
    #expect(try faults(old: slow, new: slow) == [])
    let warnings = try verdict(old: slow, new: slow).warnings
    #expect(warnings.count == 1 && warnings[0].hasSuffix("doctor warns above 5.0 ms"))
  }

  @Test func aLossyNetworkIsNamedOnce() throws {
    let fault =
      "the new network between n1 and n2 loses packets: 20 of 200 got no answer "
      + "(10.0.1.1 to 10.0.1.2)"
    #expect(try faults(old: good, new: lossy) == [fault])
    #expect(try faults(old: lossy, new: good) == [])
  }

  @Test func aDetourExplainsOnlyAddressesThatAnswerNothing() throws {
    let route = LinkEndpoint.Route(nics: ["eth0"], bond: nil, bypassesInterface: true, mtu: 1500)
    let endpoint = LinkEndpoint(
      link: 0, address: "10.0.1.2", prefixLength: 24, interfaces: ["eth1"], routes: [1: route],
      origin: .unknown)
    let endpoints = [NodeID(rawValue: 2): [endpoint]]
    #expect(
      try verdict(old: good, new: Result(), endpoints: endpoints).portObjections.map(\.message) == [
        "the new network does not work between n1 and n2: on n2, link 0 has its address on eth1, "
          + "but is routed through eth0"
      ])
    let closed = try verdict(old: good, new: good, endpoints: endpoints) { results in
      for path in results.paths.keys where path.port == 5405 { results.paths[path] = Result() }
    }
    #expect(closed.portObjections.map { $0.advice.hasPrefix("open UDP port 5405") } == [true])
    let pinged = try verdict(old: good, new: Result(), endpoints: endpoints) { results in
      results.answeredProbes = Set(results.byAddresses.keys)
    }
    #expect(pinged.portObjections.allSatisfy { $0.advice.hasPrefix("open UDP port") })
  }

  @Test func anOccupiedPortIsNotAlsoCalledBusy() throws {
    let verdict = try verdict(old: good, new: good) { results in
      let end = UDPPath.End(address: "10.0.1.2", port: 5406)
      results.bindings[end] = .occupied(by: ProgramOnPort(port: 5406))
      results.paths = results.paths.filter { $0.key.port != 5406 }
    }
    #expect(verdict.portObjections.count == 1 && verdict.warnings == [])
  }

  @Test func aBadNetworkCanBeLeft() throws {
    #expect(try faults(old: Result(latency: 40, passedSize: 1000, lostSize: 1500), new: good) == [])
  }
}
