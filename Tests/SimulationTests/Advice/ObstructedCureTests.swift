import Synchronization
import TestSupport
import Testing

/// States in which the obvious next step would be refused, fail, or undo the one before it.
@Suite(.slowInDebugBuild) struct ObstructedCureTests {
  /// A broken cluster with one more fault, on which `doctor` is first asked at a desk.
  private struct Obstruction: Trouble {
    let cluster: BrokenCluster
    var desk = 0
    var fault: (inout Site) -> Void = { _ in }

    var seed: UInt64 { cluster.seed }
    var description: String { cluster.description }
    var machineCount: Int { cluster.machineCount }
    var faultCount: Int { cluster.machineCount + 1 }

    func begin(in simulation: AdviceSimulation) -> AdviceFollower.Reply? {
      _ = cluster.breakDown(in: simulation)
      simulation.world.state.withLock { state in
        guard var site = state.site else { return }
        fault(&site)
        state.site = site
      }
      return simulation.run(TypedCommand("corosync-edit doctor", on: Site.name(of: desk)))
    }
  }

  /// Returns a cluster of a kind in which nothing is broken yet.
  private func healthy(where isWanted: (BrokenCluster) -> Bool) throws -> BrokenCluster {
    var cluster = try BrokenCluster.first(after: "daemonStopped 1") { cluster in
      cluster.past == nil && cluster.hasVersions && !cluster.usesUdpu && isWanted(cluster)
    }
    cluster.machines[0].runs = .current
    return cluster
  }

  /// Returns the first report and the changes that the operator types, in each session.
  private func sessions(of trouble: Obstruction) throws -> [(report: String, typed: [String])] {
    let transcripts = try trouble.followAdvice()
    try #require(!transcripts.isEmpty)
    return transcripts.map { transcript in
      let report = transcript.prefix { !$0.hasPrefix("(exit") }.joined(separator: "\n")
      let typed = transcript.filter { $0.contains(#/^node\d# /#) && !$0.hasSuffix("doctor") }
      return (report, typed)
    }
  }

  @Test func `a log file is corrected before the repair`() throws {
    let cluster = BrokenCluster(nodes: 3, seed: 1) { $0.machines[2].runs = nil }
    let trouble = Obstruction(cluster: cluster) { $0.machines[2].hasUnwritableLog = true }
    for (report, typed) in try sessions(of: trouble) {
      #expect(report.contains("make the file writable") && !report.contains("--fix"), "\(report)")
      #expect(typed == ["node1# corosync-edit doctor --fix"])
    }
  }

  @Test func `a node gets certificates while another one is dead`() throws {
    var cluster = try healthy { $0.hasDevice && $0.machines.count == 4 && !$0.isOnPmxcfs }
    cluster.machines[1].hasCertificates = false
    cluster.machines[3].isDead = true
    cluster.machines[3].runs = nil
    cluster.machines[3].hasSSH = false
    cluster.machines[3].links = cluster.machines[3].links.map { _ in .cableCut }
    let sessions = try sessions(of: Obstruction(cluster: cluster))
    #expect(sessions.allSatisfy { $0.report.contains("scp -rp") }, "\(sessions)")
    #expect(sessions.contains { $0.typed.contains { $0.contains("nssdb node2:") } }, "\(sessions)")
  }

  @Test func `a failed pmxcfs is restarted before a move`() throws {
    var cluster = try healthy { $0.isOnPmxcfs && $0.linkCount == 2 && $0.machines.count == 3 }
    cluster.machines[1].links[0] = .moved
    let trouble = Obstruction(cluster: cluster, desk: 1) { site in
      site.machines[1].isPmxcfsHung = true
      site.machines[1].doesHungPmxcfsAnswer = true
    }
    for (_, typed) in try sessions(of: trouble) {
      #expect(typed.first == "node2# systemctl restart pve-cluster", "\(typed)")
      #expect(typed.contains { $0.contains("link move") }, "\(typed)")
    }
  }

  @Test func `a move takes the file of the side that a repair takes`() throws {
    let cluster = BrokenCluster(nodes: 2, seed: 1) { cluster in
      cluster.machines[0].file = .newer
      cluster.machines[0].runs = .newer
      cluster.machines[0].links = [.moved]
    }
    for transcript in try Obstruction(cluster: cluster).followAdvice() {
      #expect(!transcript.contains { $0.contains("restarts on node2") }, "\(transcript)")
      let warning = "node1 has other settings, which are replaced: totem.token"
      #expect(transcript.contains { $0.contains(warning) }, "\(transcript)")
    }
  }

  @Test func `a machine that only an unloaded edit lists is sent to a member`() throws {
    let cluster = BrokenCluster(nodes: 3, seed: 1) { cluster in
      for node in 0...1 { cluster.machines[node].runs = .fewerNodes }
      for node in 0...2 { cluster.machines[node].file = .moreVotes }
      cluster.machines[2].runs = nil
    }
    for (report, _) in try sessions(of: Obstruction(cluster: cluster, desk: 2)) {
      #expect(!report.contains("cluster of its own") && !report.contains("--fix"), "\(report)")
    }
  }
}
