import Glibc
import TestSupport
import Testing

/// The fields of a result that these tests compare.
private struct Answer: Decodable {
  let result: String
  let reasons: [String]
  let warnings: [String]?
  let version: Int?
}

private let move = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
private let json = ["--format", "json"]

extension MovingClusterTests {
  /// New networks that don't work, or only seem not to.
  struct NewNetworkTests {
    @Test func aNodeInAnotherVLANIsRefusedWithNothingWritten() throws {
      let lab = try LabCluster.withSSH(["--ipv6"])
      let before = try lab.commonFile()
      let folder = try CommandFolder()
      let wanted = try folder.write("wanted.conf", before.replacing("10.10.0.", with: "10.10.1."))
      try lab.split(1, ["tres"])
      for command in [
        move, move + ["--dry-run"], ["link", "add", "--network", "fd00:10:1::/64", "--yes"],
        ["apply", wanted, "--in-steps", "--yes"],
      ] {
        let result = try lab.edit(command + json)
        #expect(result.status == 1 && result.errors.contains("[links]"), "\(result)")
        let reasons = try decode(Answer.self, result).reasons.joined(separator: "\n")
        #expect(reasons.ranges(of: "tres").count == 1 && !reasons.contains("dos"), "\(result)")
      }
      #expect(try lab.commonFile() == before)
      #expect(try lab.reloads(of: "uno") == 0)
    }

    /// Logins take most of the time until a refusal.
    @Test func aRefusalTakesOneLoginOnEachNode() throws {
      let lab = try LabCluster.withSSH()
      let log = "\(try lab.labFolder)/nodes/dos/sshd.out"
      func logins() throws -> Int { try CommandFile.text(log).ranges(of: "Accepted ").count }
      try lab.split(1, ["tres"])
      for command in [move, ["link", "add", "--network", "10.10.1.0/24", "--yes"]] {
        let before = try logins()
        let result = try lab.edit(command)
        #expect(result.status == 1 && result.errors.contains("[links]"), "\(result)")
        #expect(try logins() == before + 1, "\(command)")
      }
    }

    /// Only neighbor resolution tells these two networks apart.
    @Test(arguments: ["10.10.1.0/24", "fd00:10:1::/64"])
    func aFirewallIsNotTakenForADeadNetwork(network: String) throws {
      let lab = try LabCluster.withSSH(["--ipv6"])
      let add = ["link", "add", "--network", network, "--dry-run"]
      let ports = "oifname { uno-1, dos-1, tres-1 }"
      try lab.filter(
        ["icmp type echo-request", "icmpv6 type echo-request", "tcp dport 22"]
          .map { "\(ports) \($0) drop" })
      let filtered = try lab.edit(add)
      #expect(filtered.status == 0, "\(filtered)")
      try lab.filter(["\(ports) drop"])
      let dead = try lab.edit(add)
      #expect(dead.status == 1 && dead.errors.contains("[links]"), "\(dead)")
    }

    /// Rules for the switch that keep pings and TCP from some nodes on network 1.
    private func firewall(_ ports: String) -> [String] {
      ["icmp type echo-request", "tcp dport 22"].map { "oifname { \(ports) } \($0) drop" }
    }

    @Test func oneNodeWithoutAFirewallIsNoReasonToRefuse() throws {
      let lab = try LabCluster.withSSH()
      try lab.filter(firewall("uno-1, dos-1"))
      let result = try lab.edit(move + json)
      let warnings = try decode(Answer.self, result).warnings ?? []
      #expect(result.status == 0, "\(result)")
      #expect(warnings.isEmpty, "\(result)")
    }

    /// In a routed mesh, the nodes share a prefix although some are not neighbors.
    @Test func aNodeBehindARouterIsNotAskedForWithARP() throws {
      let lab = try LabCluster.withSSH()
      try lab.require("ip route add 10.10.1.3/32 via 10.10.1.2", on: "uno")
      try lab.require("ip route add 10.10.1.1/32 via 10.10.1.2", on: "tres")
      try lab.filter(
        firewall("uno-1, dos-1, tres-1") + [
          "iifname uno-1 oifname tres-1 drop", "iifname tres-1 oifname uno-1 drop",
        ])
      let unrouted = try lab.edit(move + ["--dry-run"])
      #expect(unrouted.status == 1 && !unrouted.errors.contains("ARP"), "\(unrouted)")
      try lab.require(
        "cd /proc/sys/net/ipv4; echo 1 >ip_forward; echo 0 | tee conf/*/send_redirects", on: "dos")
      let result = try lab.edit(move + ["--dry-run"])
      #expect(result.status == 0, "\(result)")
    }

    @Test func aNeighborOutsideThePrefixIsAskedForWithARP() throws {
      let lab = try LabCluster.withSSH()
      var addresses: [String] = []
      for (number, node) in zip(1..., ["uno", "dos", "tres"]) {
        try lab.require("ip address add 10.10.7.\(number)/32 dev net1", on: node)
        try lab.require("ip route add 10.10.7.0/24 dev net1", on: node)
        addresses.append("nodelist.node[name=\(node)].ring1_addr=10.10.7.\(number)")
      }
      try lab.filter(firewall("uno-1, dos-1, tres-1"))
      let filtered = try lab.edit(["set", "--dry-run"] + addresses)
      #expect(filtered.status == 0, "\(filtered)")
      try lab.split(1, ["tres"])
      let dead = try lab.edit(["set", "--dry-run"] + addresses)
      #expect(dead.status == 1 && dead.errors.contains("[links]"), "\(dead)")
    }

