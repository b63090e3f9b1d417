import TestSupport
import Testing

/// Edits by hand that commands could overlook, or mistake for something else.
@Suite(.needsLab, .serialized) struct HandEditHazardTests {
  private static let file = "/etc/corosync/corosync.conf"
  private static let unloaded = "has an edit that the cluster has not loaded"

  @Test func jobsDoNotLoadAnEditThatNobodyAskedFor() throws {
    let cluster = try EditedLab(onPmxcfs: false)
    defer { cluster.lab.takeDown() }
    let members = try cluster.membership()
    let moved = cluster.texts.applying(.addresses, to: cluster.texts.running)
    try cluster.write(moved, on: [0, 1, 2], reloading: false)
    for command in [["restart"], ["key", "renew"]] {
      let result = try cluster.run(command, on: 0)
      #expect(!result.isSuccess && result.output.contains(Self.unloaded), "\(result)")
      #expect(result.output.contains("apply \(Self.file) --in-steps"), "\(result)")
    }
    #expect(try cluster.membership() == members)
    #expect(try cluster.lab.commonFile() == moved)
  }

  @Test func anEditThatKeepsAnOldTimeIsStillAnEdit() throws {
    let cluster = try EditedLab(onPmxcfs: false)
    defer { cluster.lab.takeDown() }
    let edited = cluster.texts.applying(.timer, to: cluster.texts.running)
    try cluster.write(edited, on: [0, 1, 2], reloading: false)
    try cluster.lab.require("touch -d '2 days ago' \(Self.file)")
    let result = try cluster.run(["set", "totem.max_messages", "18"], on: 0)
    #expect(!result.isSuccess && result.output.contains(Self.unloaded), "\(result)")
    #expect(try cluster.lab.value("totem.token", on: "uno") == nil)
  }

  @Test func applyIsNotOfferedIfAMemberCannotBeReached() throws {
    let cluster = try EditedLab(onPmxcfs: false)
    defer { cluster.lab.takeDown() }
    try cluster.lab.ssh("stop", "dos")
    let edited = cluster.texts.applying(.timer, to: cluster.texts.running)
    try cluster.write(edited, on: [0], reloading: false)
    let output = try cluster.run(["set", "totem.max_messages", "18"], on: 0).output
    #expect(output.contains("it can't be applied now: dos can't be reached"), "\(output)")
    #expect(!output.contains("to apply it:"), "\(output)")
  }

  @Test func twoNodeSurvivesARejectedEditThatRemovedIt() throws {
    let provider = "provider: corosync_votequorum"
    let plain = try LabCluster.configuration(["--nodes", "2"]).replacing("two_node: 1", with: "")
    let lab = try LabCluster.withSSH(
      ["--nodes", "2"], file: plain.replacing(provider, with: "\(provider)\n    two_node: 1"))
    defer { lab.takeDown() }
    for node in ["uno", "dos"] {
      try lab.require("sed -i '/two_node/d; s/10.10.0./10.10.1./' \(Self.file)", on: node)
    }
    _ = try lab.run(["corosync-cfgtool", "-R"])
    try #require(try lab.value("quorum.two_node", on: "uno") == nil)
    let result = try lab.edit("doctor", "--fix", "--yes")
    #expect((result.output + result.errors).contains("rebuilt from corosync's memory"), "\(result)")
    #expect(try lab.files(of: ["uno", "dos"]).allSatisfy { $0.contains("two_node: 1") })
    #expect(try lab.value("runtime.votequorum.two_node", on: "dos") == "1")
  }

  @Test(
    .needsPmxcfs)
  func aValueFromCmapctlIsNoEditOnProxmox() throws {
    let cluster = try EditedLab(onPmxcfs: true)
    defer { cluster.lab.takeDown() }
    for node in ClusterTests.nodes {
      try cluster.lab.require("corosync-cmapctl -s logging.debug str on", on: node)
    }
    let result = try cluster.run(["set", "totem.token", "5000"], on: 0)
    #expect(result.isSuccess && !result.output.contains(Self.unloaded), "\(result)")
  }
}
