import TestSupport
import Testing

extension PlainClusterTests {
  /// Settings that a reload accepts, and that do harm at the next failure.
  @Suite struct HarmfulSettingTests {
    private static let pair = ["uno", "dos"]

    private func expectRefusal(of words: [String], as id: String, in lab: LabCluster) throws {
      let result = try lab.edit(words + ["--yes"])
      #expect(result.status == 1 && result.errors.contains("[\(id)]"), "\(result)")
    }

    /// Checks that `set` and `apply` refuse, and that the forced change can be undone and redone.
    private func check(_ settings: [String], as id: String, in lab: LabCluster, of nodes: [String])
      throws
    {
      let before = try lab.commonFile(of: nodes)
      let folder = try CommandFolder()
      let new = folder["new.conf"]
      try expectRefusal(of: ["set"] + settings, as: id, in: lab)
      #expect(try lab.edit(["set"] + settings + ["--force", id, "--output", new]).status == 0)
      try expectRefusal(of: ["apply", new], as: id, in: lab)
      #expect(try lab.commonFile(of: nodes) == before)

      let commands = [
        ["apply", new, "--force", id], ["restore", "last"], ["restore", "last", "--force", id],
        ["restore", "last"],
      ]
      for command in commands {
        let result = try lab.edit(command + ["--yes"])
        #expect(result.status == 0, "\(result)")
      }
      #expect(try unversioned(lab.commonFile(of: nodes)) == unversioned(before))
    }

    @Test func everyNodeAcceptsOnlyTheForcedChangeAndItsRestore() throws {
      let lab = try LabCluster.withSSH(["--links", "2"])
      defer { lab.takeDown() }
      let ping = "totem.interface[linknumber=0].knet_ping"
      let cases = [
        (["totem.block_unlisted_ips=off"], "value-ignored"),
        (["quorum.expected_votes=4"], "no-node-can-fail"),
        (["\(ping)_interval=1000", "\(ping)_timeout=10000"], "slow-failover"),
      ]
      for (settings, id) in cases { try check(settings, as: id, in: lab, of: ClusterTests.nodes) }
    }

    @Test func syncSpreadsAnEditByHandOnlyIfForced() throws {
      let lab = try LabCluster.withSSH()
      defer { lab.takeDown() }
      let edited = try lab.commonFile()
        .replacing(/config_version: \d+/, with: "config_version: 9\nblock_unlisted_ips: off")
      try CommandFile.write(Array(edited.utf8), to: lab.configuration(of: "uno"))
      try expectRefusal(of: ["sync", "--from", "uno"], as: "value-ignored", in: lab)
      let result = try lab.edit("sync", "--from", "uno", "--force", "value-ignored", "--yes")
      #expect(result.status == 0, "\(result)")
      #expect(try lab.commonFile().contains("block_unlisted_ips: off"))
    }

    @Test func aWrongHostIsRefusedWhileTheDeviceHasNoVote() throws {
      let device = "device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.10.0.100\n}\n}"
      let provider = "provider: corosync_votequorum"
      let file = try LabCluster.configuration(["--nodes", "2"])
        .replacing(provider, with: "\(provider)\n\(device)").replacing(/two_node: 1/, with: "")
      let lab = try LabCluster.withSSH(["--nodes", "2"], file: file)
      defer { lab.takeDown() }
      let change = ["qdevice", "set", "--host", "10.10.0.99"]
      try expectRefusal(of: change, as: "device-host-unreachable", in: lab)
      #expect(try lab.edit("set", "totem.token", "5000", "--yes").status == 0)
    }

    @Test(.needsPmxcfs) func twoNodeIsRefusedOnProxmox() throws {
      let lab = try LabCluster.withSSH(["--like-hosts", "--nodes", "2"])
      defer { lab.takeDown() }
      try expectRefusal(of: ["quorum", "set", "two_node=1"], as: "two-node-on-proxmox", in: lab)
      try check(["quorum.two_node=1"], as: "two-node-on-proxmox", in: lab, of: Self.pair)
    }

    @Test func aTieBreakerChangesOnlyWithARestart() throws {
      let provider = "provider: corosync_votequorum"
      let file = try LabCluster.configuration(["--nodes", "2"])
        .replacing(provider, with: "\(provider)\nauto_tie_breaker: 1")
        .replacing(/two_node: 1/, with: "")
      let lab = try LabCluster.withSSH(["--nodes", "2"], file: file)
      defer { lab.takeDown() }
      let change = ["quorum", "set", "auto_tie_breaker_node=highest"]
      try expectRefusal(of: change, as: "tie-breaker-pending", in: lab)
      let folder = try CommandFolder()
      let new = try folder.write(
        "new.conf", file.replacing(provider, with: "\(provider)\nauto_tie_breaker_node: highest"))
      try expectRefusal(of: ["apply", new], as: "tie-breaker-pending", in: lab)

      let result = try lab.edit(change + ["--restart", "--yes"])
      #expect(result.status == 0 && !result.errors.contains("tie-breaker-pending"), "\(result)")
      try lab.cut("dos", network: 0)
      let quorate = try poll(within: .seconds(40)) { () -> [String]? in
        let views = try Self.pair.map { try lab.run(["corosync-quorumtool", "-s"], on: $0).output }
        guard views.allSatisfy({ $0.contains(/Nodes: +1/) }) else { return nil }
        return zip(Self.pair, views).filter { $1.contains(/Quorate: +Yes/) }.map(\.0)
      }
      #expect(quorate == ["dos"])
    }
  }
}
