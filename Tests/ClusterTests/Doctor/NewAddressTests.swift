import TestSupport
import Testing

/// Machines that lack the address which the members run for their node.
@Suite(.needsLab, .serialized) struct NewAddressTests {
  private static let sharedFile = "/etc/pve/corosync.conf"
  private static let ownFile = "/etc/corosync/corosync.conf"

  /// Puts a new address for tres into all files, with any `other` edit, and restarts tres with it.
  private func renumberTres(in lab: LabCluster, editing file: String, other: String = "") throws {
    let edit = "s/10.10.0.3$/10.10.0.33/; s/config_version: .*/config_version: 9/; \(other)"
    for node in file == Self.sharedFile ? ["uno"] : ClusterTests.nodes {
      try lab.require("sed '\(edit)' \(file) >\(file).new && mv \(file).new \(file)", on: node)
    }
    try lab.require("until grep 10.10.0.33 \(Self.ownFile); do sleep 1; done", on: "tres")
    try lab.stopDaemon("tres")
    try lab.renumber("tres", to: "10.10.0.33")
    try lab.startDaemon("tres")
  }

  @Test func aCorrectEditIsKept() throws { try expectCorrectEditToBeKept(isOnProxmox: false) }

  @Test(.needsPmxcfs) func aCorrectEditOfTheSharedFileIsKept() throws {
    try expectCorrectEditToBeKept(isOnProxmox: true)
  }

  private func expectCorrectEditToBeKept(isOnProxmox: Bool) throws {
    let lab = try LabCluster.withSSH(isOnProxmox ? ["--like-hosts"] : [])
    defer { lab.takeDown() }
    let file = isOnProxmox ? Self.sharedFile : Self.ownFile
    try renumberTres(in: lab, editing: file)
    let report = try lab.doctor(on: "tres", saying: "uno and dos still runs the old address")
    #expect(report.lines.first?.hasSuffix("this machine has no quorum") == true, "\(report)")
    #expect(!report.output.contains(/outdated|--fix/), "\(report)")
    try lab.require(
      "corosync-edit doctor --fix --yes", on: "tres", status: 1, prints: "undo a correct edit")
    try lab.require("grep 10.10.0.33 \(file)")
    try lab.takeStep(of: report, on: "tres")
    try lab.expectOneCluster(ClusterTests.nodes, "after the move")
    try lab.require("grep 10.10.0.33 \(file) && corosync-edit verify")
  }

  @Test func anEditWithOtherChangesDoesNotLeadInACircle() throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try renumberTres(in: lab, editing: Self.ownFile, other: "s/^totem {/&\\n  max_messages: 20/")
    try lab.takeStep(of: lab.doctor(on: "tres", saying: "the right link 0 address"), on: "tres")
    try lab.takeStep(of: lab.doctor(on: "tres", saying: "link move"), on: "tres")
    try lab.expectOneCluster(ClusterTests.nodes, "after the move")
  }

  @Test func aCloneOfAMemberHasNotMoved() throws {
    let file = try LabCluster.configuration(["--nodes", "3"])
    let lab = try LabCluster.withSSH(["--nodes", "4", "--no-start"], file: file)
    defer { lab.takeDown() }
    for node in ClusterTests.nodes { try lab.startDaemon(node) }
    try lab.waitForMembership()
    try lab.require("hostname tres", on: "cuatro")
    let report = try lab.edit("doctor", on: "cuatro")
    #expect(report.output.contains("another machine is the member tres"), "\(report)")
    #expect(!report.output.contains("link move"), "\(report)")
  }
}
