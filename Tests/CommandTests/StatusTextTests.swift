import CorosyncConf
import CorosyncSafeEdit
import Testing

@testable import corosync_edit

/// The text of `status` for given states of a cluster, as uno sees it.
@Suite struct StatusTextTests {
  /// A cluster with two links, of which link 1 has the higher priority.
  ///
  /// `left` are former members whose links knet still reports as connected.
  private static func cluster(
    votes: [UInt32] = [1, 1, 1], online: [UInt32], needed: UInt32 = 2, isQuorate: Bool = true,
    hasDownLink: Bool = false, prefix: String = "10.0.", options: String = "",
    left: [NodeID] = []
  ) -> FileWithClusterState {
    let names = ["uno", "dos", "tres", "cuatro", "cinco"]
    var text = """
      totem {
      version: 2
      cluster_name: demo
      interface {
      linknumber: 1
      knet_link_priority: 9
      }
      }
      quorum {
      provider: corosync_votequorum
      \(options)
      }
      nodelist {

      """
    for (index, count) in votes.enumerated() {
      text += "node {\nname: \(names[index])\nnodeid: \(index + 1)\n"
      text += "ring0_addr: \(prefix)0.\(index + 1)\nring1_addr: \(prefix)1.\(index + 1)\n"
      text += "quorum_votes: \(count)\n}\n"
    }
    let ids = online.map { NodeID(rawValue: $0) }
    let links = (ids.dropFirst() + left).flatMap { peer in
      [
        ClusterState.Link(peer: peer, number: 0, isConnected: true),
        ClusterState.Link(peer: peer, number: 1, isConnected: !hasDownLink),
      ]
    }
    let total = online.reduce(0) { $0 + votes[Int($1) - 1] }
    let members = (ids + left).map {
      ClusterState.Member(id: $0, isJoined: ids.contains($0), configVersion: 4)
    }
    let state = ClusterState(
      localNode: 1, loadedVersion: 4,
      members: members, links: links,
      quorum: .init(
        isQuorate: isQuorate, totalVotes: total, expectedVotes: votes.reduce(0, +), quorum: needed))
    return FileWithClusterState(
      path: "corosync.conf", configuration: Configuration(Document(Array("\(text)}\n".utf8))),
      state: state, reason: nil)
  }

