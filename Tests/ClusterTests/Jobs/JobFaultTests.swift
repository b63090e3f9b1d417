import Glibc
import TestSupport
import Testing

extension JobTests {
  /// Jobs that a fault or a second operator meets: they end well, and what is told is true.
  @Suite(.lab("--ssh", "--qnetd")) struct JobFaultTests {
    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    private func expectNewKey(insteadOf before: [String]) throws {
      let marks = try lab.marks()
      #expect(Set(marks).count == 1 && marks != before)
      // Only the line with the checksum of the key has changed.
      let lines = [marks, before].map { $0[0].split(separator: "\n").dropFirst() }
      #expect(lines[0] == lines[1])
      #expect(try lab.edit("verify").status == 0)
    }

    @Test func aRenewalThatIsKilledBetweenItsChangesIsSeenAndFinishedFromAnotherNode() throws {
      try lab.prepare(for: .keyRenew)
      let before = try lab.marks()
      let program = try lab.pause(.keyRenew, at: "step 3 of 5")
      program.kill()
      _ = try program.wait()
      for words in ["status", "verify", "doctor", "set totem.token 5000 --yes"] {
        let result = try lab.edit(words.split(separator: " ").map(String.init), on: "dos")
        let text = result.output + result.errors
        #expect(text.contains("key renew --yes --verbose\" was started on uno"), "\(result)")
        #expect(text.contains("corosync-edit recover"), "\(result)")
        #expect(result.status != 0 || words == "status", "\(result)")
      }
      let halfway = try lab.marks()
      try lab.require("corosync-edit recover --dry-run", on: "dos", prints: "key")
      #expect(try lab.marks() == halfway)
      let back = try lab.edit("recover", "--back", on: "dos")
      #expect(back.status == 1 && back.errors.contains("can no longer be rolled back"), "\(back)")
      let recovered = try lab.edit("recover", on: "dos")
      #expect(recovered.output.contains("done: uno, dos and tres use the new key"), "\(recovered)")
      try expectNewKey(insteadOf: before)
      let history = try lab.edit("history", on: "tres")
      #expect(history.lines.count == 2 && history.output.contains("key renew"), "\(history)")
    }

    /// These are the files that a program without records of jobs has left between the two changes.
    @Test func aRenewalWithoutARecordIsTakenUp() throws {
      try lab.prepare(for: .keyRenew)
      let before = try lab.marks()
      let path = "/etc/corosync/authkey.new-1a2b3c4d"
      let script = """
        umask 277; head -c 256 /dev/urandom >\(path)
        for n in dos tres; do ssh $n "umask 277; cat >\(path)" <\(path); done
        """
      try #require(try lab.run(["sh", "-ec", script]).status == 0)
      let link = "totem.interface[linknumber=0]"
      let first = try lab.edit(
        "set", "totem.keyfile=\(path)", "totem.miss_count_const=1", "totem.token_retransmit=100",
        "\(link).knet_ping_interval=200", "\(link).knet_ping_timeout=5000", "--yes")
      try #require(first.status == 0, "\(first)")
      for words in ["status", "verify", "doctor"] {
        let result = try lab.edit(words)
        #expect((result.output + result.errors).contains("key renew\" was started"), "\(result)")
      }
      let lint = try lab.edit("lint", "/etc/corosync/corosync.conf")
      #expect(lint.output.contains("key-renewal-unfinished"), "\(lint)")
      let recovered = try lab.edit("recover")
      #expect(recovered.status == 0, "\(recovered)")
      let marks = try lab.marks()
      #expect(
        Set(marks).count == 1 && marks != before && !marks[0].contains("authkey.new"), "\(marks)")
      #expect(!marks[0].contains("miss_count_const") && !marks[0].contains("token_retransmit"))
    }

    @Test func aCableThatIsOutForAWhileLeavesNoNodeBehind() throws {
      try lab.prepare(for: .keyRenew)
      let before = try lab.marks()
      let program = try lab.pause(.keyRenew, at: "written")
      try lab.cut("tres", network: 0)
      kill(program.id, SIGCONT)
      sleep(12)
      try lab.mend("tres", network: 0)
      let result = try program.wait()
      if result.status == 0 { return try expectNewKey(insteadOf: before) }
      #expect(result.status == 4, "\(result)")
      #expect(try lab.marks() == before, "\(result)")
      try lab.commonFile()
      try lab.stopDaemon("tres")
      try lab.startDaemon("tres")
      try lab.waitForMembership()
      try lab.expectMembers(ClusterTests.nodes[...], "\(result)")
    }