    @Test func jumboFramesThatCannotBeMeasuredNeedForce() throws {
      let lab = try LabCluster.withSSH()
      for node in ["uno", "dos", "tres"] {
        // The switch has no jumbo frames, so ssh needs small segments.
        try lab.require("ip route replace 10.10.0.0/24 dev net0 advmss 1400", on: node)
        try lab.require("ip link set net0 mtu 9000", on: node)
      }
      try lab.filter(["icmp type echo-request drop"])
      let change = ["set", "totem.knet_mtu", "9000", "--dry-run"]
      let refused = try lab.edit(change)
      #expect(refused.status == 1 && refused.errors.contains("[knet-mtu-unmeasured]"), "\(refused)")
      let forced = try lab.edit(change + ["--force", "knet-mtu-unmeasured"])
      #expect(forced.status == 0, "\(forced)")
    }

    @Test func aFullRestartRehearsesTheNewAddresses() throws {
      let lab = try LabCluster.withSSH()
      let folder = try CommandFolder()
      // No reload can switch the cipher off while the hash stays on.
      let moved = try lab.commonFile().replacing("10.10.0.", with: "10.10.1.")
        .replacing("aes256", with: "none")
      try lab.filter(["iifname uno-1 oifname dos-1 udp dport 5405 drop"])
      let result = try lab.edit(
        "apply", folder.write("moved.conf", moved), "--restart", "--dry-run")
      #expect(result.status == 1 && result.errors.contains("between uno and dos"), "\(result)")
    }

    @Test func aReloadSaysWhatItCouldNotTest() throws {
      let lab = try LabCluster.withSSH()
      let written = try lab.commonFile()
        .replacing("totem {", with: "totem {\n  knet_mtu: 1400")
        .replacing("config_version: 1", with: "config_version: 2")
      for node in ["uno", "dos", "tres"] {
        try CommandFile.write(Array(written.utf8), to: lab.configuration(of: node))
      }
      try lab.filter(["icmp type echo-request drop"])
      let result = try lab.edit(["reload"] + json)
      let warnings = try decode(Answer.self, result).warnings ?? []
      #expect(result.status == 0, "\(result)")
      #expect(warnings.contains { $0.contains("knet_mtu 1400 could not be tested") }, "\(result)")
    }

    @Test func aMoveWhoseFirstStepFailsBlocksNothing() throws {
      let lab = try LabCluster.withSSH(["--networks", "3"])
      let before = try lab.commonFile()
      try lab.split(1, ["tres"])
      let failed = try lab.edit(move + json + ["--force", "links", "--timeout", "8"])
      let answer = try decode(Answer.self, failed)
      #expect(failed.status == 4 && answer.reasons.count == 1 && answer.version == 3, "\(failed)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
      let corrected = try lab.edit("link", "move", "0", "--network", "10.10.2.0/24", "--yes")
      #expect(corrected.status == 0, "\(corrected)")
    }

    /// The test runs the printed command.
    @Test func aNodeThatMissedAForcedMoveIsBroughtBack() throws {
      let lab = try LabCluster.withSSH()
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let moved = try lab.leavingOut("tres") { try lab.edit(move + ["--force", "members"]) }
      let advice = try #require(
        moved.errors.firstMatch(of: /tres .*: corosync-edit (.+)/), "\(moved)")
      let repair = try lab.edit(advice.1.split(separator: " ").map(String.init) + ["--yes"])
      #expect(moved.status == 0 && repair.status == 0, "\(moved) \(repair)")
      #expect(try lab.commonFile().contains("10.10.1.3"))
    }
  }

  /// Failures in a cluster with the real pmxcfs.
  @Suite(.needsPmxcfs)
  struct ProxmoxFailureTests {
    private func sharedFile(_ lab: LabCluster) throws -> String {
      try lab.run(["cat", "/etc/pve/corosync.conf"], on: "dos").output
    }

    /// The new network dies between the write and the reload of the last step.
    @Test func aRollbackThatRestoresQuorumEndsWithExitCode4() throws {
      let lab = try LabCluster.withSSH(["--like-hosts"])
      let own = try lab.configuration(of: "dos")
      let program = try lab.start(LabCluster.program + move + json, on: "uno")
      let deadline = ContinuousClock.now + LabCluster.commandLimit
      while try !CommandFile.text(own).contains("config_version: 5") {
        try #require(ContinuousClock.now < deadline)
        usleep(200)
      }
      kill(program.id, SIGSTOP)
      try lab.filter(["iifname { uno-1, dos-1, tres-1 } drop"])
      kill(program.id, SIGCONT)
      let result = try program.wait(within: LabCluster.commandLimit)
      let answer = try decode(Answer.self, result)
      #expect(result.status == 4 && answer.result == "rolled-back", "\(result)")
      #expect(answer.reasons.count == 1 && answer.version == 6, "\(result)")
      #expect(try sharedFile(lab) == lab.commonFile())
      let back = try lab.edit("recover", "--back")
      #expect(back.status == 0, "\(back)")
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func aChangeFromAMemberWithoutPmxcfsIsLeftToAnother() throws {
      // A member that is no Proxmox VE host knows no management addresses.
      let lab = try LabCluster.withSSH(["--pmxcfs"])
      let change = ["set", "totem.token", "4000", "--yes"]
      let before = try lab.commonFile()
      try lab.require("systemctl stop pve-cluster", on: "uno")
      #expect(try lab.edit(change).status == 2)
      try lab.require("find /var/lib/pve-cluster -type f -delete", on: "uno")
      let refused = try lab.edit(change)
      #expect(refused.status == 1 && refused.errors.contains("dos"), "\(refused)")
      #expect(try lab.commonFile() == before)
      let result = try lab.edit(change, on: "dos")
      #expect(result.status == 0, "\(result)")
      #expect(try sharedFile(lab) == lab.commonFile())
    }
  }
}
