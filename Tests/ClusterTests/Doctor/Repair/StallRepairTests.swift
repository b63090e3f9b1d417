import TestSupport
import Testing

/// A node with Pacemaker that boots after it has missed the addition of another, and stalls the members.
@Suite(
  .serialized,
  .enabled(
    if: LabCluster.pacemakerObstacle == nil, Comment(rawValue: LabCluster.pacemakerObstacle ?? "")))
struct StallRepairTests {
  private static let nodes = ClusterTests.nodes + ["cuatro", "cinco"]
  private let lab: LabCluster

  init() throws {
    lab = try LabCluster.withSSH(["--pacemaker", "--nodes", "5"])
    try lab.require("corosync-edit node remove cinco --stop --with-files --yes")
    try lab.powerOff("cuatro")
    try lab.require("corosync-edit node add cinco --addr 10.10.0.5 --start --force members --yes")
    try lab.require("crm_resource --wait")
    try lab.plugIn("cuatro")
    try lab.boot("cuatro", services: ["corosync", "pacemaker"])
    let memberships = try lab.membershipCount()
    let isStalled = try poll(within: .seconds(90)) {
      try lab.membershipCount() > memberships ? true : nil
    }
    try #require(isStalled == true)
  }

  private func fencings() throws -> [String] {
    try Self.nodes.flatMap { try lab.run(["cat", "/var/log/fence.log"], on: $0).lines }
  }

  @Test func theRepairKillsItsCorosync() throws {
    defer { lab.takeDown() }
    let before = try fencings()
    let printed = try lab.require("corosync-edit doctor --fix --yes", prints: "repaired: ")
    #expect(printed.contains("1. write corosync.conf on cuatro"), "\(printed)")
    #expect(printed.contains("warning: corosync will be killed on cuatro"), "\(printed)")
    try lab.commonFile(of: Self.nodes)
    #expect(try fencings() == before)
  }

  @Test func withSBDItGetsTheFileAndIsPoweredOff() throws {
    defer { lab.takeDown() }
    try lab.enableSBD(on: ["cuatro"], of: ["cuatro"])
    let daemon = try lab.require("cat /run/corosync.pid", on: "cuatro")
    let printed = try lab.require(
      "corosync-edit doctor --fix --yes", status: 5, prints: "hint: power the machine off")
    #expect(printed.contains("because SBD runs there"), "\(printed)")
    try lab.require("kill -0 \(daemon)", on: "cuatro")
    try lab.powerOff("cuatro")
    try lab.plugIn("cuatro")
    try lab.boot("cuatro")
    try lab.waitForMembership()
    try lab.commonFile(of: Self.nodes)
  }
}
