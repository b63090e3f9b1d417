import TestSupport
import Testing

/// The example programs that need a running cluster.
@Suite(.needsLab) struct ExampleProgramTests {
  @Test func setTokenChangesAllNodes() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    let program = try CommandProcess.path(ofProduct: "set-token")
    try lab.require(
      "PATH=\(try lab.labFolder)/bin:$PATH \(program) 4000", prints: "the token is set")
    #expect(try lab.value("totem.token", on: "dos") == "4000")
  }

  /// Starts a move of link 0, and returns when its question is on the screen.
  private func askedMove(in lab: LabCluster) throws -> CommandTerminal {
    let program = try CommandProcess.path(ofProduct: "move-live-link")
    let script = "PATH=\(try lab.labFolder)/bin:$PATH exec \(program) 0 10.10.1.0/24"
    let terminal = try lab.terminal(["sh", "-c", script], on: "uno")
    try terminal.expect("10.10.0.2  -> 10.10.1.2")
    try terminal.expect("Move link 0? [y/N]")
    return terminal
  }

  @Test func moveLiveLinkShowsThePlanAndAsksOnce() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    let terminal = try askedMove(in: lab)
    try terminal.type("y")
    #expect(try terminal.end(within: .seconds(180)) == 0, "\(terminal.screen)")
    #expect(try lab.commonFile(of: ["uno", "dos"]).contains("10.10.1.2"))
  }

  @Test func moveLiveLinkOutlivesItsSSHConnection() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    let terminal = try askedMove(in: lab)
    let sessions = #"ss -Htnp state established sport = :22 | grep -o 'pid=[0-9]*' | cut -c 5-"#
    try lab.require("kill $(\(sessions))", on: "dos")
    try lab.ssh("stop", "dos")
    try terminal.type("y")
    // A process that a signal has ended has no status.
    #expect(try terminal.end(within: .seconds(180)) == 1, "\(terminal.screen)")
    #expect(terminal.screen.contains(/(?s)\[y\/N\].*dos/), "\(terminal.screen)")
  }

  @Test func aProgramIsAskedBeforeAJob() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    defer { lab.takeDown() }
    let program = try CommandProcess.path(ofProduct: "async-call")
    let plan = try lab.planOfDryRun("corosync-edit key renew")
    let printed = try lab.require("PATH=\(try lab.labFolder)/bin:$PATH \(program) decline-job")
    let lines = LabCluster.comparableLines(of: printed).filter { !$0.isEmpty }
    #expect(lines == plan.filter { !$0.isEmpty } + ["declined"])
    #expect(try lab.reloads(of: "dos") == 0)
  }
}
