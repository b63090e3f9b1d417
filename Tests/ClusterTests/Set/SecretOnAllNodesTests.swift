import TestSupport
import Testing

/// A key in the file of a running cluster stays hidden from the other users of its nodes.
@Suite(.needsLab, .serialized) struct SecretOnAllNodesTests {
  private static let key = String(repeating: "Zq8Xw3Kp9Lm2Vb7R", count: 10)
  private static let file = "/etc/corosync/corosync.conf"

  private static let changes = [
    "corosync-edit set totem.key \(key) --yes",
    "sed 's/^ *version: 2/&\\n    key: \(key)/' \(file) | corosync-edit apply - --yes",
  ]

  @Test(arguments: changes.indices)
  func `every node closes its file, and keeps its group`(change: Int) throws {
    let lab = try LabCluster.withSSH()
    defer { lab.takeDown() }
    try lab.requireOnEachNode("chmod 644 \(Self.file); chgrp $k \(Self.file)")
    try lab.require("chmod 600 \(Self.file)")
    try lab.require(Self.changes[change], prints: "only its owner and group keep access")
    #expect(try lab.commonFile().contains(Self.key))
    let access = try ClusterTests.nodes.map {
      try lab.require("stat -c %a:%g \(Self.file)", on: $0)
    }
    #expect(access == ["600:1\n", "640:2\n", "640:3\n"])
  }

  @Test(.needsPmxcfs) func `on Proxmox VE the key must be forced`() throws {
    let lab = try LabCluster.withSSH(["--like-hosts"])
    defer { lab.takeDown() }
    let before = try lab.commonFile()
    let force = "--force key-exposed-on-proxmox"
    for change in Self.changes { try lab.require(change, status: 1, prints: force) }
    #expect(try lab.commonFile() == before)
    #expect(try !lab.require("\(Self.changes[0]) \(force)").contains("keep access"))
    #expect(try lab.commonFile().contains(Self.key))
    try lab.require("corosync-edit restore last --yes")
    #expect(try !lab.commonFile().contains(Self.key))
  }
}
