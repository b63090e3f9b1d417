import TestSupport
import Testing

extension ClusterTests {
  /// A cluster of one node that gets a second and a third one.
  @Suite(.enabled(if: LabCluster.isPossible, "\(LabCluster.obstacle ?? "")"))
  struct OneNodeTests {
    private func isQuorate(_ lab: LabCluster) throws -> Bool {
      try lab.run(["corosync-quorumtool", "-s"]).output.contains("Quorate:          Yes")
    }

    @Test func itGrowsToTwoAndThreeAndShrinksAgainWithoutLosingQuorum() throws {
      let text = try LabCluster.configuration(["--nodes", "1"])
      let folder = try CommandFolder()
      let lab = try LabCluster([
        "--shared", "--nodes", "3", "--config", try folder.write("corosync.conf", text),
        "--no-start",
      ])
      defer { lab.takeDown() }
      try lab.startDaemon("uno")
      try lab.waitForMembership()
      for (number, node) in [(2, "dos"), (3, "tres")] {
        let added = try lab.edit("node", "add", node, "--addr", "10.10.0.\(number)", "--yes")
        #expect(added.status == 0, "\(added)")
        #expect(try isQuorate(lab))
        #expect(try lab.value("quorum.two_node", on: "uno") == (number == 2 ? "1" : "0"))
        try lab.startDaemon(node)
        try lab.waitForMembership()
        #expect(try isQuorate(lab))
      }
      for node in ["tres", "dos"] {
        try lab.stopDaemon(node)
        let removed = try lab.edit("node", "remove", node, "--yes")
        #expect(removed.status == 0, "\(removed)")
        #expect(try isQuorate(lab))
        guard node == "tres" else { continue }
        #expect(removed.errors.contains("note: two_node will be enabled"), "\(removed)")
        #expect(try lab.value("quorum.two_node", on: "uno") == "1")
      }
    }

    @Test func aCandidateWithoutTwoNodeIsToldWhatToWrite() throws {
      let lab = try LabCluster(["--nodes", "1"])
      defer { lab.takeDown() }
      let text = try CommandFile.text(try lab.configuration(of: "uno"))
      let second = "\t}\n\tnode {\n\t\tname: dos\n\t\tnodeid: 2\n\t\tring0_addr: 10.10.0.2\n"
      let grown = text.replacing("10.10.0.1\n", with: "10.10.0.1\n" + second)
      let folder = try CommandFolder()
      let refused = try lab.edit("apply", try folder.write("new", grown), "--yes")
      #expect(refused.status == 1 && refused.errors.contains("[quorum-lost]"), "\(refused)")
      #expect(refused.errors.contains("set \"two_node: 1\" in the quorum section"), "\(refused)")
      let votequorum = "provider: corosync_votequorum\n"
      let good = grown.replacing(votequorum, with: votequorum + "two_node: 1\n")
      let taken = try lab.edit("apply", try folder.write("good", good), "--yes")
      #expect(taken.status == 0, "\(taken)")
      #expect(try isQuorate(lab))
    }
  }
}
