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