  private func table(_ cluster: FileWithClusterState) throws -> [ColoredLine] {
    let running = ClusterStatus.RunningCluster(try #require(cluster.state), cluster.configuration)
    return StatusNodeTable(cluster: cluster, running: running).lines(nil)
  }

  @Test func `the verdict counts the failures that the present members tolerate`() {
    #expect(
      Self.cluster(online: [1, 2, 3]).verdict
        == ColoredLine("demo: quorate, 3 of 3 nodes online, tolerates 1 node failure", .green))
    #expect(
      Self.cluster(online: [1, 2]).verdict
        == ColoredLine("demo: quorate, 2 of 3 nodes online, no further node may fail", .yellow))
    #expect(
      Self.cluster(online: [1], isQuorate: false).verdict
        == ColoredLine("demo: NOT quorate, 1 of 3 nodes online", .red))
    #expect(Self.cluster(votes: [1, 1, 3], online: [1, 2, 3], needed: 3).toleratedFailures == 0)
    for (online, failures) in [([1, 2], 1), ([1], 0)] as [([UInt32], Int)] {
      let pair = Self.cluster(votes: [1, 1], online: online, needed: 1, options: "two_node: 1")
      #expect(pair.toleratedFailures == failures)
    }
  }

  @Test func `the verdict promises no takeover by a node that Pacemaker lacks`() {
    var pair = Self.cluster(votes: [1, 1], online: [1, 2], needed: 1, options: "two_node: 1")
    pair.offlineInPacemaker = [2]
    #expect(
      pair.verdict
        == ColoredLine(
          "demo: quorate, 2 of 2 nodes online, dos not online in Pacemaker, only dos may fail",
          .yellow))
    var three = Self.cluster(online: [1, 2, 3])
    three.offlineInPacemaker = [3]
    #expect(three.verdict.text.hasSuffix("tres not online in Pacemaker, tolerates 1 node failure"))
    three.offlineInPacemaker = [1, 2, 3]
    #expect(three.verdict.text.hasSuffix("uno, dos and tres not online in Pacemaker"))
  }

  @Test func `the verdict names the node that may fail if not every one may`() {
    #expect(
      Self.cluster(votes: [2, 1], online: [1, 2]).verdict.text
        == "demo: quorate, 2 of 2 nodes online, only dos may fail")
  }

  /// Half of the votes are enough if the tie breaker is among them.
  @Test func `auto_tie_breaker counts for the tolerated failures`() {
    func failures(_ options: String) -> Int? {
      Self.cluster(votes: [1, 2, 1], online: [1, 2, 3], needed: 3, options: options)
        .toleratedFailures
    }
    #expect(failures("") == 0)
    #expect(failures("auto_tie_breaker: 1") == 1)
    #expect(failures("auto_tie_breaker: 1\nauto_tie_breaker_node: 2") == 0)
  }

  @Test func `a cluster with an offline node tolerates fewer failures`() {
    let votes: [UInt32] = [1, 1, 1, 1, 1]
    #expect(Self.cluster(votes: votes, online: [1, 2, 3, 4, 5], needed: 3).toleratedFailures == 2)
    #expect(Self.cluster(votes: votes, online: [1, 3, 4, 5], needed: 3).toleratedFailures == 1)
  }

  @Test(arguments: [false, true])
  func `forcing past an offline node can hang pmxcfs`(isOfProxmox: Bool) throws {
    let cluster = Self.cluster(online: [1, 2])
    let versions = try [7, 8].map { version in
      Configuration(try SetConfigVersion(version).apply(to: cluster.configuration.document))
    }
    let findings = Preflight.findings(
      live: versions[0], candidate: versions[1], in: try #require(cluster.state),
      needsQuorum: isOfProxmox)
    #expect(findings.first { $0.check == .members }?.risk.contains("hang pmxcfs") == isOfProxmox)
  }

  @Test func `wait_for_all is named if it withholds quorum`() throws {
    let cluster = Self.cluster(votes: [1, 1], online: [1], needed: 1, isQuorate: false)
    #expect(cluster.verdict.text.hasSuffix("waiting for all nodes (wait_for_all)"))
    let findings = Preflight.findings(
      live: cluster.configuration, candidate: cluster.configuration, in: try #require(cluster.state)
    )
    #expect(findings.first?.message.contains("wait_for_all") == true)
  }

  @Test func `each node has one row, which names the link that carries the traffic`() throws {
    let lines = try table(Self.cluster(online: [1, 2]))
    #expect(
      lines.map(\.text) == [
        "  id  node  state      version  link 0            link 1",
        "   1  uno   this node  4        10.0.0.1          10.0.1.1",
        "   2  dos   online     4        10.0.0.2 standby  10.0.1.2 active",
        "   3  tres  OFFLINE    -        10.0.0.3          10.0.1.3",
      ])
    #expect(lines.map(\.color) == [nil, nil, nil, .red])
  }

  @Test func `a node that has just left has no working links`() throws {
    let cluster = Self.cluster(online: [1, 2], left: [3])
    #expect(try table(cluster)[3].text.hasSuffix("OFFLINE    4        10.0.0.3          10.0.1.3"))
    let links = LinkListReport(cluster).lines(nil).filter { $0.contains("tres") }
    #expect(links.count == 2 && links.allSatisfy { $0.hasSuffix("the node is offline") })
  }

  /// Returns the cluster with another file, which the daemons have not loaded.
  private func cluster(withFile edit: (String) -> String, isDamaged: Bool = false)
    -> FileWithClusterState
  {
    let running = Self.cluster(online: [1, 2, 3])
    let text = edit(String(decoding: running.configuration.document.bytes, as: UTF8.self))
    return FileWithClusterState(
      path: running.path, configuration: Configuration(Document(Array(text.utf8))),
      state: running.state, reason: nil,
      selection: LinkSelection(of: running.configuration, isDamaged: isDamaged))
  }

  @Test(arguments: [
    ("linknumber: 1", "linknumber: 0", "link 1 runs with priority 9, but the file has 1"),
    ("ring1_addr", "# ring1_addr", "corosync runs link 1, which the file does not have"),
    (
      "version: 2", "version: 2\nlink_mode: active",
      "corosync runs with link_mode passive, but the file has active"
    ),
  ])
  func `the active link is that of the daemon`(old: String, new: String, warning: String) throws {
    let cluster = cluster(withFile: { $0.replacing(old, with: new) })
    #expect(try table(cluster)[2].text.hasSuffix("10.0.0.2 standby  10.0.1.2 active"))
    let lines = LinkListReport(cluster).lines(nil)
    #expect(lines.first?.hasSuffix("failover order: 1, 0") == true)
    #expect(lines.contains { $0.hasPrefix("link 1: priority 9,") })
    #expect(lines.last == "warning: \(warning)")
  }

  @Test func `after a refused reload no link is called active`() throws {
    let cluster = cluster(withFile: { $0 }, isDamaged: true)
    #expect(try table(cluster)[2].text.hasSuffix("10.0.0.2 up  10.0.1.2 up"))
    #expect(!LinkListReport(cluster).lines(nil).contains { $0.contains("carries the traffic") })
  }

  @Test func `a removed node has no row`() throws {
    #expect(try table(Self.cluster(online: [1, 2, 3], left: [4])).count == 4)
  }

  @Test func `a link that is down degrades the cluster`() throws {
    let cluster = Self.cluster(online: [1, 2, 3], hasDownLink: true)
    #expect(cluster.verdict.text.contains("link 1 degraded") && cluster.verdict.color == .yellow)
    #expect(try table(cluster)[2].text.hasSuffix("10.0.0.2 active  10.0.1.2 DOWN"))
  }

  @Test func `a wide terminal has room for long addresses`() throws {
    let cluster = Self.cluster(online: [1, 2, 3], prefix: "fd00:1234:5678::10.0.")
    let running = ClusterStatus.RunningCluster(try #require(cluster.state), cluster.configuration)
    let lines = StatusNodeTable(cluster: cluster, running: running).lines(nil, width: 200)
    #expect(lines[2].text.hasSuffix("fd00:1234:5678::10.0.1.2 active"))
  }

  @Test func `addresses that don't fit 80 columns are left out`() throws {
    let lines = try table(Self.cluster(online: [1, 2, 3], prefix: "fd00:1234:5678::10.0."))
    #expect(lines[2].text == "   2  dos   online     4        standby  active")
  }
}
