import Glibc
import TestSupport
import Testing

/// Changes while corosync is stopped on this node, or after another node has died for good.
@Suite(.needsLab, .serialized) struct OfflineNodeTests {
  private let change = ["set", "totem.token", "4000", "--yes"]

  @Test func aStoppedNodeIsNotChangedAloneWhileOthersMayRun() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    let before = try lab.files(of: ["uno", "dos"])
    try lab.stopDaemon("uno")
    let running = try lab.edit(change)
    #expect(running.status == 1 && running.errors.contains("running on dos"), "\(running)")
    try lab.ssh("stop", "dos")
    let unknown = try lab.edit(change)
    #expect(unknown.status == 1 && unknown.errors.contains("--here"), "\(unknown)")
    #expect(try lab.files(of: ["uno", "dos"]) == before)
    #expect(try lab.edit(change + ["--here"]).status == 0)
  }

  @Test func aChangeWithARestartWritesNothingWhileAKilledRestartHasStoppedAllNodes() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    let before = try lab.files(of: ["uno", "dos"])
    let restart = try lab.start(
      LabCluster.program + ["restart", "--all", "--yes", "--verbose"], on: "uno")
    try restart.waitForMessage("step 1")
    kill(restart.id, SIGKILL)
    _ = try restart.wait()
    for node in ["uno", "dos"] { _ = try lab.run(["systemctl", "stop", "corosync"], on: node) }
    let result = try lab.edit(change + ["--restart"])
    #expect(result.status == 3, "\(result)")
    #expect(try lab.files(of: ["uno", "dos"]) == before)
  }

  @Test func recoverNamesTheCommandsForAChangeThatAwaitsConfirmation() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2"])
    #expect(try lab.edit(change + ["--confirm-within", "5m"]).status == 0)
    try lab.crash("dos")
    _ = try lab.run(["sleep", "10"])
    let recovery = try lab.edit("recover")
    #expect(recovery.errors.contains(": corosync-edit rollback"), "\(recovery)")
    let rollback = try lab.edit("rollback")
    #expect(try !lab.files(of: ["uno"])[0].contains("token: 4000"), "\(rollback)")
  }

  @Test(arguments: [["uno", "dos", "tres"], ["uno", "dos"]])
  func aNodeThatDiesDuringAChangeCanBeRemoved(nodes: [String]) throws {
    let lab = try LabCluster.withSSH(["--nodes", "\(nodes.count)"])
    let dead = nodes[nodes.count - 1]
    #expect(try lab.edit(change + ["--confirm-within", "5"]).output.contains("confirm"))
    try lab.crash(dead)
    _ = try lab.run(["sleep", "15"])
    let removal = ["node", "remove", dead, "--yes", "--force", "quorum"]
    let refusal = try lab.edit(removal)
    #expect(refusal.errors.contains(": corosync-edit recover --force members"), "\(refusal)")
    let recovery = try lab.edit("recover", "--force", "members")
    #expect(recovery.output.contains("the old content is restored"), "\(recovery)")

    #expect(!recovery.errors.contains("the command exited before"), "\(recovery)")

    let late = try lab.edit("confirm")
    #expect(late.errors.contains("rolled back") && !late.errors.contains("restore"), "\(late)")
    let result = try lab.edit(removal)
    #expect(result.status == 0, "\(result)")
    #expect(try !lab.commonFile(of: nodes.dropLast()).contains("token: 4000"))
  }
}
