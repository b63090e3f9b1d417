import Glibc
import TestSupport
import Testing

extension ClusterTests {
  /// Commands that only read, and changes that don't affect the cluster.
  @Suite(.lab("--shared", "--links", "2")) struct StatusAndVerifyTests {
    let lab: LabCluster
    let live: String

    init() throws {
      lab = try LabCluster.ofSuite
      live = try lab.configuration(of: "uno")
    }

    private struct Status: Decodable {
      let file: String
      let fileVersion: UInt64
      let running: Running

      struct Running: Decodable {
        let configVersion: UInt64
        let localNode: UInt32
        let quorum: Quorum
        let members: [Member]
        let links: [Link]
      }

      struct Quorum: Decodable {
        let quorate: Bool
        let totalVotes: UInt32
        let needed: UInt32
      }

      struct Member: Decodable {
        let nodeid: UInt32
        let name: String
        let joined: Bool
      }

      struct Link: Decodable {
        let link: UInt8
        let nodeid: UInt32
        let connected: Bool
        let address: String
        let port: Int
      }
    }

    private struct Proof: Decodable {
      let verified: Bool
      let configVersion: UInt64
      let failures: [String]
    }

    /// Waits until `status` reports the link from uno to dos on network 1 as up or down.
    private func waitForLink(connected: Bool) throws {
      let seen = try poll(within: .seconds(60)) {
        let status = try decode(Status.self, try lab.edit("status", "--format", "json"))
        let link = status.running.links.first { $0.link == 1 && $0.nodeid == 2 }
        return link?.connected == connected ? true : nil
      }
      if seen == nil {
        throw CommandFailure("link 1 to dos does not become \(connected ? "" : "dis")connected")
      }
    }

    @Test func statusShowsTheClusterBesideTheFile() throws {
      let text = try lab.edit("status", on: "dos")
      #expect(text.status == 0, "\(text)")
      let verdict = ": quorate, 3 of 3 nodes online, tolerates 1 node failure"
      #expect(text.lines.first?.hasSuffix(verdict) == true, "\(text)")
      #expect(text.lines.contains("quorum:    3 of 3 votes, 2 needed"), "\(text)")
      #expect(text.output.contains("10.10.0.1 active  10.10.1.1 standby\n"), "\(text)")
      #expect(text.output.contains("  2  dos   this node  "), "\(text)")
      let status = try decode(Status.self, try lab.edit("status", "--format", "json", on: "dos"))
      #expect(status.file == "/etc/corosync/corosync.conf")
      #expect(status.running.localNode == 2)
      #expect(status.running.configVersion == status.fileVersion)
      #expect(status.running.quorum.quorate && status.running.quorum.needed == 2)
      #expect(status.running.members.map { $0.name } == ["uno", "dos", "tres"])
      #expect(!status.running.members.contains { !$0.joined })
      #expect(status.running.links.map { $0.nodeid } == [1, 1, 3, 3])
      #expect(status.running.links.map { $0.port } == [5405, 5406, 5405, 5406])
      #expect(!status.running.links.contains { !$0.connected })
      #expect(status.running.links.map { $0.address }.first == "10.10.0.1")
    }

    @Test func verifyFindsAValueThatIsNotTheFiles() throws {
      let good = try lab.edit("verify")
      #expect(good.status == 0, "\(good)")
      #expect(good.output.hasPrefix("verified: 3 members run config_version "))
      #expect(try lab.edit("set", "totem.token", "4100", "-y").status == 0)
      let set = ["corosync-cmapctl", "-s", "totem.token", "u32", "4200"]
      #expect(try lab.run(set).status == 0)
      let bad = try lab.edit("verify")
      #expect(bad.status == 1)
      #expect(
        bad.lines == [
          "error: the running value of \"totem.token\" differs from the file",
          "to load the values of the file: corosync-edit reload",
        ]
      )
      let proof = try decode(Proof.self, try lab.edit("verify", "--format", "json"))
      #expect(!proof.verified && proof.failures.count == 1)
      // This reload still computes the pings from the map's token; only the next one uses the
      // file's.
      #expect(try lab.run(["corosync-cfgtool", "-R"]).status == 0)
      let late = try lab.edit("verify")
      let prefix = "error: link "
      #expect(late.lines.map { $0.hasPrefix(prefix) } == [true, true], "\(late)")
      let reloaded = try lab.edit("reload")
      #expect(reloaded.status == 0, "\(reloaded)")
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func verifyFindsAKeyThatTheFileDoesNotHave() throws {
      let set = ["corosync-cmapctl", "-s", "totem.max_network_delay", "u32", "60"]
      #expect(try lab.run(set).status == 0)
      let bad = try lab.edit("verify")
      #expect(bad.status == 1)
      #expect(
        bad.lines == [
          "error: \"totem.max_network_delay\" is set in the running corosync, but not in the file",
          "to load the values of the file: corosync-edit reload",
        ])
      #expect(try lab.edit("reload").status == 0)
      #expect(try lab.value("totem.max_network_delay", on: "uno") == nil)
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func aValueForTheNextStartHoldsUpNoChange() throws {
      #expect(try lab.edit("set", "totem.netmtu", "1400", "--yes").status == 0)
      let next = try lab.edit("set", "totem.token", "4300", "--yes")
      #expect(next.status == 0, "\(next)")
      let verify = try lab.edit("verify")
      #expect(verify.status == 1)
      #expect(
        verify.lines == [
          "error: \"totem.netmtu\" takes effect only after a restart",
          "to restart: corosync-edit restart --if-needed",
        ])
      #expect(try lab.edit("unset", "totem.netmtu", "--yes").status == 0)
      #expect(try lab.edit("verify").status == 0)
    }

