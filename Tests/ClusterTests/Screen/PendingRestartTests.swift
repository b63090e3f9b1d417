import TestSupport
import Testing

/// All commands agree about whether a restart is pending.
@Suite(.needsLab, .serialized) struct PendingRestartTests {
  private func expectPending(_ daemon: String?, on nodes: String, in lab: LabCluster) throws {
    let status = try lab.require("corosync-edit status")
    let restart = try lab.require("corosync-edit restart --if-needed --dry-run")
    for command in ["verify", "doctor"] {
      try lab.require("corosync-edit \(command)", status: daemon == nil ? 0 : 1)
    }
    guard let daemon else {
      #expect(
        !status.contains("restart") && restart.contains("nothing to do"), "\(status)\(restart)")
      return
    }
    #expect(status.contains("\(daemon) needs a restart on \(nodes) to"), "\(status)")
    #expect(restart.contains("\(daemon)  restarts on"), "\(restart)")
  }

  @Test func aReloadIsRememberedAndAKeyThatIsTakenBackNeedsNoRestart() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let edit = #"s/provider: .*/&\nwait_for_all: 1/; s/config_version: 1/config_version: 2/"#
    try lab.requireOnEachNode("sed -i '\(edit)' /etc/corosync/corosync.conf")
    try lab.require("corosync-edit reload", prints: "restart pending: 3 members")
    try expectPending("corosync", on: "uno, dos and tres", in: lab)
    try lab.require("corosync-edit set totem.join 70 --yes", prints: "an earlier change takes")

    let printed = try lab.requireKeepsToPlan("corosync-edit unset quorum.wait_for_all --restart -y")
    #expect(printed.contains("(already in effect)") && printed.contains("done: "), "\(printed)")
    try expectPending(nil, on: "", in: lab)
  }

  @Test func aKeyThatIsTakenBackNeedsARestartOfTheNodeThatUsesIt() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require("corosync-edit set quorum.wait_for_all 1 --yes")
    try lab.require("systemctl restart corosync", on: "tres")
    try lab.waitForMembership()
    try lab.require("corosync-edit unset quorum.wait_for_all --dry-run", prints: "after a restart")
    try lab.requireKeepsToPlan("corosync-edit unset quorum.wait_for_all --restart --yes")
    try expectPending(nil, on: "", in: lab)
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func aSettingOfTheDeviceIsPendingUntilItsRestart() throws {
    let lab = try LabCluster.withSSH(["--qnetd", "--nodes", "2"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup 10.10.0.100 --yes")
    let highest = "corosync-edit qdevice set --tie-breaker highest"
    let later = "--force device-setting-pending --yes"
    try lab.require("\(highest) \(later)", prints: "restart pending: ")
    try expectPending("corosync-qdevice", on: "uno and dos", in: lab)
    try lab.require("corosync-edit qdevice set --tie-breaker lowest \(later)", prints: "done: ")
    try expectPending(nil, on: "", in: lab)

    for setting in ["--connect-timeout 5000", "--keep-active off"] {
      let printed = try lab.require("corosync-edit qdevice set \(setting) --yes")
      #expect(printed.contains("restart pending: ") && !printed.contains("systemctl"), "\(printed)")
      try expectPending("corosync-qdevice", on: "uno and dos", in: lab)
      try lab.require("corosync-edit restart --if-needed --yes")
    }

    let terminal = try lab.terminal(["sh", "-c", "\(highest) --restart"], on: "uno")
    try terminal.expect(", and restart corosync-qdevice? [y/N]")
  }
}
