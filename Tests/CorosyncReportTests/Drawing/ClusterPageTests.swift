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

  private func page(ofFile bytes: [UInt8]) -> ClusterPage {
    let report = Linter(LintOptions()).lint(LintSource(name: "a", identity: "", bytes: bytes))
    return ClusterPage(Configuration(Document(bytes)), report: report, state: nil, time: "")
  }

  @Test func aPageWithoutADaemonSaysSo() throws {
    let nodes = (1...3).map {
      NewNode(name: "n\($0)", addresses: ["10.0.0.\($0)", "10.0.1.\($0)"])
    }
    var page = page(ofFile: try NewConfiguration(clusterName: "demo", nodes: nodes).bytes)
    #expect(page.html.contains("no daemon was asked") && page.html.contains("if nothing is down"))
    page.noteUnaskedDaemon(because: "corosync is stopped")
    #expect(page.html.contains("corosync is stopped"))
    #expect(!page.html.lowercased().contains("nothing found"))
  }

  /// With one link, its failure leaves each node alone, and only the device's vote gives quorum.
  @Test(arguments: [1, 2]) func aRowThatNeedsTheDeviceSaysSo(links: Int) {
    let nodes = (1...2).map { id in
      let addresses = (0..<links).map { "ring\($0)_addr: 10.0.\($0).\(id)\n" }
      return "node {\nnodeid: \(id)\n\(addresses.joined())}\n"
    }
    let file = """
      totem {\nversion: 2\n}
      quorum {\nprovider: corosync_votequorum
      device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.9\nalgorithm: ffsplit\n}\n}\n}
      nodelist {\n\(nodes.joined())}

      """
    let html = page(ofFile: Array(file.utf8)).html
    #expect(html.contains("link 0, assuming that the quorum device") == (links == 1))
  }
}
