import Glibc
import TestSupport
import Testing

/// The forced removal of a node whose corosync is still running.
///
/// The expected votes stay too high if the token comes round before the reload ends. That is rare in
/// a lab, whose nodes share their cores, so these tests slow the reload down.
@Suite(.serialized, .enabled(if: Availability.canRunLab, "\(Availability.needsLab)"))
struct RunningMemberRemovalTests {
  @Test(arguments: TestRun.sample([["uno", "dos"], ["uno", "dos", "tres", "cuatro"]], every: 1))
  func theOthersStopExpectingItsVote(nodes: [String]) throws {
    try removeLast(of: nodes)
  }

  @Test(.needsPmxcfs) func theLastProxmoxNodeStaysWritable() throws {
    try removeLast(of: ["uno", "dos"], ["--like-hosts"]) { lab in
      try lab.require("touch /etc/pve/written")
    }
  }

  /// A rollback would need a writable `/etc/pve`, which only the end of the removal brings back.
  @Test(.needsPmxcfs) func ctrlCLeavesTheLastProxmoxNodeQuorate() throws {
    try interruptRemovalFromPair(with: SIGINT) { _, result in
      #expect(result.status == 0 && result.errors.contains("despite the interruption"), "\(result)")
    }
  }

  @Test(.needsPmxcfs) func recoverMakesTheSecondReloadOfAKilledCommand() throws {
    try interruptRemovalFromPair(with: SIGKILL) { lab, _ in
      try lab.require("until corosync-quorumtool -s | grep -q 'Activity blocked'; do sleep 1; done")
      try lab.require("corosync-edit doctor", status: 1, prints: "run: corosync-edit recover")
      try lab.require("corosync-edit recover")
    }
  }

  /// Sends a signal just after the reload; after `check`, uno must be quorate alone.
  private func interruptRemovalFromPair(
    with signal: Int32, then check: (LabCluster, CommandResult) throws -> Void
  ) throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--like-hosts"])
    defer { lab.takeDown() }
    try slowDownReloads(on: "uno", in: lab)
    let words = ["node", "remove", "dos", "--force", "member-removed", "--yes", "--verbose"]
    let program = try lab.start(LabCluster.program + words, on: "uno")
    try program.waitForMessage("waiting for every member")
    kill(program.id, signal)
    try check(lab, program.wait())
    #expect(try votes(on: "uno", in: lab) == Votes(1, of: 1, needed: 1))
    try lab.require("touch /etc/pve/written && corosync-edit verify")
  }

  @Test func theGuardsMakeTheSecondReloadOfAKilledCommand() throws {
    let lab = try LabCluster.withSSH(["--nodes", "4"])
    defer { lab.takeDown() }
    for node in ClusterTests.nodes { try slowDownReloads(on: node, in: lab) }
    let words = ["node", "remove", "cuatro", "--force", "member-removed", "--yes", "--verbose"]
    let program = try lab.start(LabCluster.program + words, on: "uno")
    try program.waitForMessage("waiting for every member")
    try lab.require("until corosync-quorumtool -s | grep -q '^Nodes: *3'; do sleep 0.05; done")
    kill(program.id, SIGKILL)
    _ = try program.wait()
    // The guards may keep the change or roll it back; either way, no missing vote is expected.
    let settled = [Votes(3, of: 3, needed: 2), Votes(4, of: 4, needed: 3)]
    let result = try poll(within: .seconds(40)) {
      try votes(on: "uno", in: lab).flatMap { settled.contains($0) ? $0 : nil }
    }
    #expect(result != nil)
  }

  @Test func votesThatStayExpectedAreNamed() throws {
    let file = try LabCluster.configuration(["--nodes", "4"])
      .replacing("provider:", with: "expected_votes_tracking: 1\nprovider:")
    let lab = try LabCluster.withSSH(["--nodes", "4"], file: file)
    defer { lab.takeDown() }
    try lab.require(
      "corosync-edit node remove cuatro --force member-removed --force tracked-votes-pending --yes",
      prints: "still expects the votes of the removed node")
  }

  @Test func aMulticastMemberCannotBeForcedOut() throws {
    let file = try LabCluster.configuration().replacing("transport: knet", with: "transport: udp")
      .replacing(/crypto_\w+: \w+/, with: "")
    let lab = try LabCluster.withSSH(file: file)
    defer { lab.takeDown() }
    try lab.require(
      "corosync-edit node remove tres --force member-removed --yes", status: 1,
      prints: "a removed node stays a member")
    try lab.require("corosync-edit node remove tres --stop --yes")
  }

  /// Without ssh, the node that makes the change also verifies it alone.
  @Test func aSharedFileGetsTheSecondReloadToo() throws {
    let lab = try LabCluster(["--shared", "--nodes", "2"])
    defer { lab.takeDown() }
    try slowDownReloads(on: "uno", in: lab)
    let removed = try lab.edit("node", "remove", "dos", "--force", "member-removed", "--yes")
    #expect(removed.status == 0, "\(removed)")
    #expect(try votes(on: "uno", in: lab) == Votes(1, of: 1, needed: 1))
  }

  private func removeLast(
    of nodes: [String], _ options: [String] = [], then check: (LabCluster) throws -> Void = { _ in }
  ) throws {
    let lab = try LabCluster.withSSH(["--nodes", "\(nodes.count)"] + options)
    defer { lab.takeDown() }
    let removed = try #require(nodes.last)
    let others = nodes.dropLast()
    for node in others { try slowDownReloads(on: node, in: lab) }

    try lab.require("corosync-edit node remove \(removed) --force member-removed --yes")

    let expected = Votes(others.count, of: others.count, needed: others.count / 2 + 1)
    for node in others { #expect(try votes(on: node, in: lab) == expected) }
    try lab.require("corosync-edit verify")
    try check(lab)
  }

  /// Delays each file that the main thread of corosync opens; the tracer ends with the daemon.
  private func slowDownReloads(on node: String, in lab: LabCluster) throws {
    try lab.require(
      """
      read -r pid _ <\(lab.labFolder)/nodes/\(node)/daemon.pid
      strace -e trace=openat -e inject=openat:delay_exit=20ms -p "$pid" </dev/null >/dev/null 2>&1 &
      while grep -q '^TracerPid:.0$' "/proc/$pid/status"; do sleep 0.05; done
      """, on: node)
  }

  private func votes(on node: String, in lab: LabCluster) throws -> Votes? {
    Votes(try lab.run(["corosync-quorumtool", "-s"], on: node).lines)
  }
}
