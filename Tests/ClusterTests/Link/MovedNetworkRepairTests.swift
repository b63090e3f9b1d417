import TestSupport
import Testing

extension MovingClusterTests {
  /// Networks that fail during a move, or that have moved before the file.
  struct MovedNetworkRepairTests {
    @Test func theOldNetworkCarriesTheClusterIfTheNewOneFails() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      let move = [
        "link", "move", "0", "--network", "10.10.1.0/24", "--yes", "--one-step-at-a-time",
      ]
      let terminal = try lab.terminal(try LabCluster.program + move, on: "uno")
      for step in 1...3 {
        try terminal.expect("step \(step) of 4")
        try terminal.expect("[y/N]")
        if step < 3 { try terminal.type("y") }
      }
      terminal.kill()
      for node in ClusterTests.nodes { try lab.cut(node, network: 1) }
      let back = try lab.edit("recover", "--back")
      #expect(back.status == 0, "\(back)")
      #expect(try lab.edit("verify").status == 0)
      #expect(try lab.joinCounts(on: "uno") == ["1", "1", "1"])
    }

    /// tres has another host part than before, and somebody has corrected the file of dos by hand.
    @Test func allNodesFollowANetworkThatHasMoved() throws {
      let lab = try LabCluster(["--ssh"])
      defer { lab.takeDown() }
      try lab.install()
      let before = try lab.commonFile()
      func run(_ script: String, on node: String) throws {
        let result = try lab.run(["sh", "-c", script], on: node)
        try #require(result.status == 0, "\(result)")
      }
      for (node, host) in zip(ClusterTests.nodes, [1, 2, 33]) {
        try lab.stopDaemon(node)
        try run("ip -4 addr flush net0 && ip addr add 10.77.0.\(host)/24 dev net0", on: node)
      }
      try run("sed -i s/10.10.0./10.77.0./ /etc/corosync/corosync.conf", on: "dos")
      try run("systemctl start corosync", on: "uno")
      let move = ["link", "move", "0", "--network", "10.77.0.0/24", "--yes"]
      let files = try lab.files()
      let refused = try lab.edit(move)
      #expect(refused.status != 0 && refused.errors.contains("tres"), "\(refused)")
      #expect(try lab.files() == files)
      let result = try lab.edit(move + ["--ssh", "tres=10.77.0.33"])
      #expect(result.status == 0, "\(result)")
      #expect(
        unversioned(try lab.commonFile())
          == unversioned(before).replacing("10.10.0.3", with: "10.77.0.33")
          .replacing("10.10.0.", with: "10.77.0."))
    }
  }
}
