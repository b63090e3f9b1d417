import TestSupport
import Testing

extension ClusterTests {
  /// Daemons that no longer answer; each test has its own lab.
  @Suite struct DeadDaemonTests {
    @Test func aFrozenDaemonIsNotWaitedForWithoutEnd() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      let live = try lab.configuration(of: "uno")
      let before = try CommandFile.identity(of: live)
      try lab.freeze("uno")
      let commands = [
        ["set", "totem.token", "5000", "--yes", "--timeout", "2"], ["status"], ["verify"],
      ]
      for command in commands {
        let result = try lab.run(try LabCluster.program + command, within: .seconds(30))
        #expect(result.status == 3, "\(result)")
      }
      #expect(try CommandFile.identity(of: live) == before)
      try lab.thaw("uno")
      try lab.waitForMembership()
      #expect(try lab.edit("verify").status == 0)
    }

    /// Begins a change, and freezes another member after the change is confirmed.
    ///
    /// A member that is frozen earlier could be noticed at once, and the change would be refused.
    private func change(within seconds: Int, _ lab: LabCluster) throws -> CommandTerminal {
      let words = ["set", "totem.join", "60", "--no-color", "--verbose", "--timeout", "\(seconds)"]
      let terminal = try lab.terminal(try LabCluster.program + words, on: "uno")
      try terminal.expect("[y/N]")
      try lab.freeze("tres")
      try terminal.type("y")
      try terminal.expect("reloading")
      return terminal
    }

    /// Expects that the change fails with this text in the error, and that the old file is back.
    private func expectFailure(
      of terminal: CommandTerminal, _ text: String, _ lab: LabCluster
    ) throws {
      try terminal.expect("error: ")
      try terminal.expect(text)
      let status = try terminal.end(within: .seconds(120))
      #expect(status == 4 || status == 5, "\(terminal.screen)")
      let content = try CommandFile.text(try lab.configuration(of: "uno"))
      #expect(!content.contains("join: 60"), "the old content is back")
    }

    @Test func aMemberThatFreezesMeanwhileIsNoticed() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      try expectFailure(of: try change(within: 10, lab), "tres", lab)
    }

    @Test func aDaemonThatDiesMeanwhileLeavesTheOutcomeUncertain() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      // The frozen member keeps the program waiting for its proof.
      let terminal = try change(within: 15, lab)
      try lab.killDaemon("uno")
      try expectFailure(of: terminal, "corosync", lab)
    }
  }
}
