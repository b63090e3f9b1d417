import TestSupport
import Testing

/// The advice for a node that lacks its files, its certificates or a package.
@Suite(.needsLab, .serialized) struct ReinstalledNodeTests {
  private static let reinstall = "systemctl stop corosync && rm -r /etc/corosync/*"

  @Test func `a change on a node without the file points to the repair`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.require(Self.reinstall)
    let change = "corosync-edit set totem.max_messages 14 --yes"
    let refusal = try lab.require(change, status: 2)
    let hint = try #require(refusal.firstMatch(of: /corosync-edit doctor.*/), "\(refusal)")
    try lab.require(hint.0.replacing("NODE", with: "dos") + " --yes")
    try lab.require(change)
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func `missing certificates are listed before the repair`() throws {
    let lab = try LabCluster.withSSH(["--qnetd", "--nodes", "2"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup qnetd --yes")
    try lab.require(Self.reinstall, on: "dos")
    let report = try lab.doctor(saying: "dos: corosync-qdevice has no certificates")
    #expect(!report.output.contains(/start .*corosync-qdevice/), "\(report)")
    try lab.takeStep(of: report)
    try lab.takeStep(of: lab.doctor(saying: "run on dos: corosync-edit qdevice setup"))
    try lab.doctor(saying: "no problems found")
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func `Pacemaker waits for certificates while another node is off`() throws {
    let lab = try LabCluster.withSSH(["--qnetd", "--pacemaker"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit qdevice setup qnetd --algorithm lms --yes")
    try lab.require("systemctl stop pacemaker", on: "dos")
    try lab.require(Self.reinstall + " && mkdir -p /etc/corosync/qdevice/net", on: "dos")
    try lab.powerOff("tres")
    let repair = try lab.require(
      "corosync-edit doctor --fix --yes", status: 5, prints: "stays stopped, as does Pacemaker")
    #expect(!repair.contains("failed") && !repair.contains("rejoin"), "\(repair)")
    try lab.followHints(of: lab.doctor(saying: "without the vote of the quorum device"))
    try lab.takeStep(of: lab.doctor(saying: "doctor --fix"))
    try lab.require("corosync-quorumtool -s && systemctl is-active pacemaker", on: "dos")
  }

  @Test(.enabled(if: LabCluster.deviceObstacle == nil, "needs corosync-qnetd"))
  func `a third node makes the device unnecessary`() throws {
    let lab = try LabCluster.withSSH(["--qnetd"])
    defer { lab.takeDown() }
    try lab.require("corosync-edit node remove tres --stop --with-files --yes")
    try lab.require("corosync-edit qdevice setup qnetd --yes")
    let result = try lab.require(
      "corosync-edit node add tres --addr 10.10.0.3 --start --yes",
      prints: "1 node can fail once the new node has joined and the device votes for it")
    let task = try #require(result.firstMatch(of: /don't need, on this node: (.*)/), "\(result)")
    try lab.require("\(task.1) --yes")
    try lab.require("corosync-edit status", prints: "tolerates 1 node failure")
  }

  @Test func `a missing plugin of libknet holds back the start`() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    let plugins = "/usr/lib/*/kronosnet"
    try lab.require(
      "systemctl stop corosync && cp -r \(plugins) /run && rm /run/kronosnet/crypto_* "
        + "&& mount --bind /run/kronosnet \(plugins)", on: "tres")
    let report = try lab.doctor(saying: "crypto_nss")
    #expect(report.firstFinding.hasPrefix("error: tres: "), "\(report)")
    #expect(!report.nextStep.contains("--fix"), "\(report)")
    try lab.require("umount \(plugins)", on: "tres")
    try lab.takeStep(of: lab.doctor(saying: "doctor --fix"))
    try lab.expectOneCluster(ClusterTests.nodes, "after the repair")
  }
}
