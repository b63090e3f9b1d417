import TestSupport
import Testing

extension JobTests {
  /// The main jobs on machines with the directories of an RPM system, and a strict umask.
  @Suite(.lab("--ssh", "--rpm", "--no-start")) struct RPMSystemTests {
    @Test func aClusterIsCreatedExtendedAndRestarted() throws {
      let lab = try LabCluster.ofSuite
      try lab.install()
      try lab.prepare(for: .create)
      func edit(_ command: String) throws {
        let result = try lab.edit(command.split(separator: " ").map(String.init), on: "uno")
        try #require(result.status == 0, "\(result)")
      }
      func shell(_ script: String, on node: String) throws -> String {
        try lab.run(["sh", "-c", "cd /etc/corosync; \(script)"], on: node).output
      }
      let access = "stat -c '%a %G' corosync.conf authkey"

      try edit("create demo --node uno=10.10.0.1 --node dos=10.10.0.2 --start --yes")
      #expect(try shell(access, on: "dos") == "644 root\n400 root\n")
      for node in ["uno", "dos"] {
        _ = try shell("chgrp daemon *; chmod 640 corosync.conf; chmod 440 authkey", on: node)
      }
      try edit("node add tres --addr 10.10.0.3 --start --yes")
      try edit("key renew --yes")
      try edit("restart --yes")
      _ = try shell("rm corosync.conf authkey", on: "dos")
      try edit("doctor --fix --yes")
      try edit("verify")
      for node in ClusterTests.nodes {
        #expect(try shell(access, on: node) == "640 daemon\n440 daemon\n")
        #expect(try shell("ls /var/log/cluster", on: node) == "corosync.log\n")
      }
    }
  }
}
