import TestSupport
import Testing

/// Changes of a Proxmox VE cluster that have no way back, or that cost guests.
@Suite(.needsLab, .needsPmxcfs, .serialized) struct ProxmoxRefusalTests {
  @Test func withoutSSHNoChangeMaySplitTheCluster() throws {
    let lab = try LabCluster.withSSH(["--pmxcfs", "--links", "2"])
    defer { lab.takeDown() }
    let check = "rollback-needs-quorum"
    try lab.require("corosync-edit link remove 1 --dry-run")
    try lab.requireRefusal(of: "link remove 1 --here", by: check)
    try lab.ssh("stop", "tres")
    try lab.requireRefusalOnBothRoutes(of: "link remove 1", by: check)
    try lab.require("corosync-edit set totem.token 4000 --yes")
    try lab.requireRestores(afterForcing: check, "link remove 1")
  }

  @Test func aNodeWithGuestsIsNotRenamed() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let guests = "/etc/pve/nodes/tres/qemu-server"
    try lab.require("mkdir -p \(guests); echo 'name: web' >\(guests)/100.conf")
    let renaming = "node rename tres drei"
    try lab.requireRefusalOnBothRoutes(of: renaming, by: "node-loses-guests")
    try lab.requireRestores(afterForcing: "node-loses-guests", renaming)

    try lab.require("hostname drei", on: "tres")
    #expect(try lab.requireRefusal(of: renaming, by: "node-loses-guests").contains("VM 100"))
    // A node that runs with the new name has lost its guests already.
    try lab.require("mkdir /etc/pve/nodes/drei && corosync-edit \(renaming) --dry-run")
    try lab.require("rmdir /etc/pve/nodes/drei; rm \(guests)/100.conf")
    try lab.require("corosync-edit \(renaming) --dry-run")
  }
}
