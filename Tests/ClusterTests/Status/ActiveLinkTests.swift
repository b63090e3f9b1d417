import TestSupport
import Testing

/// The link that `status` and `link list` call active, while the file is not what runs.
@Suite(.needsLab) struct ActiveLinkTests {
  @Test func thePrioritiesAreThoseOfTheDaemon() throws {
    let lab = try LabCluster.withSSH(["--nodes", "2", "--links", "2"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit link set 1 --priority 9 --yes")
    try lab.require("sed -i /knet_link_priority/d /etc/corosync/corosync.conf")

    let status = try lab.edit("status")
    #expect(status.output.contains("10.10.0.2 standby  10.10.1.2 active"), "\(status)")
    let list = try lab.edit("link", "list")
    #expect(list.output.contains("link 1: priority 9,"), "\(list)")

    // The refused reload deletes the priority from the map, but knet goes on using it.
    try lab.require("sed -i s/10.10.0.2/10.10.0.9/ /etc/corosync/corosync.conf")
    _ = try lab.run(["corosync-cfgtool", "-R"])
    let refused = try lab.edit("status")
    #expect(!refused.output.contains("10.10.0.2 active"), "\(refused)")
  }
}
