import TestSupport
import Testing

extension MovingClusterTests {
  /// Changes that corosync accepts, and that would harm Pacemaker.
  @Suite(.lab("--ssh")) struct PacemakerTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @Test func noNodeIsRenamedWhilePacemakerRunsOnAnyNode() throws {
      let before = try lab.commonFile()
      try lab.withPacemaker(on: "tres") {
        for words in [
          ["node", "rename", "dos", "zwei"], ["set", "nodelist.node[name=dos].name", "zwei"],
        ] {
          let result = try lab.edit(words + ["--yes"])
          #expect(result.status == 1 && result.errors.contains("[node-renamed]"), "\(result)")
          #expect(result.errors.contains("systemctl stop pacemaker"), "\(result)")
        }
        #expect(try lab.commonFile() == before)
        #expect(try lab.edit("set", "totem.token", "4000", "--yes").status == 0)
      }
      #expect(try lab.edit("node", "rename", "dos", "zwei", "--yes").status == 0)
      #expect(try lab.edit("restore", "last", "--yes").status == 0)
    }

    @Test func aMachineThatFetchesTheFileLeavesAnotherClustersConfigurationBehind() throws {
      try lab.stopDaemon("tres")
      try lab.leavePacemakerConfiguration(of: "debian", on: "tres")
      try lab.withPacemaker(on: "uno") {
        let advice = try lab.edit("doctor", on: "tres").firstFinding
        #expect(advice.contains("the CIB of cluster \"debian\""), "\(advice)")
      }
      // A node that only missed changes keeps what it has.
      let path = try lab.configuration(of: "tres")
      try CommandFile.write(Array("# old\n\(try CommandFile.text(path))".utf8), to: path)
      #expect(try lab.edit("sync", "--from", "uno", "--yes", on: "tres").status == 0)
      #expect(try lab.pacemakerFolders(on: "tres") == ["cib"])

      try CommandFile.write(Array(JobTests.JoinTests.example.utf8), to: path)
      let asked = try lab.edit("sync", "--from", "uno", on: "tres")
      #expect(try asked.status == 1 && lab.pacemakerFolders(on: "tres") == ["cib"], "\(asked)")
      let joined = try lab.edit("sync", "--from", "uno", "--yes", on: "tres")
      #expect(joined.errors.contains("/var/lib/pacemaker/cib will be renamed"), "\(joined)")
      #expect(try lab.pacemakerFolders(on: "tres") == ["cib.removed"])
      try lab.startDaemon("tres")
      try lab.waitForMembership()
    }

    /// A lab has no systemd, so this sees only the request that takes a guard out of its session.
    @Test func guardsLeaveTheLoginSession() throws {
      let program = "\(try lab.labFolder)/bin/busctl"
      let script = """
        #!/bin/sh
        while [ "$1" != PIDs ]; do shift; done
        tr '\\0' ' ' </proc/$4/cmdline >>/run/released

        """
      try CommandFile.write(Array(script.utf8), to: program)
      #expect(try CommandProcess.run(["chmod", "+x", program]).status == 0)
      defer { _ = try? CommandProcess.run(["rm", program]) }
      #expect(try lab.edit("set", "totem.token", "4500", "--yes").status == 0)
      for node in ClusterTests.nodes {
        let released = try lab.run(["cat", "/run/released"], on: node)
        #expect(released.output.contains(" guard "), "\(node): \(released)")
      }
    }
  }
}
