import TestSupport
import Testing

extension DeviceTests {
  /// Two nodes with `two_node`, as is usual before a device is added.
  @Suite(
    .deviceLab(
      nodes: 2, DeviceLab.fast, (DeviceLab.provider, DeviceLab.provider + "\n    two_node: 1")))
  struct TwoNodesTests {
    let lab: DeviceLab

    init() throws { lab = try currentLab() }

    private static let alone = Votes(2, of: 2, needed: 1)
    private static let waiting = Votes(2, of: 3, needed: 2)
    private static let complete = Votes(3, of: 3, needed: 2)

    @Test func addingAndRemovingKeepsQuorum() throws {
      let watch = try QuorumWatch(lab)
      let before = try lab.file()
      let added = try lab.add("ffsplit")
      #expect(added.status == 0, "\(added)")
      #expect(added.output.contains("all 2 members run"), "\(added)")
      #expect(added.errors.contains("systemctl enable --now corosync-qdevice"), "\(added)")
      try lab.expect(Self.waiting)
      let waiting = try lab.edit(["qdevice", "show"])
      #expect(waiting.output.contains("NOT registered on this node"), "\(waiting)")

      try lab.startDevices()
      try lab.expect(Self.complete)
      let complete = try lab.edit(["qdevice", "show"])
      #expect(
        complete.lines.dropFirst().prefix(7) == [
          "device:     model net, host 10.10.1.100, port 5403, tls on",
          "algorithm:  ffsplit, tie breaker lowest", "votes:      1",
          "timers:     timeout 2000 ms, sync_timeout 2500 ms", "heuristics: off",
          "running:    registered on this node, alive, casts 1 vote",
          "quorum:     quorate, 3 of 3 votes, 2 needed",
        ], "\(complete)")
      for node in lab.nodes { #expect(try lab.edit(["verify"], on: node).status == 0) }

      let removed = try lab.edit(["qdevice", "remove", "--yes"])
      #expect(removed.status == 0, "\(removed)")
      #expect(removed.errors.contains("systemctl disable --now corosync-qdevice"), "\(removed)")
      // corosync-qdevice finds a device without votes, and ffsplit ends.
      try lab.expect(Self.alone)
      #expect(
        try lab.file().replacing("config_version: 3", with: "")
          == before.replacing("config_version: 1", with: ""))
      for node in lab.nodes { #expect(try lab.edit(["verify"], on: node).status == 0) }
      #expect(try watch.incidents() == [])
      lab.endDevices()
    }

    /// With lms corosync-qdevice keeps running without a device, and uses it when it is back.
    @Test func aDeviceCanComeWhileItsDaemonRuns() throws {
      let watch = try QuorumWatch(lab)
      #expect(try lab.add("lms").status == 0)
      try lab.startDevices()
      try lab.expect(Self.complete)
      let removed = try lab.edit(["qdevice", "remove", "--yes"])
      #expect(removed.status == 0, "\(removed)")
      try lab.expect(Votes(2, of: 2, needed: 2))
      let added = try lab.add("lms")
      #expect(added.status == 0, "\(added)")
      try lab.expect(Self.complete)
      let back = try lab.edit(["qdevice", "remove", "--yes"])
      #expect(back.status == 0, "\(back)")
      // As the program says, two_node takes effect only after corosync-qdevice has ended.
      try lab.expect(Votes(2, of: 2, needed: 2))
      for node in lab.nodes { try lab.cluster.device("stop", node) }
      try lab.expect(Self.alone)
      #expect(try watch.incidents() == [])
    }

    @Test func anotherAlgorithmNeedsAllDaemonsStopped() throws {
      #expect(try lab.add("ffsplit").status == 0)
      try lab.startDevices()
      try lab.expect(Self.complete)
      let watch = try QuorumWatch(lab)
      let set = try lab.edit([
        "qdevice", "set", "--algorithm", "lms", "--force", "device-setting-pending", "--yes",
      ])
      #expect(set.status == 0, "\(set)")
      #expect(set.errors.contains("once it has stopped on all nodes"), "\(set)")
      try lab.cluster.device("stop", "uno")
      try lab.cluster.device("start", "uno")
      #expect(
        try poll(within: .seconds(10)) {
          try lab.cluster.deviceLog(of: "uno").contains {
            $0.contains("Configured algorithm differs in cluster")
          } ? true : nil
        } == true)
      for node in lab.nodes { try lab.cluster.device("stop", node) }
      try lab.startDevices()
      try lab.expect(Self.complete)
      #expect(try watch.incidents() == [])
      #expect(try lab.edit(["qdevice", "remove", "--yes"]).status == 0)
      lab.endDevices()
      try lab.expect(Self.alone)
    }

    @Test func ofTwoNodesTheOneThatIsLeftGoesOnWithTheDevice() throws {
      #expect(try lab.add("ffsplit").status == 0)
      try lab.startDevices()
      try lab.expect(Self.complete)
      try lab.cluster.split(0, ["dos"])
      // Both nodes reach the device's host, and the one with the lowest id gets the vote.
      try lab.expect(quorate: ["uno"])
      try lab.cluster.unsplit(0)
      try lab.expect(Self.complete)
      try lab.cluster.killDaemon("uno")
      try lab.expect(Votes(2, of: 3, needed: 2), on: ["dos"])
      try lab.restart(["uno"])
      try lab.expect(Self.complete)
      let removed = try lab.edit(["qdevice", "remove", "--yes"])
      #expect(removed.status == 0, "\(removed)")
      lab.endDevices()
      try lab.expect(Self.alone)
      // The removal has switched two_node on.
      try lab.cluster.killDaemon("uno")
      try lab.expect(Votes(1, of: 2, needed: 1), on: ["dos"])
      try lab.cluster.startDaemon("uno")
      try lab.expect(Self.alone)
    }

