import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The quality of the links with which link 0 of two nodes moves from network 0 to network 1.
struct RehearsalVerdictTests {
  private typealias Result = RehearsedPath.Result

  private let good = Result(latency: 0.2, passedSize: 1500)
  private let slow = Result(latency: 20, passedSize: 1500)

  private func faults(old: Result, new: Result) throws -> [String] {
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
    let verdict = RehearsalVerdict(
      links: links, results: results, quality: LinkQuality(of: live, isProxmox: true),
      configuration: live, networks: [])
    return (verdict.portObjections + verdict.qualityObjections).map(\.message)
  }

  @Test func aSlowNetworkIsNamedOnce() throws {
    let fault =
      "the new network between n1 and n2 has a latency of 20 ms, which should be below 5.0 ms "
      + "(10.0.1.1 to 10.0.1.2)"
    #expect(try faults(old: good, new: slow) == [fault])
  }

  @Test func aDistanceThatTheClusterHasIsNoFault() throws {
    #expect(try faults(old: slow, new: slow) == [])
  }

  @Test func aBadNetworkCanBeLeft() throws {
    #expect(try faults(old: Result(latency: 40, passedSize: 1000, lostSize: 1500), new: good) == [])
  }
}