    /// The daemon stores these keys, but nothing reads them.
    @Test(arguments: ["amf.mode", "stray", "pload.count"])
    func aKeyThatNothingReadsHoldsUpNoChange(key: String) throws {
      let set = try lab.edit("set", key, "7", "--yes", "--force", "key-not-read")
      #expect(set.status == 0, "\(set)")
      #expect(try lab.edit("verify").status == 0)
      let unset = try lab.edit("unset", key, "--yes")
      #expect(unset.status == 0, "\(unset)")
    }

    @Test func aChangeWithoutReloadIsOnlyWritten() throws {
      let reloads = try lab.reloads(of: "uno")
      let result = try lab.edit("set", "totem.join", "77", "--yes", "--no-reload")
      #expect(result.status == 0, "\(result)")
      #expect(result.output.contains("not loaded: --no-reload was given"), "\(result)")
      #expect(try lab.reloads(of: "uno") == reloads)
      #expect(try lab.value("totem.join", on: "uno") == nil)
      let verify = try lab.edit("verify")
      #expect(verify.status == 1)
      #expect(verify.output.contains("runs config_version"), "\(verify)")
      let next = try lab.edit("set", "totem.join", "78", "--yes")
      #expect(next.status == 1, "\(next)")
      #expect(next.errors.contains("--force version"), "\(next)")
      #expect(try lab.run(["corosync-cfgtool", "-R"]).status == 0)
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func aFileThatIsNotTheDaemonsIsOnlyWritten() throws {
      let folder = try CommandFolder()
      let file = try folder.write("other.conf", try CommandFile.text(live))
      let reloads = try lab.reloads(of: "uno")
      let result = try lab.edit("set", "totem.token", "9000", "--yes", "--file", file)
      #expect(result.status == 0, "\(result)")
      #expect(
        result.output.contains("the running corosync uses /etc/corosync/corosync.conf"),
        "\(result)")
      #expect(try CommandFile.text(file).contains("token: 9000"))
      #expect(try lab.reloads(of: "uno") == reloads)
      #expect(try lab.edit("verify", "--file", file).status == 3)
    }

    @Test func aLinkThatIsDownIsForcedByItsName() throws {
      try lab.cut("dos", network: 1)
      try waitForLink(connected: false)
      let refused = try lab.edit("set", "totem.merge", "250", "--yes")
      #expect(refused.status == 1, "\(refused)")
      #expect(refused.errors.contains("link 1 to dos is not connected [links]"))
      let forced = try lab.edit("set", "totem.merge", "250", "--yes", "--force", "links")
      #expect(forced.status == 0, "\(forced)")
      #expect(try lab.edit("verify").status == 1)
      let warning = try lab.edit("verify", "--format", "nagios")
      #expect(warning.status == 1, "\(warning)")
      let start = "COROSYNC WARNING - link 1 to dos is not connected | members=3;;;0;3 "
      #expect(warning.lines == ["\(start)votes=3;;2:;0;3 links=3;;;0;4 problems=1;;;0"])
      let metrics = try lab.edit("verify", "--format", "prometheus")
      #expect(metrics.status == 0, "\(metrics)")
      #expect(
        metrics.lines.contains("corosync_link_connected{link=\"1\",node=\"dos\",nodeid=\"2\"} 0"))
      #expect(metrics.lines.contains("corosync_problems 1"), "\(metrics)")
      for name in ["latency_seconds", "mtu_bytes", "pings_total", "pings_lost_total", "down_total"]
      {
        #expect(metrics.output.contains("corosync_link_\(name){link=\"0\",node=\"dos\""), "\(name)")
      }
      try lab.mend("dos", network: 1)
      try waitForLink(connected: true)
      #expect(try lab.edit("verify").status == 0)
      #expect(
        try lab.edit("verify", "--format", "nagios").output.hasPrefix("COROSYNC OK - 3 members"))
    }

    private static let hasPromtool = access("/usr/bin/promtool", X_OK) == 0

    @Test(.enabled(if: hasPromtool, "promtool is not installed; it is in the package prometheus"))
    func prometheusTakesTheMetrics() throws {
      let metrics = try lab.edit("verify", "--format", "prometheus")
      let check = try CommandProcess.run(
        ["promtool", "check", "metrics"], input: metrics.outputBytes)
      #expect(check.status == 0 && check.everything.isEmpty, "\(check)\n\(metrics)")
    }

    @Test func aNodeThatIsAwayIsForcedByItsName() throws {
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let before = try CommandFile.identity(of: live)
      let refused = try lab.edit("set", "totem.downcheck", "1100", "--yes")
      #expect(refused.status == 1, "\(refused)")
      #expect(refused.errors.contains("tres is not a member [members]"))
      #expect(try CommandFile.identity(of: live) == before)
      let forced = try lab.edit("set", "totem.downcheck", "1100", "--yes", "--force", "members")
      #expect(forced.status == 0, "\(forced)")
      let verify = try lab.edit("verify")
      #expect(verify.status == 1)
      let more = "  to find out more: corosync-edit doctor tres"
      #expect(verify.lines == ["error: tres is offline", more])
      let critical = try lab.edit("verify", "--format", "nagios")
      #expect(critical.status == 2, "\(critical)")
      #expect(critical.output.hasPrefix("COROSYNC CRITICAL - tres is offline | members=2;;;0;3 "))
      try lab.startDaemon("tres")
      try lab.waitForMembership()
      #expect(try lab.edit("verify", on: "tres").status == 0)
    }
  }
}
