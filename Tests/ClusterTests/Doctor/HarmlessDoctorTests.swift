import TestSupport
import Testing

extension PlainClusterTests {
  /// Situations in which the obvious advice would harm a cluster that works.
  @Suite(.lab("--ssh")) struct HarmlessDoctorTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @Test func aPortAtAnotherAddressIsNoFault() throws {
      try lab.holding("socket.AF_INET", #"("127.0.0.1", 5405)"#, on: "uno") {
        let result = try lab.edit("doctor")
        #expect(result.status == 0, "\(result)")
      }
    }

    @Test func aChangeThatARestartHasInterruptedIsRecovered() throws {
      let before = unversioned(try lab.commonFile())
      let set = try lab.edit("set", "totem.token", "4000", "--yes", "--confirm-within", "5m")
      try #require(set.status == 0, "\(set)")
      try lab.crash("dos")
      try lab.startDaemon("dos")
      try lab.waitForMembership()
      // Without ssh the other nodes can't start the guard of dos again.
      let rollback = try lab.start(LabCluster.program + ["rollback"], on: "uno")
      let isBack = try poll(within: .seconds(60)) {
        try lab.value("totem.token", on: "uno") != "4000" ? true : nil
      }
      try #require(isBack == true, "\(rollback.errorsSoFar)")
      try lab.ssh("start", "dos")
      for node in ["uno", "dos"] {
        let result = try lab.edit("doctor", on: node)
        #expect(result.firstFinding.contains("was left unfinished"), "\(result)")
        #expect(result.nextStep.hasSuffix("corosync-edit recover"), "\(result)")
        #expect(!result.output.contains("sync --from"), "\(result)")
      }
      let recovered = try lab.edit("recover", on: "dos")
      #expect(recovered.output.contains("the old content is restored"), "\(recovered)")
      _ = try rollback.wait()
      #expect(unversioned(try lab.commonFile()) == before, "\(recovered)")
    }

    @Test func aRemovedNodeIsNotToldToFetchTheFile() throws {
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let removed = try lab.edit("node", "remove", "tres", "--with-files", "--yes")
      try #require(removed.status == 0, "\(removed)")
      let result = try lab.edit("doctor", on: "tres")
      #expect(result.firstFinding.contains("is not in a cluster"), "\(result)")
      #expect(!result.output.contains(/--fix|sync --from/), "\(result)")
    }
  }
}
