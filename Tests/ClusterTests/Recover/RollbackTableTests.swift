import TestSupport
import Testing

extension JobTests {
  /// Rows of `Tests/Lab/rollbacks`: a rollback costs no member, no quorum and no message.
  @Suite struct RollbackTableTests {
    private func expectNoLoss(rows: [String], labs: Int) throws {
      let script = [Repository.path("Tests/Lab/rollbacks")]
      let result = try CommandProcess.run(
        script + LabCluster.program + rows + ["--labs", "\(labs)"], within: .seconds(3600))
      #expect(result.status == 0, "\(result)")
    }

    @Test func aRollbackOfTheEncryptionCostsNoMember() throws {
      try expectNoLoss(rows: ["plain/cipher/rollback", "plain/key-renew/kill-written"], labs: 2)
    }

    @Test func aRollbackThatWouldRemoveTheOnlyWorkingLinkIsRefused() throws {
      try expectNoLoss(rows: ["plain/link-add/old-link/refused-rollback"], labs: 1)
    }

    @Test(.enabled(if: TestRun.isThorough, "takes half an hour; COROSYNC_LABS=all runs it"))
    func noRollbackCostsAMember() throws {
      try expectNoLoss(rows: ["*"], labs: 4)
    }
  }
}