    @Test func aRenewalThatLosesSSHPrintsNoFileToPaste() throws {
      try lab.prepare(for: .keyRenew)
      let before = try lab.marks()
      let program = try lab.pause(.keyRenew, at: "step 1 of 5")
      try lab.ssh("stop", "tres")
      let result = try program.resumed()
      try lab.ssh("start", "tres")
      #expect(result.status != 0 && !result.errors.contains("keyfile"), "\(result)")
      if result.status == 5 { #expect(try lab.edit("recover", "--back").status == 0) }
      #expect(try lab.marks() == before, "\(result)")
    }

    @Test(arguments: TestRun.sample([LabJob.nodeAdd, .nodeReplace, .create], every: 1))
    func oneControlCUndoesTheJobAndSaysSo(_ job: LabJob) throws {
      try lab.prepare(for: job)
      let before = try lab.marks()
      let program = try lab.pause(job, at: "start corosync, and wait")
      kill(program.id, SIGINT)
      let result = try program.resumed()
      #expect(result.status == 4 && result.errors.contains("stopped by SIGINT"), "\(result)")
      #expect(result.output.contains("rolled back: all machines are unchanged"), "\(result)")
      #expect(try lab.marks() == before, "\(result)")
    }

    @Test func aSecondOperatorIsToldOfTheJobAndCanConfirmNothing() throws {
      try lab.prepare(for: .nodeAdd)
      let program = try lab.pause(.nodeAdd, at: "copy the file and the key")
      for words in ["status", "confirm", "rollback", "set totem.token 5000 --yes", "recover"] {
        let result = try lab.edit(words.split(separator: " ").map(String.init), on: "dos")
        #expect(
          result.errors.contains("node add tres") && result.errors.contains("on uno"), "\(result)")
        #expect(!result.errors.contains("corosync-edit confirm"), "\(result)")
        #expect(result.status == (words == "status" ? 0 : 1), "\(result)")
        if words == "recover" {
          #expect(result.errors.contains("process \(program.id)"), "\(result)")
        }
      }
      let result = try program.resumed()
      #expect(result.status == 0, "\(result)")
      try lab.expectMembers(ClusterTests.nodes[...], "\(result)")
    }

    @Test func aLostMachineIsNotSaidToBeAsBefore() throws {
      try lab.prepare(for: .create)
      let before = try lab.marks()
      let program = try lab.pause(.create, "--timeout", "5", at: "start corosync, and wait")
      try lab.crash("tres")
      let result = try program.resumed()
      try lab.ssh("start", "tres")
      #expect(result.status == 5 && !result.output.contains("unchanged"), "\(result)")
      #expect(result.errors.contains("to roll back: corosync-edit recover --back"), "\(result)")
      let undone = try lab.edit("recover", "--back")
      #expect(undone.status == 0 && undone.output.contains("unchanged"), "\(undone)")
      #expect(try lab.marks() == before, "\(undone)")
    }

    @Test func aFullDiskOfTheNewMachineUndoesTheJob() throws {
      try lab.prepare(for: .nodeAdd)
      let before = try lab.marks()
      let program = try lab.pause(.nodeAdd, at: "add tres to the file")
      let fill =
        "mount -t tmpfs -o size=4k full /etc/corosync; head -c 9000 /dev/zero >/etc/corosync/x"
      _ = try lab.run(["sh", "-c", fill], on: "tres")
      let result = try program.resumed()
      _ = try lab.run(["umount", "/etc/corosync"], on: "tres")
      #expect(result.status == 4 && result.errors.contains("ENOSPC"), "\(result)")
      #expect(try lab.marks() == before, "\(result)")
    }

    @Test func theStepsOfADeviceWithACableOutAreToldAsTheyAre() throws {
      try lab.prepare(for: .deviceSetup)
      let before = try lab.marks()
      let program = try lab.pause(.deviceSetup, "--timeout", "5", at: "start corosync-qdevice, and")
      try lab.cut("tres", network: 0)
      let result = try program.resumed()
      try lab.mend("tres", network: 0)
      #expect(result.status == 5 && result.errors.contains("error: tres: "), "\(result)")
      #expect(result.output.contains("add the device to the file (unknown)"), "\(result)")
      try lab.waitForMembership()
      let undone = try lab.edit("recover", "--back", on: "dos")
      #expect(undone.status == 0, "\(undone)")
      #expect(try lab.marks() == before, "\(undone)")
    }
  }
}
