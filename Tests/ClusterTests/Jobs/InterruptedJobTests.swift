import Glibc
import TestSupport
import Testing

extension JobTests {
  /// Whole jobs that are interrupted at each step that they announce.
  ///
  /// The members of the cluster must stay together, and the same command must then complete the job.
  @Suite(
    .lab("--ssh", "--qnetd"),
    .enabled(if: TestRun.isThorough, "takes half an hour; COROSYNC_LABS=all runs it"))
  struct InterruptedJobTests {
    enum Interruption { case kill, controlC, lostMachine }

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    // Each kind of interruption has a suite, so that they run at the same time.

    @Suite struct Killed {
      @Test(arguments: LabJob.chosen) func theSameCommandCompletesIt(_ job: LabJob) throws {
        try InterruptedJobTests().interruptAtEachStep(job, by: .kill)
      }
    }

    @Suite struct ControlC {
      @Test(arguments: LabJob.chosen) func theSameCommandCompletesIt(_ job: LabJob) throws {
        try InterruptedJobTests().interruptAtEachStep(job, by: .controlC)
      }
    }

    @Suite struct LostMachine {
      @Test(arguments: LabJob.chosen) func theSameCommandCompletesIt(_ job: LabJob) throws {
        try InterruptedJobTests().interruptAtEachStep(job, by: .lostMachine)
      }
    }

    /// The machine failed after it got the files, and started corosync with them when it booted.
    @Test func aMachineThatIsAloneWithTheClustersKeyIsAdded() throws {
      try lab.prepare(for: .nodeAdd)
      let file = try LabCluster.configuration(["--nodes", "3"])
      try CommandFile.write(Array(file.utf8), to: lab.configuration(of: "tres"))
      let key = try lab.configuration(of: "uno").replacing("corosync.conf", with: "authkey")
      _ = try lab.run(["cp", "-p", key, "/etc/corosync"], on: "tres")
      try lab.startDaemon("tres")
      let again = try lab.edit(LabJob.nodeAdd.words)
      #expect(again.status == 0, "\(again)")
      try lab.expectMembers(ClusterTests.nodes[...], "\(again)")
    }

    /// The node failed with the new key, and the others went back to the old one.
    @Test func aNodeThatIsAloneWithTheNewKeyKeepsTheOldOne() throws {
      try lab.prepare(for: .keyRenew)
      let script = """
        systemctl stop corosync; cd /etc/corosync; cp authkey /run/before
        new=$PWD/authkey.new-12345678; (umask 277; head -c 256 /dev/urandom >$new)
        sed -i "/crypto_hash/a keyfile: $new" corosync.conf; systemctl start corosync
        """
      try #require(try lab.run(["bash", "-ec", script], on: "uno").status == 0)
      let again = try lab.edit(LabJob.keyRenew.words)
      #expect(again.status == 1 && again.errors.contains("corosync-edit doctor"), "\(again)")
      #expect(try lab.run(["cmp", "/run/before", "/etc/corosync/authkey"], on: "uno").status == 0)
    }

    private func interruptAtEachStep(_ job: LabJob, by interruption: Interruption) throws {
      var step = 1
      while try isInterrupted(job, at: step, interruption) { step += 1 }
      #expect(step > 2)
    }

    /// Interrupts a job when it has announced a number of steps; returns false if it ends before that.
    private func isInterrupted(_ job: LabJob, at step: Int, _ interruption: Interruption) throws
      -> Bool
    {
      try lab.prepare(for: job)
      let (words, before) = (job.words, try lab.marks())
      let program = try lab.start(LabCluster.program + words, on: "uno")
      let hasCome = poll(within: .seconds(120)) {
        let hasEnded = program.linesSoFar.contains { $0.hasPrefix("done: ") }
        if hasEnded || program.errorsSoFar.contains("error: ") { return false }
        let lines = program.errorsSoFar.split(separator: "\n")
        return lines.count { $0.hasPrefix("step ") || $0.hasPrefix("written") } >= step ? true : nil
      }
      guard hasCome == true else {
        let result = try program.wait()
        #expect(result.status == 0, "\(result)")
        return false
      }
      kill(program.id, interruption == .controlC ? SIGINT : SIGKILL)
      let isLost = interruption == .lostMachine
      if isLost { try lab.crash("uno") }
      let first = try program.wait()
      let place = "step \(step): \(first)"
      if interruption == .controlC {
        // A job that is past the point of no return is finished.
        if first.status == 0 { return true }
        #expect(first.status == 4, "\(place)")
        #expect(try lab.marks() == before, "\(place)")
      }
      try lab.expectMembers(isLost ? job.members.dropFirst() : job.members, place)
      if isLost {
        try lab.ssh("start", "uno")
        if job != .create { try bringBack("uno") }
      }
      let again = try lab.edit(words)
      #expect(again.status == 0, "\(place)\nagain: \(again)")
      try lab.expectMembers(ClusterTests.nodes[...], place)
      let verified = try lab.edit("verify")
      #expect(verified.status == 0, "\(place)\nagain: \(again)\n\(verified)")
      if interruption == .kill { #expect(try Set(lab.joinCounts(on: "uno")) == ["1"], "\(place)") }
      return true
    }

    /// Starts corosync on a machine that was gone.
    ///
    /// If the others took the change back meanwhile, its corosync ends, and needs their file.
    private func bringBack(_ node: String) throws {
      do {
        try lab.startDaemon(node)
        try lab.waitForMembership(within: 20)
      } catch {
        let files = try [node, "dos"].map { try CommandFile.text(lab.configuration(of: $0)) }
        #expect(files[0] != files[1], "\(error)")
        let sync = try lab.edit("sync", "--from", "dos", "--yes", on: node)
        #expect(sync.status == 0, "\(sync)")
        _ = try lab.run(["systemctl", "start", "corosync"], on: node)
        try lab.waitForMembership()
      }
    }
  }
}
