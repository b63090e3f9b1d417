import TestSupport
import Testing

@Suite(.needsLab) struct ForcedRenameTests {
  /// The device's certificate has the old name, so the first node to restart loses its vote.
  @Test func theCheckThatWasForcedDoesNotRefuseTheRollback() throws {
    let nodes = ["uno", "dos"]
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"])
    try #require(try lab.edit("qdevice", "add", "10.10.0.100", "--yes").status == 0)
    for node in nodes { _ = try lab.run(["systemctl", "start", "corosync-qdevice"], on: node) }
    _ = try lab.run(["sleep", "5"])
    let before = try lab.commonFile(of: nodes)
    let result = try lab.edit(
      "set", "totem.cluster_name", "other", "--restart", "--yes", "--timeout", "20", "--force",
      "device-certificate-outdated")
    #expect(result.status == 4, "\(result)")
    #expect(try unversioned(lab.commonFile(of: nodes)) == unversioned(before))
  }
}
