import TestSupport
import Testing

extension ClusterTests {
  /// The JSON fields and exit codes of the commands that need a running cluster.
  @Suite(.lab("--ssh", "--qnetd")) struct ClusterPromiseTests {
    @Test func `nothing that the last release had is gone`() throws {
      let lab = try LabCluster.ofSuite
      try lab.install()
      let program = try CommandProcess.path(ofProduct: "corosync-edit")
      let result = try lab.run(
        [Repository.path("Tests/Promises/commands"), program, "--lab"], within: .seconds(600))
      #expect(result.status == 0, "\(result)")
    }
  }
}
