import TestSupport
import Testing

extension MovingClusterTests {
  /// States in which a cluster looks better than it is.
  struct AllClearTests {
    private static let pair = ["uno", "dos"]

    private static func withTwoNode(_ text: String) -> String {
      let provider = "provider: corosync_votequorum"
      return text.replacing(provider, with: "\(provider)\n    two_node: 1")
    }

    @Test func aStoppedMoveFailsTheHealthCheckOnEveryNode() throws {
      let lab = try LabCluster.withSSH()
      defer { lab.takeDown() }
      let move = [
        "link", "move", "0", "--network", "10.10.1.0/24", "--yes", "--one-step-at-a-time",
      ]
      let terminal = try lab.terminal(LabCluster.program + move, on: "uno")
      for step in 1...3 {
        try terminal.expect("step \(step) of 4")
        try terminal.expect("[y/N]")
        if step < 3 { try terminal.type("y") }
      }
      for node in Self.pair { #expect(try lab.edit("verify", on: node).status == 0, "\(node)") }
      try terminal.type("n")
      _ = try terminal.end()

      for node in Self.pair {
        let verified = try lab.edit("verify", on: node)
        // Only the node that has the steps can tell in which direction they can go on.
        let advice = node == "uno" ? "recover" : "run on uno: corosync-edit doctor"
        #expect(verified.status == 1 && verified.errors.contains(advice), "\(verified)")
      }
      #expect(try lab.edit("verify", "--format", "nagios").output.hasPrefix("COROSYNC WARNING"))
      let metrics = try lab.edit("verify", "--here", "--format", "prometheus")
      #expect(metrics.lines.contains("corosync_problems 1"), "\(metrics)")
      #expect(try lab.edit("recover").status == 0)
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func anUnloadedTwoNodeToleratesNoFailure() throws {
      let lab = try LabCluster.withSSH(["--nodes", "2"])
      defer { lab.takeDown() }
      for (node, file) in zip(Self.pair, try lab.files(of: Self.pair)) {
        try CommandFile.write(Array(Self.withTwoNode(file).utf8), to: lab.configuration(of: node))
      }
      let status = try lab.edit("status")
      #expect(status.lines.first?.hasSuffix("no node may fail") == true, "\(status)")
      #expect(status.output.contains("corosync has loaded: two_node"), "\(status)")
      #expect(try lab.edit("restart", "--dry-run").errors.contains("no quorum while dos restarts"))

      let advice = try lab.edit("verify").output
      let command = try #require(advice.firstMatch(of: /corosync-edit (.+)/), "\(advice)").1
      let applied = try lab.edit(command.split(separator: " ").map(String.init) + ["--yes"])
      #expect(applied.status == 0, "\(applied)")
      let loaded = try lab.edit("status")
      #expect(loaded.lines.first?.hasSuffix("tolerates 1 node failure") == true, "\(loaded)")
      #expect(!loaded.output.contains("warning"), "\(loaded)")
    }

    @Test func aPairKeepsQuorumWhileItGetsATieBreaker() throws {
      let file = Self.withTwoNode(try LabCluster.configuration(["--nodes", "2"]))
      let lab = try LabCluster.withSSH(["--nodes", "2"], file: file)
      defer { lab.takeDown() }
      func losses() throws -> Int {
        let lines = try lab.log(of: "uno") + lab.log(of: "dos")
        return lines.count { $0.contains("non-primary component") }
      }
      let before = try losses()
      let changed = try lab.edit(
        "quorum", "set", "auto_tie_breaker=1", "--force", "tie-breaker-pending", "--force",
        "no-node-can-fail", "--yes")
      #expect(changed.output.contains("restart pending: uno and dos"), "\(changed)")
      let restarted = try lab.edit("restart", "--if-needed", "--yes")
      #expect(restarted.output.contains("restarted on uno and dos"), "\(restarted)")
      #expect(!restarted.errors.contains("no quorum"), "\(restarted)")
      #expect(try losses() == before)
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func aConversionNamesTheNodesThatItLeavesOut() throws {
      let file = try LabCluster.configuration(["--crypto", "none"])
        .replacing("transport: knet", with: "transport: udpu")
      let lab = try LabCluster.withSSH(file: file)
      defer { lab.takeDown() }
      for node in ["dos", "tres"] { try lab.stopDaemon(node) }
      let converted = try lab.edit(
        "convert", "--in-place", "--restart", "--force", "quorum", "--force", "members", "--yes")
      #expect(converted.output.contains("on uno, but not on dos or tres"), "\(converted)")
      #expect(converted.errors.contains("dos and tres will be left out"), "\(converted)")

      #expect(try lab.edit("doctor").output.contains("corosync-edit doctor --fix"))
      let repaired = try lab.edit("doctor", "--fix", "--yes")
      #expect(repaired.status == 0, "\(repaired)")
      #expect(try lab.commonFile().contains("transport: knet"))
    }

    @Test func aRefusedRestoreFirstNamesTheLaterChanges() throws {
      let lab = try LabCluster.withSSH()
      defer { lab.takeDown() }
      #expect(try lab.edit("set", "totem.token", "3100", "--yes").status == 0)
      #expect(try lab.edit("link", "move", "0", "--network", "10.10.1.0/24", "--yes").status == 0)
      let refused = try lab.edit("restore", "1", "--yes")
      let beforeError = refused.errors.split(separator: "error: ").first ?? ""
      #expect(refused.status == 1 && beforeError.contains("link move 0"), "\(refused)")
      #expect(beforeError.contains("corosync-edit restore 1 --only-this"), "\(refused)")

      #expect(try lab.edit("restore", "1", "--only-this", "--yes").status == 0)
      let file = try lab.commonFile()
      #expect(file.contains("10.10.1.1") && !file.contains("token: 3100"))
    }
  }
}
