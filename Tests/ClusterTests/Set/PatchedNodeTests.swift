import Glibc
import TestSupport
import Testing

/// Changes while corosync is stopped on a node that ssh reaches, as during patching.
@Suite(.needsLab, .serialized) struct PatchedNodeTests {
  private func expectToJoin(after command: String, in lab: LabCluster) throws {
    try lab.require("systemctl stop corosync", on: "tres")
    try lab.waitForMembership()
    let output = try lab.require(command, prints: "tres has the ")
    #expect(!output.contains("old file"), "\(output)")
    try lab.require("systemctl start corosync", on: "tres")
    try lab.waitForMembership()
    try lab.commonFile()
    try lab.require("corosync-edit verify", prints: "3 members")
  }

  @Test func itJoinsAfterAChangeThatNeedsNoOverride() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    for command in ["set totem.token 5000", "set totem.token 30000", "key renew"] {
      try expectToJoin(after: "corosync-edit \(command) --yes", in: lab)
    }
  }

  @Test(.needsPmxcfs) func onProxmoxItGetsTheLocalCopy() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    for command in ["set totem.token 5000", "restore last", "key renew"] {
      try expectToJoin(after: "corosync-edit \(command) --yes", in: lab)
      try lab.require(
        "until cmp /etc/pve/corosync.conf /etc/corosync/corosync.conf; do sleep 0.2; done",
        on: "tres")
    }
  }

  @Test func recoverGivesItTheFileThatAKilledCommandHasNot() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("systemctl stop corosync", on: "tres")
    try lab.waitForMembership()
    let words = ["set", "totem.token", "5000", "--yes"]
    let program = try lab.start(LabCluster.program + words, on: "uno")
    try lab.require("until grep -q 5000 /etc/corosync/corosync.conf; do sleep 0.01; done")
    kill(program.id, SIGKILL)
    _ = try program.wait()
    try lab.require("until corosync-edit recover; do sleep 1; done")
    try lab.require("systemctl start corosync", on: "tres")
    try lab.waitForMembership()
    try lab.commonFile()
  }
}
