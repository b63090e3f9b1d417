import TestSupport
import Testing

/// Ctrl-C while a move waits for its confirmation rolls all steps back, and says so.
@Suite(.needsLab, .serialized) struct UnconfirmedMoveTests {
  private func interruptedMove(in lab: LabCluster) throws -> CommandTerminal {
    let move = "corosync-edit link move 0 --network 10.10.1.0/24 --confirm-within 5m --yes"
    let terminal = try lab.terminal(["sh", "-c", "TERM=dumb exec \(move)"], on: "uno")
    try terminal.expect("after 5 minutes, unless you confirm in another terminal")
    try terminal.expect("Ctrl-C here rolls all steps back now", within: .seconds(180))
    terminal.interrupt()
    try terminal.expect("SIGINT: rolling back all steps")
    return terminal
  }

  @Test func theCommandStaysUntilAllStepsAreRolledBack() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let before = unversioned(try lab.commonFile())
    let terminal = try interruptedMove(in: lab)
    try terminal.expect("rolled back: link 0 still uses the old addresses", within: .seconds(180))
    #expect(try terminal.end() == 4 && !terminal.screen.contains("recover"), "\(terminal.screen)")
    #expect(unversioned(try lab.commonFile()) == before)
  }

  @Test func afterASecondSignalTheStatusShowsTheRollback() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let before = unversioned(try lab.commonFile())
    let terminal = try interruptedMove(in: lab)
    try terminal.expect("rolling back step 3 of 4", within: .seconds(120))
    terminal.interrupt()
    try terminal.expect("the nodes roll back the remaining steps in the background")
    try lab.require("corosync-edit status", prints: "its steps are being rolled back")
    try lab.require("while corosync-edit status 2>&1 | grep -q warning; do sleep 1; done")
    #expect(unversioned(try lab.commonFile()) == before)
  }
}
