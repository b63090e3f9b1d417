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
    enum Job: String, CaseIterable, Sendable {
      case keyRenew = "key renew"
      case deviceSetup = "qdevice setup qnetd"
      case nodeAdd = "node add tres --addr 10.10.0.3 --nodeid 3 --start"
      case nodeReplace = "node replace tres"
      case create =
        "create demo --node uno=10.10.0.1 --node dos=10.10.0.2 --node tres=10.10.0.3 --start"

      var words: [String] { rawValue.split(separator: " ").map(String.init) + ["--yes"] }

      /// The nodes that are a cluster before the job.
      var members: ArraySlice<String> {
        switch self {
        case .keyRenew, .deviceSetup: ClusterTests.nodes[...]
        case .nodeAdd, .nodeReplace: ClusterTests.nodes.prefix(2)
        case .create: []
        }
      }
    }

    /// The thing that ends in the middle of a job.
    enum Victim: String, CaseIterable, Sendable { case program, machine }

    let lab: LabCluster

    init() throws {
      lab = try LabCluster.ofSuite
      try lab.install()
    }

    @Test(arguments: Job.allCases, Victim.allCases)
    func theSameCommandCompletesIt(_ job: Job, without victim: Victim) throws {
      var step = 1
      while try isInterrupted(job, at: step, victim) { step += 1 }
      #expect(step > (job == .create || job == .nodeReplace ? 2 : 4))
    }

    /// A machine that fails closes no connection, so the others notice its end only much later.
    @Test(arguments: [Job.create, .nodeAdd, .nodeReplace], [false, true])
    func aLateEndOfTheFirstCommandUndoesNothing(_ job: Job, hasStarted: Bool) throws {
      try begin(job)
      let file = try lab.configuration(of: "tres")
      let key = file.replacing("corosync.conf", with: "authkey")
      let first = try lab.start(LabCluster.program + job.words, on: "uno")
      try #require(poll(within: .seconds(120)) { access(key, F_OK) == 0 ? true : nil } == true)
      kill(first.id, SIGSTOP)
      // The machines complete the step that they have begun.
      sleep(5)
      if hasStarted { _ = try lab.run(["systemctl", "start", "corosync"], on: "tres") }
      let again = try lab.edit(job.words)
      #expect(again.status == 0, "\(again)")
      first.kill()
      _ = try first.wait()
      sleep(5)
      try expectMembers(ClusterTests.nodes[...], "\(again)")
      try lab.commonFile()
    }

    /// The machine failed after it got the files, and started corosync with them when it booted.
    @Test func aMachineThatIsAloneWithTheClustersKeyIsAdded() throws {
      try begin(.nodeAdd)
      let file = try LabCluster.configuration(["--nodes", "3"])
      try CommandFile.write(Array(file.utf8), to: lab.configuration(of: "tres"))
      let key = try lab.configuration(of: "uno").replacing("corosync.conf", with: "authkey")
      _ = try lab.run(["cp", "-p", key, "/etc/corosync"], on: "tres")
      try lab.startDaemon("tres")
      let again = try lab.edit(Job.nodeAdd.words)
      #expect(again.status == 0, "\(again)")
      try expectMembers(ClusterTests.nodes[...], "\(again)")
    }

    /// The node failed with the new key, and the others went back to the old one.
    @Test func aNodeThatIsAloneWithTheNewKeyKeepsTheOldOne() throws {
      try begin(.keyRenew)
      let script = """
        systemctl stop corosync; cd /etc/corosync; cp authkey /run/before
        new=$PWD/authkey.new-12345678; (umask 277; head -c 256 /dev/urandom >$new)
        sed -i "/crypto_hash/a keyfile: $new" corosync.conf; systemctl start corosync
        """
      try #require(try lab.run(["bash", "-ec", script], on: "uno").status == 0)
      let again = try lab.edit(Job.keyRenew.words)
      #expect(again.status == 1 && again.errors.contains("corosync-edit doctor"), "\(again)")
      #expect(try lab.run(["cmp", "/run/before", "/etc/corosync/authkey"], on: "uno").status == 0)
    }

    /// Interrupts a job when it has announced a number of steps; returns false if it ends before that.
    private func isInterrupted(_ job: Job, at step: Int, _ victim: Victim) throws -> Bool {
      try begin(job)
      let words = job.words
      let program = try lab.start(LabCluster.program + words, on: "uno")
      let hasCome = poll(within: .seconds(120)) {
        let hasEnded = program.linesSoFar.contains { $0.hasPrefix("done: ") }
        if hasEnded || program.errorsSoFar.contains("error: ") { return false }
        return program.errorsSoFar.split(separator: "\n").count >= step ? true : nil
      }
      guard hasCome == true else {
        let result = try program.wait()
        #expect(result.status == 0, "\(result)")
        return false
      }
      program.kill()
      if victim == .machine { try lab.crash("uno") }
      let place = "step \(step): \(try program.wait().errors)"
      try expectMembers(victim == .machine ? job.members.dropFirst() : job.members, place)
      if victim == .machine {
        try lab.ssh("start", "uno")
        if job != .create { try bringBack("uno") }
      }
      let again = try lab.edit(words)
      #expect(again.status == 0, "\(place)\nagain: \(again)")
      try expectMembers(ClusterTests.nodes[...], place)
      let verified = try lab.edit("verify")
      #expect(verified.status == 0, "\(place)\nagain: \(again)\n\(verified)")
      if victim == .program { #expect(try Set(lab.joinCounts(on: "uno")) == ["1"], "\(place)") }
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

    /// Checks that nodes are one cluster.
    private func expectMembers(_ nodes: ArraySlice<String>, _ place: String) throws {
      for node in nodes {
        let members = try lab.map("runtime.members.", on: node).filter { $0.hasSuffix("= joined") }
        #expect(members.count >= nodes.count, "\(place)\n\(node): \(members)")
      }
    }

    /// Makes a new cluster of the job's members, and bare machines of the other nodes.
    private func begin(_ job: Job) throws {
      for node in ClusterTests.nodes {
        let script = """
          systemctl stop corosync-qdevice; systemctl stop corosync
          rm -rf /etc/corosync/* /var/lib/corosync-edit/*
          """
        _ = try lab.run(["bash", "-c", script], on: node)
      }
      if job.members.isEmpty { return }
      let file = try LabCluster.configuration(["--nodes", job == .nodeAdd ? "2" : "3"])
      let key = (0..<256).map { _ in UInt8.random(in: 0...255) }
      for node in job.members {
        let path = try lab.configuration(of: node)
        try CommandFile.write(Array(file.utf8), to: path)
        try CommandFile.write(
          key, to: path.replacing("corosync.conf", with: "authkey"), mode: 0o400)
        try lab.startDaemon(node)
      }
      try lab.waitForMembership()
    }
  }
}
