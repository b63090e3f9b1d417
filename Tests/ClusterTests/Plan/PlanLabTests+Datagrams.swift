import TestSupport
import Testing

extension PlanLabTests {
  /// Changes in a cluster with transport udpu.
  @Suite(.lab("--shared") { $0.transport("udpu") }) struct UdpuTests {
    @Test(arguments: TestRun.sample(ChangeKind.udpu, every: 6))
    func thePlanSaysWhatTheDaemonsDo(_ kind: ChangeKind) throws {
      try expectEffect(kind, in: LabCluster.ofSuite).undo(kind)
    }
  }

  /// Changes in a cluster with transport udp.
  @Suite(
    .enabled(if: TestRun.isThorough, "takes a minute; COROSYNC_LABS=all runs it"),
    .lab("--shared") { $0.transport("udp") }) struct UdpTests
  {
    @Test(arguments: ChangeKind.udp)
    func thePlanSaysWhatTheDaemonsDo(_ kind: ChangeKind) throws {
      try expectEffect(kind, in: LabCluster.ofSuite).undo(kind)
    }
  }

  /// The map always shows `downcheck`; this test shows that the daemon uses it.
  @Suite(.lab("--shared") { $0.transport("udpu").totem("downcheck: 60000") })
  struct DowncheckTests {
    @Test func aReloadedIntervalFindsALostInterface() throws {
      let lab = try LabCluster.ofSuite
      let live = try lab.configuration(of: "uno")
      let file = LabFile(text: try CommandFile.text(live)).replacing("60000", with: "300")
      try CommandFile.write(Array(file.version(2).text.utf8), to: live)
      #expect(try lab.run(["corosync-cfgtool", "-R"]).status == 0)
      // A node checks its interface only while it is alone.
      for node in ["dos", "tres"] { try lab.stopDaemon(node) }
      #expect(try isLogged("Sync members[1]: 1", in: lab))
      #expect(try lab.run(["ip", "link", "set", "net0", "down"]).status == 0)
      #expect(try isLogged("The network interface is down", in: lab))
    }

    /// True if the log of the first node has a text in time.
    private func isLogged(_ text: String, in lab: LabCluster) throws -> Bool {
      try poll(within: .seconds(60)) {
        try DaemonPicture(of: lab).log.contains { $0.contains(text) } ? true : nil
      } ?? false
    }
  }
}
