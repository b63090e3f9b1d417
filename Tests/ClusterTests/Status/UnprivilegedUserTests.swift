import TestSupport
import Testing

@Suite(.needsLab, .lab("--nodes", "1")) struct UnprivilegedUserTests {
  @Test(arguments: ["history", "recover", "confirm"])
  func rootsJournalIsNotTakenForEmpty(command: String) throws {
    // A node that has never been changed has no journal.
    try LabCluster.ofSuite.require("install -d -m 0700 /var/lib/corosync-edit")
    let nobody = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]
    let words = try nobody + ["env", "HOME=/nonexistent"] + LabCluster.program + [command]
    let result = try LabCluster.ofSuite.run(words)
    #expect(result.status != 0 && result.errors.contains("only root can read"), "\(result)")
  }
}
