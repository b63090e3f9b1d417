import Glibc
import TestSupport
import Testing

extension ClusterTests {
  /// Changes that are interrupted because the program is stopped or a daemon dies.
  struct InterruptedTests {
    private static let set = ["set", "totem.token", "5000", "--yes"]

    /// Starts a change, and returns while the program waits for every member to run it.
    private func change(_ lab: LabCluster, _ options: String...) throws -> CommandProcess {
      let words = Self.set + options + ["--verbose"]
      let process = try lab.start(try LabCluster.program + words, on: "uno")
      try process.waitForMessage("waiting for every member")
      return process
    }

    /// From then on, the program knows that the file is shared, and a rollback raises the version.
    private func waitUntilAnotherMemberFollows(_ lab: LabCluster) throws {
      let isFollowed = try poll(within: .seconds(60)) {
        try lab.edit("history").output.contains("  followed  ") ? true : nil
      }
      try #require(isFollowed == true)
    }

    private func expectEverywhere(_ version: String, _ lab: LabCluster) throws {
      for node in ClusterTests.nodes {
        #expect(try lab.value("totem.config_version", on: node) == version)
        let verified = try lab.edit("verify", on: node)
        #expect(verified.status == 0, "\(node): \(verified)")
      }
    }

    /// Each node has its own file.
    ///
    /// If only one of them had the new version, the other nodes would stop when all start.
    @Test func afterAPowerLossAllNodesComeUpWithTheOldContent() throws {
      let lab = try LabCluster()
      defer { lab.takeDown() }
      let live = try lab.configuration(of: "uno")
      let before = try CommandFile.read(live)
      let process = try change(lab)
      process.kill()
      _ = try process.wait()
      for node in ClusterTests.nodes { try lab.killDaemon(node) }
      let waiting = try lab.edit("recover")
      #expect(waiting.status == 5, "\(waiting)")
      #expect(waiting.errors.contains("start corosync on this node, then run"), "\(waiting)")
      #expect(try CommandFile.read(live) == before)
      let refused = try lab.edit("set", "totem.join", "60", "--yes")
      #expect(refused.status == 5, "\(refused)")
      #expect(refused.errors.contains("start corosync on this node, then run"), "\(refused)")
      for node in ClusterTests.nodes { try lab.startDaemon(node) }
      try lab.waitForMembership()
      let recovered = try lab.edit("recover")
      #expect(recovered.status == 4, "\(recovered)")
      #expect(try CommandFile.read(live) == before)
      try expectEverywhere("1", lab)
    }

    /// The other nodes already run the new content of the shared file.
    @Test func aNodeWhoseDaemonDiesBehindTheReloadComesBackToTheOthers() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      // The frozen member keeps the program waiting for its proof.
      try lab.freeze("tres")
      let process = try change(lab, "--force", "links")
      try waitUntilAnotherMemberFollows(lab)
      try lab.killDaemon("uno")
      let result = try process.wait()
      #expect(result.status == 5, "\(result)")
      #expect(!result.output.contains("online, config_version 1"), "\(result)")
      #expect(try lab.edit("recover").status == 5)
      try lab.thaw("tres")
      try lab.startDaemon("uno")
      try lab.waitForMembership()
      let recovered = try lab.edit("recover")
      #expect(recovered.status == 4, "\(recovered)")
      try expectEverywhere("3", lab)
    }

    @Test func aSignalDuringTheProofBringsTheOldContentBack() throws {
      let lab = try LabCluster()
      defer { lab.takeDown() }
      let live = try lab.configuration(of: "uno")
      let before = try CommandFile.read(live)
      for (signal, name) in [(SIGINT, "SIGINT"), (SIGTERM, "SIGTERM")] {
        let process = try change(lab)
        Glibc.kill(process.id, signal)
        let result = try process.wait()
        #expect(result.status == 4, "\(result)")
        #expect(result.errors.contains("error: stopped by \(name)\n"), "\(result)")
        #expect(result.output.contains("rolled back: "), "\(result)")
        #expect(try CommandFile.read(live) == before)
        try expectEverywhere("1", lab)
      }
    }

    @Test func aSecondSignalEndsTheProgramAndSaysWhatStands() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      // The rollback can't be proved without this member either.
      try lab.freeze("tres")
      let process = try change(lab, "--force", "links")
      Glibc.kill(process.id, SIGTERM)
      try process.waitForMessage("waiting for every member to run version 3")
      Glibc.kill(process.id, SIGTERM)
      let result = try process.wait()
      #expect(result.status == 5, "\(result)")
      #expect(result.errors.contains("corosync.conf has config_version "), "\(result)")
      let advised = result.errors.matches(of: /: corosync-edit (.+)/).map(\.1)
      #expect(advised.suffix(3) == ["status", "recover", "recover --back"], "\(result)")
      try lab.thaw("tres")
      try lab.waitForMembership()
      let recovered = try lab.edit("recover")
      #expect(recovered.status == 4, "\(recovered)")
      #expect(Set(try lab.memberVersions(on: "uno")).count == 1)
    }

    @Test func aSignalAtAQuestionEndsTheProgramAtOnce() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      let live = try lab.configuration(of: "uno")
      let before = try CommandFile.identity(of: live)
      let question = try lab.terminal(
        try LabCluster.program + ["set", "totem.token", "5000"], on: "uno")
      try question.expect("[y/N]")
      question.interrupt()
      try question.expect("error: stopped by SIGINT")
      try question.expect("nothing was written")
      #expect(try question.end() == 1)
      #expect(try CommandFile.identity(of: live) == before)

      let move = try lab.terminal(
        try LabCluster.program
          + ["link", "move", "0", "--network", "10.10.1.0/24", "--yes", "--one-step-at-a-time"],
        on: "uno")
      for step in 1...2 {
        try move.expect("step \(step) of 4")
        try move.expect("[y/N]")
        if step == 1 { try move.type("y") }
      }
      move.interrupt()
      try move.expect("stopped: 1 of 4 steps applied")
      try move.expect("the cluster is quorate; temporary links 1 and 2 remain")
      try move.expect("to roll back: corosync-edit recover --back")
      #expect(try move.end() == 1)
      let back = try lab.edit("recover", "--back")
      #expect(back.status == 0, "\(back)")
    }
  }
}
