import TestSupport
import Testing

/// The changes of the demo, the walk-throughs and the Ansible examples need no `--force`, and
/// neither does `restore last` after each.
@Suite(.needsLab, .serialized) struct HonestWorkTests {
  private func changeAndRestore(_ command: String, _ options: String = "", in lab: LabCluster)
    throws
  {
    let before = unversioned(try lab.commonFile())
    try lab.require("corosync-edit \(command) \(options) --yes")
    try lab.require("corosync-edit restore last \(options) --yes && corosync-edit verify")
    #expect(unversioned(try lab.commonFile()) == before, "\(command)")
  }

  @Test func linksAndTimersAreRestored() throws {
    let lab = try LabCluster.withSSH(["--networks", "3"])
    defer { lab.takeDown() }
    try changeAndRestore("set totem.token 5000", in: lab)
    try changeAndRestore("set totem.netmtu 1400", "--restart", in: lab)
    try changeAndRestore("link move 0 --network 10.10.2.0/24", in: lab)
    let addition = "link add --network 10.10.1.0/24 --priority 20"
    try changeAndRestore(addition, in: lab)
    try lab.require("corosync-edit \(addition) --yes")
    try changeAndRestore("link move 0 --network 10.10.2.0/24", in: lab)
    try changeAndRestore("link remove 1", in: lab)
  }

  @Test(.needsPmxcfs) func theWalkThroughsAreRestored() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try changeAndRestore("link add --network 10.10.1.0/24 --priority 20", in: lab)
    try lab.require("ip address add 10.10.0.33/24 dev net0", on: "tres")
    try changeAndRestore("link move 0 --addr tres=10.10.0.33", in: lab)
  }

  @Test func aRemovedNodeAndTheVotesOfAPairAreRestored() throws {
    let lab = try LabCluster.withSSH([])
    defer { lab.takeDown() }
    let restore = "corosync-edit restore last --yes"
    try lab.require("corosync-edit node remove tres --stop --yes && \(restore)")
    try lab.require("corosync-edit node replace tres --yes && corosync-edit verify")

    try lab.require("corosync-edit node remove tres --stop --yes")
    try lab.require("corosync-edit quorum set two_node=0 --votes uno=2 --yes")
    try lab.require("\(restore) && corosync-edit verify")
  }
}
