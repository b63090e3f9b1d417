import TestSupport
import Testing

@Suite(.needsLab) struct ForcedRenameTests {
  /// The device's certificate has the old name, so the first node to restart loses its vote.
  @Test func theCheckThatWasForcedDoesNotRefuseTheRollback() throws {
    let nodes = ["uno", "dos"]
    let device =
      "device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.10.0.100\nalgorithm: ffsplit\n}\n}"
    let file = try LabCluster.configuration(["--nodes", "2"])
      .replacing("quorum {", with: "quorum {\n\(device)")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--qnetd"], file: file)
    for node in nodes { try lab.device("start", node) }
    _ = try lab.run(["sleep", "5"])
    let before = try lab.commonFile(of: nodes)
    let result = try lab.edit(
      "set", "totem.cluster_name", "other", "--restart", "--yes", "--timeout", "20", "--force",
      "device-certificate-outdated")
    #expect(result.status == 4, "\(result)")
    #expect(try unversioned(lab.commonFile(of: nodes)) == unversioned(before))
  }
}
