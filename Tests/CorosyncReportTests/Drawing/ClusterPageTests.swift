import CorosyncConf
import CorosyncReport
import Testing

struct ClusterPageTests {
  @Test(arguments: [true, false]) func aLinkThatIsDownIsAFinding(isConnected: Bool) throws {
    let nodes = (1...3).map {
      NewNode(name: "n\($0)", addresses: ["10.0.0.\($0)", "10.0.1.\($0)"])
    }
    let bytes = try NewConfiguration(clusterName: "demo", nodes: nodes).bytes
    let ids = (1...3).map { NodeID(rawValue: $0) }
    let state = ClusterState(
      localNode: ids[0], loadedVersion: 1,
      members: ids.map { .init(id: $0, isJoined: true, configVersion: 1) },
      links: [.init(peer: ids[1], number: 1, isConnected: isConnected)], quorum: nil)
    let report = Linter(LintOptions()).lint(LintSource(name: "a", identity: "", bytes: bytes))
    let page = ClusterPage(Configuration(Document(bytes)), report: report, state: state, time: "")
    #expect(page.html.lowercased().contains("nothing found") == isConnected)
    #expect(page.html.contains("link 1 to n2 is down") != isConnected)
  }
}
