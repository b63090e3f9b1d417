import TestSupport
import Testing

/// The forced removal of a node whose corosync is still running.
///
/// The expected votes stay too high if the token comes round before the reload ends. That is rare in
/// a lab, whose nodes share their cores, so these tests slow the reload down.
@Suite(.serialized, .enabled(if: Availability.canRunLab, "\(Availability.needsLab)"))
struct RunningMemberRemovalTests {
  @Test(arguments: [["uno", "dos"], ["uno", "dos", "tres", "cuatro"]])
  func theOthersStopExpectingItsVote(nodes: [String]) throws {
    try removeLast(of: nodes)
  }

  @Test(.needsPmxcfs) func theLastProxmoxNodeStaysWritable() throws {
    try removeLast(of: ["uno", "dos"], ["--like-hosts"]) { lab in
      try lab.require("touch /etc/pve/written")
    }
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
