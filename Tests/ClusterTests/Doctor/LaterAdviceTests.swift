import TestSupport
import Testing

/// What a plan has said is said again to a colleague who comes later.
@Suite(.serialized, .needsLab) struct LaterAdviceTests {
  @Test(.needsPmxcfs) func anAbsentNodeWithAnOlderFileMustBootUnplugged() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    try lab.powerOff("tres", networks: [0, 1, 8])
    let warning = "tres keeps the old file, so when corosync starts there, it exits, which can hang"
    #expect(try !lab.edit("status", on: "dos").output.contains(warning))
    try lab.require("corosync-edit set totem.token 4000 --force members --yes", prints: warning)
    try lab.require("corosync-edit status", on: "dos", prints: warning)
    _ = try lab.doctor(on: "dos", saying: "keep its network unplugged")

    // After a restart, corosync has forgotten the version of tres.
    try lab.require("systemctl restart corosync", on: "dos")
    try lab.waitForMembership()
    try lab.require("corosync-edit status", on: "dos", prints: "tres may still have the old file")
  }

  @Test(.needsPmxcfs) func forcedQuorumAndTheGuestsOfDeadNodesAreNamed() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let guests = "/etc/pve/nodes/tres/qemu-server"
    try lab.require("mkdir -p \(guests) && echo 'memory: 512' >\(guests)/101.conf")
    for node in ["dos", "tres"] {
      try lab.crash(node)
      for network in [0, 1, 8] { try lab.cut(node, network: network) }
    }
    try lab.require("until corosync-quorumtool -s | grep -x 'Nodes: *1'; do sleep 0.2; done")
    try lab.require("corosync-edit quorum expected 1 --force other-partition --yes")
    try lab.require("corosync-edit status", prints: "warning: quorum is forced")
    _ = try lab.doctor(saying: "quorum is forced")

    let plan = try lab.require("corosync-edit node remove dos tres --yes", prints: "it has VM 101")
    #expect(!plan.contains("migrate") && !plan.contains("nodes/dos/qemu-server"), "\(plan)")
    _ = try lab.doctor(saying: "still lists VM 101")
    let status = try lab.require("corosync-edit status")
    #expect(!status.contains("is forced"), "\(status)")
    let takeover = try #require(status.firstMatch(of: /take it over: (.*)/), "\(status)")
    try lab.require("\(takeover.1) && test -e /etc/pve/nodes/uno/qemu-server/101.conf")
    #expect(try !lab.edit("status").output.contains("VM 101"))
  }

  @Test func anAddedNodeThatHasNeverRunMissesAChangeToo() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit node add cuatro --addr 10.10.0.4 --votes 0 --yes")
    #expect(try !lab.edit("status").output.contains("old file"))
    try lab.require("corosync-edit set totem.token 4000 --force members --yes")
    try lab.require("corosync-edit status", prints: "cuatro may still have the old file")
  }

  @Test func aListedMachineWithoutAFileIsReplaced() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit node remove tres --stop --with-files --yes")
    let command = "corosync-edit node replace tres"
    let result = try lab.require("corosync-edit restore last --yes", prints: command)
    #expect(!result.contains("install corosync"), "\(result)")
    try lab.takeStep(of: lab.doctor(saying: command))
    try lab.require("corosync-edit verify")
  }
}
