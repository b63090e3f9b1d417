import TestSupport
import Testing

/// States of two nodes in which the obvious advice would stop resources, or wait for ever.
@Suite(.serialized, .enabled(if: LabCluster.pacemakerObstacle == nil, "needs Pacemaker"))
struct NextStepWithPacemakerTests {
  private static let pair = ["uno", "dos"]

  private static func file(nodes: Int) throws -> String {
    try LabCluster.configuration(["--nodes", "\(nodes)"])
  }

  private func waitForResources(in lab: LabCluster) throws {
    try lab.require("until [ $(crm_mon -1 | grep -c Started) = 4 ]; do sleep 1; done")
  }

  @Test func `a Pacemaker that hangs or has given up is no healthy node`() throws {
    let file = try Self.file(nodes: 2).replacing("quorum {", with: "quorum {\n\ttwo_node: 1")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--pacemaker"], file: file)
    defer { lab.takeDown() }
    try waitForResources(in: lab)
    func expectFault(_ id: String, mentioning text: String) throws {
      let result = try lab.edit("doctor", "--json")
      #expect(result.status == 1, "\(result)")
      #expect(result.output.contains("\"\(id)\"") && result.output.contains(text), "\(result)")
    }

    let pidFile = try lab.configuration(of: "dos").replacing(
      "etc/corosync.conf", with: "pacemaker.pid")
    let daemons = try lab.require(
      "read id rest <\(pidFile) && echo $id $(cat /proc/$id/task/*/children)", on: "dos")
    try lab.require("kill -STOP \(daemons)", on: "dos")
    try expectFault("pacemaker-silent", mentioning: "crm_mon timed out")
    try lab.require("kill -CONT \(daemons)", on: "dos")

    try lab.require(
      "systemctl stop pacemaker && chown -R root:root /var/lib/pacemaker/cib && "
        + "systemctl start pacemaker && "
        + "until grep -q 'respawn count' /var/log/pacemaker/pacemaker.log; do sleep 1; done",
      on: "dos")
    try expectFault("pacemaker-failed", mentioning: "must be owned")
    for node in Self.pair {
      try lab.require("corosync-edit status", on: node, prints: "dos not online in Pacemaker")
    }
  }

  @Test func `the survivor with the resources is not told to stop`() throws {
    let file = try Self.file(nodes: 2).replacing("quorum {", with: "quorum {\n\ttwo_node: 1")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--pacemaker"], file: file)
    defer { lab.takeDown() }
    try lab.require("systemctl stop corosync", on: "dos")
    try CommandFile.write(Array(Self.file(nodes: 1).utf8), to: lab.configuration(of: "uno"))
    try lab.require("corosync-cfgtool -R && crm_node --force -R dos")
    try lab.require("systemctl start pacemaker", on: "dos")
    try waitForResources(in: lab)
    let disturbances = try lab.disturbances(on: "uno")

    let report = try lab.doctor(on: "dos", saying: "run on uno: corosync-edit node add dos")
    #expect(report.output.contains(/uno: it has quorum, .* resources address/), "\(report)")
    #expect(!report.output.contains("stop corosync"), "\(report)")
    try lab.takeStep(of: report, on: "dos")
    try lab.expectOneCluster(Self.pair, "after dos was added")
    #expect(try lab.disturbances(on: "uno") == disturbances)
  }

  @Test func `the restart that adds a provider does not wait for Pacemaker`() throws {
    let file = try Self.file(nodes: 2).replacing(/quorum \{[^}]*\}/, with: "")
    let lab = try LabCluster.withSSH(["--nodes", "2", "--pacemaker", "--no-start"], file: file)
    defer { lab.takeDown() }
    for node in Self.pair { try lab.require("systemctl start pacemaker", on: node) }
    try lab.takeStep(of: lab.doctor(saying: "corosync-edit set quorum.provider"))
    try lab.takeStep(of: lab.doctor(saying: "corosync-edit restart"))
    try lab.expectOneCluster(Self.pair, "after the restart")
    try waitForResources(in: lab)
  }
}
