import Glibc
import TestSupport
import Testing

extension JobTests {
  /// Ctrl-C in the jobs that start from a whole cluster; ``JobFaultTests`` has those that join.
  @Suite(.lab("--ssh", "--qnetd")) struct JobRollbackTests {
    @Test(arguments: [
      ("key renew", "step 1 of"), ("node remove tres --stop", "step 1 of"),
      ("qdevice setup qnetd", "start corosync-qdevice, and"),
    ])
    func allMachinesAreAsBefore(command: String, interruptedAt text: String) throws {
      let lab = try LabCluster.ofSuite
      try lab.install()
      try lab.removeDeviceCertificates()
      let before = try lab.marks()
      let words = command.split(separator: " ").map(String.init) + ["--yes", "--verbose"]
      let program = try lab.start(LabCluster.program + words, on: "uno")
      try program.waitForMessage(text)
      kill(program.id, SIGINT)
      let result = try program.wait()
      #expect(result.status == 4, "\(result)")
      #expect(result.output.contains("rolled back: all machines are unchanged"), "\(result)")
      #expect(try lab.marks() == before, "\(result)")
      try lab.expectMembers(ClusterTests.nodes[...], "\(result)")
    }
  }
}
