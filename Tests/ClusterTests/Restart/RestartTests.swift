import TestSupport
import Testing

extension MovingClusterTests {
  /// Restarts of corosync without anything on top of it.
  @Suite(.lab("--ssh")) struct RestartTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @Test func theNeedForARestartIsShownUntilItIsMet() throws {
      let changed = try lab.edit("quorum", "set", "wait_for_all=1", "--yes")
      #expect(changed.errors.contains("corosync-edit restart --if-needed"), "\(changed)")
      #expect(changed.output.contains("restart pending: "), "\(changed)")
      #expect(try lab.edit("set", "totem.token", "3100", "--yes").status == 0)
      #expect(try lab.run(["systemctl", "restart", "corosync"], on: "dos").status == 0)
      try lab.waitForMembership()
      let verified = try lab.edit("verify", "--format", "json")
      let json = verified.output.filter { !$0.isWhitespace }
      #expect(verified.status == 1 && json.contains(#""restartNeeded":["uno","tres"]"#), "\(json)")
      for command in ["status", "doctor"] {
        #expect(try lab.edit(command).output.contains("restart --if-needed"), "\(command)")
      }

      let restarted = try lab.edit("restart", "--if-needed", "--yes")
      #expect(restarted.output.contains("restarted on tres and uno,"), "\(restarted)")
      #expect(try lab.edit("verify").status == 0)
      #expect(try lab.edit("restart", "--if-needed").output.hasPrefix("nothing to do"))
    }

    @Test func ifANodeDoesNotStartAllGetTheFormerValuesBack() throws {
      let before = try lab.commonFile()
      for node in ["uno", "dos"] { _ = try lab.run(["mkdir", "/var/lib/other"], on: node) }
      let words = ["set", "system.state_dir", "/var/lib/other", "--restart", "--yes"]
      let result = try lab.edit(words + ["--force", "daemon-refuses"])
      #expect(
        result.status == 4 && result.output.contains("with the previous configuration"), "\(result)"
      )
      #expect(try unversioned(lab.commonFile()) == unversioned(before))
      let verified = try lab.edit("verify")
      #expect(verified.status == 0, "\(verified)")
    }

    @Test func anotherTransportTakesAStopOfAllNodes() throws {
      let words = [
        "set", "totem.transport=udpu", "totem.crypto_cipher=none", "totem.crypto_hash=none",
        "--force", "encryption-switched-off", "--yes",
      ]
      #expect(try lab.edit(words).errors.contains("add --restart"))
      let changed = try lab.edit(words + ["--restart"])
      #expect(changed.status == 0, "\(changed)")
      #expect(try lab.value("totem.transport", on: "tres") == "udpu")
      let converted = try lab.edit("convert", "--in-place", "--restart", "--yes")
      #expect(converted.status == 0, "\(converted)")
      #expect(try lab.value("totem.transport", on: "tres") == "knet")
      #expect(try lab.edit("verify").status == 0)
    }

    /// Without a key and without corosync, the machines are recognized by their files.
    @Test func anUnencryptedClusterIsStartedAfterItsRestartWasKilled() throws {
      let lab = try LabCluster(["--ssh", "--crypto", "none"])
      defer { lab.takeDown() }
      try lab.install()
      let program = try lab.start(LabCluster.program + ["restart", "--all", "--yes"], on: "uno")
      try program.waitForMessage("stop all nodes")
      program.kill()
      _ = try program.wait()
      for node in ClusterTests.nodes {
        _ = try lab.run(["systemctl", "stop", "corosync"], on: node)
      }
      let recovered = try lab.edit("recover", on: "dos")
      #expect(recovered.status == 0 && recovered.output.contains("restarted"), "\(recovered)")
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func aChangeDuringTheQuestionIsNotOverwritten() throws {
      let words = [
        "set", "totem.transport=udpu", "totem.crypto_cipher=none", "totem.crypto_hash=none",
        "--force", "encryption-switched-off", "--restart",
      ]
      let terminal = try lab.terminal(LabCluster.program + words, on: "uno")
      try terminal.expect("and stop all nodes for it?")
      #expect(!terminal.screen.contains("reloads"), "\(terminal.screen)")
      #expect(try lab.edit("set", "totem.join", "61", "--yes", on: "dos").status == 0)
      try terminal.type("y")
      try terminal.expect("the file was changed by someone else")
      #expect(try terminal.end() == 1)
      let file = try lab.commonFile()
      #expect(file.contains("join: 61") && !file.contains("udpu"))
    }

    @Test func anEditByHandDuringTheQuestionStopsTheRestart() throws {
      let path = "/etc/corosync/corosync.conf"
      let terminal = try lab.terminal(LabCluster.program + ["restart", "--all"], on: "uno")
      try terminal.expect("[y/N]")
      try lab.require("echo '# by hand' >>\(path)", on: "dos")
      defer { _ = try? lab.run(["sed", "-i", "/^# by hand$/d", path], on: "dos") }
      try terminal.type("y")
      try terminal.expect("its file was changed meanwhile")
      #expect(try terminal.end() != 0)
      try lab.require("grep -q '^# by hand$' \(path)", on: "dos")
    }

    @Test func nothingIsWrittenIfTheRestartCouldResetAMachine() throws {
      let before = try lab.commonFile()
      _ = try lab.run(["mkdir", "/run/watchdog-mux.active"], on: "tres")
      defer { _ = try? lab.run(["rmdir", "/run/watchdog-mux.active"], on: "tres") }
      let refused = try lab.edit("quorum", "set", "last_man_standing=1", "--restart", "--yes")
      #expect(refused.status == 1 && refused.errors.contains("disarm-ha"), "\(refused)")
      let slow = try lab.edit("set", "totem.token", "30000", "--yes")
      #expect(slow.status == 1 && slow.errors.contains("[watchdog-too-short]"), "\(slow)")
      #expect(try lab.commonFile() == before)
    }
  }
}