    /// corosync-qnetd can crash while its clients restart, and the lab has to recover as systemd does.
    @Test func theDeviceVotesAfterACrashOfItsServer() throws {
      let pidFile = try "\(lab.cluster.labFolder)/nodes/qnetd/daemon.pid"
      try lab.cluster.require("read -r pid _ <\(pidFile) && kill -s SEGV $pid", on: "qnetd")
      #expect(try lab.add("ffsplit", "--force", "device-host-unreachable").status == 0)
      try lab.startDevices()
      try lab.expect(Self.complete)
      #expect(try lab.edit(["qdevice", "remove", "--yes"]).status == 0)
      lab.endDevices()
      try lab.expect(Self.alone)
    }

    /// Types the commands that `doctor` and `quorum expected` print.
    @Test func theSurvivorBesideADeadDeviceIsToldHowToGetQuorum() throws {
      #expect(try lab.add("ffsplit").status == 0)
      try lab.startDevices()
      try lab.expect(Self.complete)
      try lab.cluster.killDaemon("qnetd")
      try lab.cluster.killDaemon("dos")
      try lab.expect(Votes(1, of: 3, needed: 2, isQuorate: false), on: ["uno"])
      let consent = ["--yes", "--force", "other-partition"]
      let refused = try lab.edit(["quorum", "expected", "1"] + consent)
      #expect(refused.status == 1, "\(refused)")
      let commands = refused.errors.matches(of: /: ((?:corosync-|systemctl ).*)/).map {
        String($0.1)
      }
      try #require(commands.count == 4, "\(refused)")
      // The doctor offers this only if the other machine does not answer.
      try lab.cluster.cut("dos", network: 0)
      let doctor = try lab.edit(["doctor"])
      try lab.cluster.mend("dos", network: 0)
      #expect(doctor.output.contains("\(commands[0]); then: \(commands[1])"), "\(doctor)")
      let words = commands.map { $0.split(separator: " ").map(String.init) }
      #expect(try lab.cluster.run(words[0], on: "uno").status == 0)
      let done = try lab.edit(words[1].dropFirst() + consent)
      #expect(done.lines.last == "done: quorate, 1 of 1 vote, 1 needed", "\(done)")
      try lab.expect(Votes(1, of: 1, needed: 1), on: ["uno"])

      try lab.cluster.startDaemon("qnetd")
      try lab.restart(["dos"])
      try lab.cluster.waitForMembership()
      #expect(try lab.cluster.run(words[2], on: "uno").status == 0)
      for node in lab.nodes { #expect(try lab.cluster.run(words[3], on: node).status == 0) }
      try lab.expect(Self.complete)
      #expect(try lab.edit(["verify"]).status == 0)
      #expect(try lab.edit(["qdevice", "remove", "--yes"]).status == 0)
      lab.endDevices()
      try lab.expect(Self.alone)
    }

    @Test func whatWouldCostQuorumUntilTheDeviceVotesIsRefused() throws {
      try lab.cluster.stopDaemon("dos")
      try lab.expect(Votes(1, of: 2, needed: 1), on: ["uno"])
      let before = try lab.file()
      let away = try lab.add("ffsplit")
      #expect(away.status == 1, "\(away)")
      #expect(away.errors.contains("[members]"), "\(away)")
      #expect(away.errors.contains("[quorum-lost]"), "\(away)")
      let forced = try lab.add("ffsplit", "--force", "members")
      #expect(forced.status == 1, "\(forced)")
      #expect(!forced.errors.contains("[members]"), "\(forced)")
      #expect(forced.errors.contains("the members have 1 vote, and 2 are needed"), "\(forced)")
      #expect(try lab.file() == before)
      try lab.cluster.startDaemon("dos")
      try lab.cluster.waitForMembership()
      try lab.expect(Self.alone)
    }

    @Test func withoutCertificatesItIsRefused() throws {
      let folder = try lab.cluster.configuration(of: "uno").replacing(
        "corosync.conf", with: "qdevice")
      let move = try CommandProcess.run(["mv", folder, folder + ".away"])
      #expect(move.status == 0, "\(move)")
      let before = try lab.file()
      let refused = try lab.add("ffsplit")
      #expect(refused.status == 1, "\(refused)")
      #expect(refused.errors.contains("[device-certificates]"), "\(refused)")
      #expect(refused.errors.contains("/etc/corosync/qdevice/net/nssdb"), "\(refused)")
      let json = try lab.add("ffsplit", "--format", "json")
      #expect(json.output.contains("\"result\" : \"failed\""), "\(json)")
      let plain = try lab.add("ffsplit", "--tls", "off", "--dry-run")
      #expect(plain.status == 0, "\(plain)")
      let forced = try lab.add("ffsplit", "--force", "device-certificates", "--dry-run")
      #expect(forced.status == 0, "\(forced)")
      #expect(try lab.file() == before)
      let back = try CommandProcess.run(["mv", folder + ".away", folder])
      #expect(back.status == 0, "\(back)")
    }

    @Test func aHostThatIsANodeIsRefusedByItsNameToo() throws {
      for host in ["10.10.0.2", "dos", "dos-1"] {
        let adding = ["qdevice", "add", host, "--algorithm", "ffsplit", "--yes"]
        let result = try lab.edit(adding + ["--force", "device-host-unreachable"])
        // The last name has an address on network 1, which is not in the file.
        let isKnown = host != "dos-1"
        #expect(result.errors.contains("is node 'dos' of this cluster") == isKnown, "\(result)")
        if !isKnown {
          #expect(try lab.edit(["qdevice", "remove", "--yes"]).status == 0)
        }
      }
      try lab.expect(Self.alone)
    }
  }
}
