import Glibc
import TestSupport
import Testing

extension JobTests {
  /// Mistakes that are easy to make while each command changes the file of only one node.
  @Suite(.lab("--ssh")) struct AllNodesMistakeTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    private func edit(
      _ words: String..., on node: String = "uno", status: Int32 = 0,
      sourceLocation: SourceLocation = #_sourceLocation
    ) throws -> CommandResult {
      let result = try lab.edit(words, on: node)
      #expect(result.status == status, "\(result)", sourceLocation: sourceLocation)
      return result
    }

    @Test func encryptionIsNeverChangedOnOneNode() throws {
      let before = try lab.commonFile()
      let change = ["set", "totem.crypto_cipher", "aes128", "--yes"]
      let alone = try lab.edit(change + ["--here", "--force", "crypto-changed"])
      #expect(alone.status == 1, "\(alone)")
      #expect(alone.errors.contains("it would be cut off from the others"), "\(alone)")
      #expect(try lab.commonFile() == before)
      // On all nodes together it is an ordinary change, which needs no `--force`.
      let together = try lab.edit(change)
      #expect(together.status == 0, "\(together)")
      #expect(try lab.commonFile().contains("crypto_cipher: aes128"))
      #expect(try lab.joinCounts(on: "uno") == lab.joinCounts(on: "dos"))
    }

    @Test func theAddressThatRunsIsShown() throws {
      let live = try lab.configuration(of: "uno")
      let before = try CommandFile.text(live)
      let other = before.replacing(": 10.10.0.", with: ": 10.20.20.")
      try CommandFile.write(Array(other.utf8), to: live)
      defer { try? CommandFile.write(Array(before.utf8), to: live) }
      let status = try edit("status").output
      #expect(
        status.contains(
          "link 0 to dos runs with 10.10.0.2, but the file has 10.20.20.2"
        ),
        "\(status)")
      #expect(status.contains("warning: no interface of this machine has its address"), "\(status)")
      let links = try edit("link", "list").output
      let running = "connected, carries the traffic; corosync runs with 10.10.0.2"
      #expect(links.contains("10.20.20.2  \(running)"), "\(links)")
      #expect(links.contains("10.20.20.1  this node; corosync runs with 10.10.0.1; no interface"))
      let picture = try edit("draw").output
      #expect(picture.contains("10.10.0.2") && !picture.contains("10.20.20"), "\(picture)")
    }

    /// A restarted node does not remember the ids that were used before.
    @Test func aNewNodeHasOneIdOnAllNodes() throws {
      try lab.stopDaemon("dos")
      try lab.startDaemon("dos")
      try lab.waitForMembership()
      let added = try edit(
        "node", "add", "cuatro", "--addr", "10.10.0.4", "--votes", "0", "--yes", on: "dos")
      #expect(added.errors.contains("cuatro can't be reached with ssh"), "\(added)")
      #expect(try lab.commonFile().contains("nodeid: 4"))
      _ = try edit("node", "remove", "cuatro", "--yes", "--force", "members")
      #expect(try !lab.commonFile().contains("cuatro"))
    }

    @Test func aSlipOfAFingerOnOneNodeIsFound() throws {
      for (node, token) in [("uno", "5000"), ("dos", "50000"), ("tres", "5000")] {
        _ = try edit("set", "totem.token", token, "--here", "--no-reload", "--yes", on: node)
      }
      for command in ["reload", "verify"] {
        let result = try edit(command, status: 1)
        #expect(
          (result.output + result.errors).contains(/dos has a different (file|corosync.conf) from/),
          "\(result)")
      }
      _ = try edit("sync", "--from", "uno", "--yes")
      #expect(try lab.commonFile().contains("token: 5000\n"))
    }

    @Test func aNodeThatWasForgottenIsNamedAtOnce() throws {
      for node in ["uno", "dos"] {
        _ = try edit("set", "totem.token", "5100", "--here", "--no-reload", "--yes", on: node)
      }
      let start = ContinuousClock.now
      let reload = try edit("reload", status: 1)
      #expect(reload.errors.contains("tres has a different file from this node"), "\(reload)")
      #expect(reload.errors.contains("to apply it: corosync-edit sync --from uno"), "\(reload)")
      #expect(ContinuousClock.now - start < .seconds(20))
      _ = try edit("sync", "--from", "uno", "--yes")
      #expect(try lab.commonFile().contains("token: 5100\n"))
    }

    @Test func ctrlCDuringTheProofTakesAllNodesBack() throws {
      let before = try lab.commonFile()
      // A new link needs a second or two to connect.
      let change = ["link", "add", "1", "--network", "10.10.1.0/24", "--yes", "--verbose"]
      let program = try lab.start(LabCluster.program + change, on: "uno")
      try program.waitForMessage("waiting for every member")
      Glibc.kill(program.id, SIGINT)
      let result = try program.wait()
      #expect(result.status == 4, "\(result)")
      #expect(result.errors.contains("error: stopped by SIGINT"), "\(result)")
      let ending = "rolled back: the previous configuration is restored on uno, dos and tres"
      #expect(result.output.contains(ending), "\(result)")
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
    }

    /// A file without its section `totem` names no key, which is no sign of another one.
    @Test func aNodeWithABrokenFileGetsThatOfAnother() throws {
      let path = try lab.configuration(of: "dos")
      let broken = try CommandFile.text(path).replacing("totem {", with: "totem\n{")
      try CommandFile.write(Array(broken.utf8), to: path)
      _ = try edit("sync", "--from", "uno", "--yes", on: "dos")
      #expect(try lab.commonFile().contains("totem {"))
    }

    @Test func aNodeThatWasAwayIsToldHowToComeBack() throws {
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      let status = try edit("status").output
      #expect(status.contains(/tres +OFFLINE/), "\(status)")
      let forced = try lab.leavingOut("tres") {
        _ = try edit("set", "totem.token", "5300", "--yes", status: 1)
        return try edit("set", "totem.token", "5300", "--yes", "--force", "members")
      }
      #expect(
        forced.errors.contains(
          "left to do for tres:\n  tres keeps the old file"), "\(forced)")
      _ = try edit("doctor", "--fix", "--yes")
      try lab.waitForMembership()
      #expect(try lab.commonFile().contains("token: 5300\n"))
      let all = try edit("status", "--all").output
      #expect(all.ranges(of: "same file, quorate, 3 members\n").count == 2, "\(all)")
    }
  }
}
