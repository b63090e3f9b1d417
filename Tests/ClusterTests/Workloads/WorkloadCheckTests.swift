import TestSupport
import Testing

/// Changes and jobs on a cluster with stand-ins for SBD, DLM and units that require corosync.
@Suite(
  .serialized,
  .enabled(if: LabCluster.obstacle == nil, Comment(rawValue: LabCluster.obstacle ?? "")),
  .lab("--ssh"))
struct WorkloadCheckTests {
  private let lab: LabCluster

  init() throws {
    lab = try LabCluster.ofSuite
    try lab.install()
  }

  @Test func dependentUnitsRunAgainAfterARestart() throws {
    try lab.require(
      "mkdir /run/dependents && cd /run/dependents && echo active >app && echo inactive >idle",
      on: "dos")
    try lab.require("corosync-edit restart --all --yes")
    #expect(try lab.require("cat /run/dependents/*", on: "dos") == "active\ninactive\n")
  }

  @Test func corosyncTestsTheFileWithThePathOfCron() throws {
    try lab.require("mount --bind /bin/false /usr/sbin/corosync")
    defer { _ = try? lab.require("umount /usr/sbin/corosync") }
    try lab.require(
      "PATH=\(lab.labFolder)/bin:/usr/bin:/bin corosync-edit set totem.token 4100 --yes", status: 1,
      prints: "[daemon-refuses]")
  }

  @Test func unreadableSettingsOfSBDRefuseAChangeAndARestart() throws {
    try lab.enableSBD(on: ["dos"])
    try lab.require("rm -f /etc/default/sbd && mkdir /etc/default/sbd", on: "dos")
    defer {
      try? lab.enableSBD(on: [])
      _ = try? lab.require("rmdir /etc/default/sbd", on: "dos")
    }
    for command in ["set totem.token 4200", "restart"] {
      try lab.require("corosync-edit \(command) --yes", status: 1, prints: "[workloads-unknown]")
    }
  }

  @Test(arguments: [
    ("restart", "[watchdog-armed]"), ("node remove dos --stop", "would lose quorum"),
  ])
  func aResumedJobPassesTheChecksOfANewOne(command: String, objection: String) throws {
    try lab.killJob(command, atSystemctl: "stop corosync.service")
    try lab.enableSBD(on: ClusterTests.nodes)
    try lab.ssh("stop", "tres")
    try lab.stopDaemon("tres")
    defer {
      try? lab.enableSBD(on: [])
      try? lab.ssh("start", "tres")
      try? lab.startDaemon("tres")
      try? lab.waitForMembership()
    }
    let daemon = try lab.require("cat /run/corosync.pid", on: "dos")
    try lab.require("! corosync-edit recover --force members", prints: objection)
    try lab.require("cat /run/corosync.pid", on: "dos", prints: daemon)
  }

  @Test func aResumedRemovalChecksTheWorkloadsAgain() throws {
    try lab.killJob("node remove dos --stop", atSystemctl: "stop corosync.service")
    try lab.require("mount -t tmpfs tmpfs /sys/kernel && mkdir -p /sys/kernel/dlm/data", on: "dos")
    defer { _ = try? lab.require("umount /sys/kernel", on: "dos") }
    let daemon = try lab.require("cat /run/corosync.pid", on: "dos")
    try lab.require("! corosync-edit recover", prints: "[dlm-running]")
    try lab.require("cat /run/corosync.pid", on: "dos", prints: daemon)
  }

  @Test func theFirstLinkStaysWhileDLMHasLockspaces() throws {
    try lab.require("mount -t tmpfs tmpfs /sys/kernel && mkdir -p /sys/kernel/dlm/data")
    defer { _ = try? lab.require("umount /sys/kernel") }
    let before = try lab.commonFile()
    try lab.require(
      "corosync-edit link move 0 --network 10.10.1.0/24 --yes", status: 1,
      prints: "[dlm-network-changed]")
    #expect(try lab.commonFile() == before)
  }
}
