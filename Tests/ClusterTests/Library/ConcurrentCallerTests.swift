import TestSupport
import Testing

/// Many callers at once: the same command on every node, and tasks of one program.
@Suite(.needsLab, .serialized) struct ConcurrentCallerTests {
  @Test func ofTheSameCommandOnAllNodesOneDoesTheWork() throws {
    let lab = try LabCluster.withSSH()
    let original = try lab.commonFile()
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let apply = [program, "apply", "-", "--owned", "--in-steps", "--restart", "--yes"]
    for round in 1...TestRun.rounds(10) {
      let mtu = 1400 + round
      let wanted = original.replacing("10.10.0.", with: "10.10.\(round % 2).")
        .replacing("totem {\n", with: "totem {\n    netmtu: \(mtu)\n")
      let processes = try ClusterTests.nodes.map { node in
        try lab.start(apply, on: node, input: Array(wanted.utf8))
      }
      let results = try processes.map { try $0.wait(within: .seconds(400)) }
      try #require(results.allSatisfy { $0.status == 0 }, "\(results)")
      #expect(results.count { $0.output.hasPrefix("nothing to do") } == 2, "\(results)")
      #expect(try unversioned(lab.commonFile()) == unversioned(wanted))
      for node in ClusterTests.nodes {
        #expect(try lab.value("totem.netmtu", on: node) == "\(mtu)")
        #expect(try lab.edit(["recover"], on: node).lines == ["no interrupted change found"])
      }
    }
  }

  @Test func eightAsynchronousCallersOnOneCoreEnd() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    let program = try CommandProcess.path(ofProduct: "async-callers")
    let script = """
      core=$(taskset --cpu-list --pid $$ | grep -o '[0-9]*$')
      PATH=$0/bin:$PATH exec taskset --cpu-list "$core" "$1"
      """
    let result = try lab.run(
      ["sh", "-c", script, try lab.labFolder, program], within: .seconds(300))
    #expect(
      result.lines.sorted() == Array(repeating: "unchanged", count: 7) + ["verified"], "\(result)")
    #expect(try lab.commonFile(of: ["uno", "dos"]).contains("token: 4800"))
  }
}
