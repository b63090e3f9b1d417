import TestSupport
import Testing

/// A job gives a cluster of one Pacemaker node its second one.
@Suite(
  .serialized,
  .enabled(
    if: LabCluster.pacemakerObstacle == nil, Comment(rawValue: LabCluster.pacemakerObstacle ?? "")))
struct SecondNodeTests {
  @Test(arguments: [false, true]) func twoNodeStaysOnlyWithFencing(hasFencing: Bool) throws {
    let file = try LabCluster.configuration(["--nodes", "1"])
    let lab = try LabCluster.withSSH(["--pacemaker", "--nodes", "2", "--no-start"], file: file)
    defer { lab.takeDown() }
    try lab.reinstall("dos")
    try lab.boot("uno", services: ["corosync", "pacemaker"])
    try lab.require("until crm_attribute -n stonith-enabled -v \(hasFencing); do sleep 1; done")
    try lab.require("corosync-edit node add dos --addr 10.10.0.2 --start --yes")
    for node in ["uno", "dos"] {
      let status = try lab.require("corosync-quorumtool -s", on: node, prints: "Quorate")
      #expect(status.contains("2Node") == hasFencing, "\(status)")
    }
  }
}
