import TestSupport
import Testing

/// The file by which backup software tells installations of Proxmox VE apart.
@Suite(.serialized, .needsLab, .needsPmxcfs)
struct ClusterIDTests {
  @Test func aSeparatedNodeGetsItsOwnAndTheLastOneKeepsIt() throws {
    let lab = try LabCluster.withSSH(["--like-hosts", "--nodes", "2"])
    defer { lab.takeDown() }
    let shared = try lab.awaitClusterID()
    for node in ["dos", "uno"] {
      let said = try lab.require("corosync-edit node remove \(node) --stop --with-files --yes")
      #expect(said.contains("get a cluster ID of its own") == (node == "dos"), "\(said)")
    }
    #expect(try lab.awaitClusterID(on: "dos") != shared)
    #expect(try lab.awaitClusterID() == shared)
  }
}

extension LabCluster {
  /// Returns the ID of a node; before 9.1.13, pmxcfs makes none, so the file is written in its place.
  func awaitClusterID(on node: String = "uno") throws -> String {
    try require(
      """
      exec 2>/dev/null
      until [ -s /etc/pve/cluster-id ]; do uname -n >/etc/pve/cluster-id || sleep 0.5; done
      cat /etc/pve/cluster-id
      """, on: node)
  }
}
