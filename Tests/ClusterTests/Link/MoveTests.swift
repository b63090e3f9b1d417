import Glibc
import TestSupport
import Testing

extension MovingClusterTests {
  /// Links of a running cluster are added, moved and removed, and no node leaves.
  struct MoveTests {
    @Test(
      arguments: TestRun.sample(
        [(3, "none"), (3, "aes256/sha256"), (5, "aes256/sha256")], every: 2))
    func aClusterGoesToAnotherNetworkAndNoNodeLeaves(nodes: Int, crypto: String) throws {
      let lab = try LabCluster(["--shared", "--nodes", "\(nodes)", "--crypto", crypto])
      defer { lab.takeDown() }
      let witnesses = try Witnesses(lab, nodes)
      for arguments in [
        ["link", "add", "1", "--network", "10.10.1.0/24"], ["link", "remove", "1"],
        ["link", "move", "0", "--network", "10.10.1.0/24"],
        ["link", "add", "1", "--network", "10.10.0.0/24"],
        ["link", "move", "0", "--swap", "1"], ["link", "remove", "1"],
        ["link", "set", "0", "--port", "5500"],
      ] {
        let result = try lab.run(try LabCluster.program + arguments + ["--yes"])
        #expect(result.status == 0, "\(arguments): \(result)")
        let verified = try lab.edit("verify")
        #expect(verified.status == 0, "\(arguments): \(verified)")
      }
      let live = try lab.configuration(of: "uno")
      #expect(try Addresses(live) == Addresses(network: "10.10.0", nodes: nodes))
      for node in Self.names(nodes) {
        #expect(try lab.joinCounts(on: node) == Array(repeating: "1", count: nodes), "\(node)")
        #expect(try lab.edit("verify", on: node).status == 0, "\(node)")
      }
      try witnesses.end()
    }

    @Test func restoreTakesBackAllStepsOfAMove() throws {
      let lab = try LabCluster(["--shared"])
      defer { lab.takeDown() }
      let live = try lab.configuration(of: "uno")
      let before = try CommandFile.text(live)
      let unconfirmed = try lab.edit("link", "move", "0", "--network", "10.10.1.0/24")
      #expect(unconfirmed.errors.contains("not confirmed"), "\(unconfirmed)")
      #expect(!unconfirmed.errors.contains("which a reload refuses"), "\(unconfirmed)")
      let moved = try lab.edit("link", "move", "0", "--network", "10.10.1.0/24", "--yes")
      let done = "done: link 0 now uses 10.10.1.0/24 on all 3 nodes, config_version 5"
      #expect(moved.status == 0 && moved.lines.last == done, "\(moved)")
      #expect(!moved.errors.contains("config_version: 2"), "\(moved)")
      let history = try lab.edit("history")
      let move = "1 -> 5   verified  link move 0 --network 10.10.1.0/24"
      #expect(history.lines.count == 2 && history.lines[1].hasSuffix(move), "\(history)")
      let steps = try lab.edit("history", "1").lines.filter { $0.hasPrefix("step: ") }
      try #require(steps.count == 4)
      let id = steps[1].split(separator: " ")[1]
      let ofStep = try lab.edit("restore", String(id), "--dry-run")
      #expect(ofStep.status == 0 && ofStep.errors.contains("all steps of change"), "\(ofStep)")
      let restored = try lab.edit("restore", "last", "--yes")
      #expect(restored.status == 0, "\(restored)")
      #expect(
        try CommandFile.text(live)
          == before.replacing("config_version: 1", with: "config_version: 9"))
      #expect(try lab.joinCounts(on: "uno") == ["1", "1", "1"])
    }

    @Test func finishedStepsStayInALogAndOnATerminal() throws {
      let lab = try LabCluster(["--shared"])
      let move = ["link", "move", "0", "--yes", "--network"]
      let logged = try lab.edit(move + ["10.10.1.0/24"])
      let lines = logged.errors.split(separator: "\n").filter { $0.hasPrefix("step ") }
      #expect(logged.status == 0 && lines.count == 4, "\(logged)")

      let command = try ["env", "TERM=xterm"] + LabCluster.program + move + ["10.10.0.0/24"]
      let terminal = try lab.terminal(command, on: "uno")
      #expect(try terminal.end() == 0, "\(terminal.screen)")
      // A line keeps only what was written after it was last erased.
      let kept = terminal.screen.replacing(/[^\r\n]*\r\u{1B}\[K/, with: "")
      let finished = kept.matches(of: /(\d)\/4 [^:]*: ok, \d+ s/).map(\.1)
      #expect(finished == ["1", "2", "3", "4"] && !kept.contains("waiting"), "\(kept)")
    }

    @Test func aDryRunShowsTheVersionAfterTheLastStep() throws {
      let lab = try LabCluster(["--shared"])
      let result = try lab.edit(
        "link", "move", "0", "--network", "10.10.1.0/24", "--dry-run", "--verbose")
      #expect(result.status == 0, "\(result)")
      let versions = result.lines.compactMap { $0.firstMatch(of: /^([-+]) *config_version: (\d+)/) }
      #expect(versions.map { "\($0.1)\($0.2)" } == ["-1", "+5"], "\(result)")
    }

    /// The program asks before each step, and is killed while it asks.
    @Test(arguments: TestRun.sample(Array(1...4), every: 2))
    func theSameCommandGoesOnWhereItWasKilledBetweenSteps(
      step: Int
    ) throws {
      let lab = try LabCluster(["--shared"])
      let command =
        try LabCluster.program + ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
      try Self.kill(command, beforeStep: step, in: lab)
      let verified = try lab.edit("verify")
      // The cluster runs its file, so the stopped move is the only problem.
      #expect(
        verified.status == 1 && verified.output.ranges(of: "error:").count == 1, "\(verified)")
      #expect(verified.output.contains("stopped"), "\(verified)")
      let status = try lab.edit("status")
      let isTold = status.errors.contains("warning: \"corosync-edit link move 0")
      #expect(isTold && status.errors.contains("step \(step - 1) of 4") == (step > 1), "\(status)")
      if step > 1 {
        let other = try lab.edit("set", "totem.token", "5000", "--yes")
        #expect(other.status == 1, "\(other)")
        #expect(other.errors.contains("stopped after step \(step - 1) of 4"), "\(other)")
        #expect(other.errors.contains("corosync-edit recover --back"), "\(other)")
        for words in [["rollback"], ["restore", "last", "--yes"]] {
          let undo = try lab.edit(words)
          #expect(undo.status == 1 && undo.errors.contains("recover --back"), "\(undo)")
        }
        #expect(try lab.edit("history").output.contains("  partial  link move 0"))
      }
      let result = try lab.run(command)
      #expect(result.status == 0, "\(result)")
      #expect(
        try Addresses(try lab.configuration(of: "uno")) == Addresses(network: "10.10.1", nodes: 3))
      try Self.expectCalm(lab)
    }

    /// `recover` finishes or undoes the work of a program that was killed at any moment.
    @Test(arguments: TestRun.sample([UInt64](1...8), every: 3))
    func recoverGoesOnOrBackWhereverItWasKilled(
      seed: UInt64
    ) throws {
      var random = SplitMix64(seed: seed)
      let lab = try LabCluster(["--shared"])
      let before = try CommandFile.text(try lab.configuration(of: "uno"))
      let step = Int(1 + (seed - 1) % 4)
      let pause = Int.random(in: 0...1500, using: &random)
      let comment: Comment = "seed \(seed): killed \(pause) ms into step \(step)"
      do {
        let process = try lab.start(
          try LabCluster.program
            + ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"], on: "uno")
        try process.waitForMessage("step \(step) of 4")
        usleep(UInt32(pause) * 1000)
        process.kill()
        _ = try process.wait()
      }
      let isBack = seed.isMultiple(of: 2)
      let result = try lab.edit(isBack ? ["recover", "--back"] : ["recover"])
      #expect(result.status == 0, "\(comment) \(result)")
      let live = try lab.configuration(of: "uno")
      let isDone = try Addresses(live) == Addresses(network: "10.10.1", nodes: 3)
      if isBack {
        // If the last step was already proved when the program died, there is nothing to undo.
        let text = try CommandFile.text(live)
        #expect(isDone || Self.unversioned(text) == Self.unversioned(before), comment)
      } else {
        #expect(isDone, comment)
      }
      #expect(try lab.edit("recover").output == "no interrupted change found\n", comment)
      try Self.expectCalm(lab)
    }

    /// The test runs the printed command.
    @Test func aNodeThatIsAwayInTheMiddleIsNamedWithWhatHelps() throws {
      let lab = try LabCluster(["--shared"])
      let before = try CommandFile.text(try lab.configuration(of: "uno"))
      let command =
        try LabCluster.program + ["link", "move", "0", "--network", "10.10.1.0/24", "--yes"]
      try Self.kill(command, beforeStep: 2, in: lab)
      try lab.stopDaemon("tres")
      try lab.waitForMembership()
      for words in [["recover"], ["recover", "--back"]] {
        let refused = try lab.edit(words)
        #expect(refused.status == 1, "\(refused)")
        #expect(refused.errors.contains("tres is not a member [members]"), "\(refused)")
      }
      let refused = try lab.run(command)
      let printed = try #require(
        refused.errors.firstMatch(of: /to roll back: corosync-edit (.+)/), "\(refused)")
      let back = try lab.edit(printed.1.split(separator: " ").map(String.init))
      #expect(back.status == 0, "\(back)")
      let text = try CommandFile.text(try lab.configuration(of: "uno"))
      #expect(Self.unversioned(text) == Self.unversioned(before))
    }

    @Test func aNetworkThatIsNotThereEndsTheMoveAtItsFirstStep() throws {
      let lab = try LabCluster(["--shared"])
      let before = try CommandFile.text(try lab.configuration(of: "uno"))
      for node in ClusterTests.nodes { try lab.cut(node, network: 1) }
      let move = ["link", "move", "0", "--network", "10.10.1.0/24", "--yes", "--timeout", "6"]
      let refused = try lab.edit(move)
      #expect(refused.status == 1 && refused.errors.contains("[links]"), "\(refused)")
      let result = try lab.edit(move + ["--force", "links"])
      #expect(result.status == 4, "\(result)")
      #expect(result.errors.contains("link 1 to dos is not connected"), "\(result)")
      let text = try CommandFile.text(try lab.configuration(of: "uno"))
      #expect(Self.unversioned(text) == Self.unversioned(before))
      #expect(try lab.edit("recover").output == "no interrupted change found\n")
      try Self.expectCalm(lab)
    }

    // MARK: Helpers

    /// Kills a move while it asks about a step, so that nothing of that step is written.
    private static func kill(_ command: [String], beforeStep step: Int, in lab: LabCluster) throws {
      let terminal = try lab.terminal(command + ["--one-step-at-a-time"], on: "uno")
      for number in 1...step {
        try terminal.expect("step \(number) of 4")
        try terminal.expect("[y/N]")
        if number < step { try terminal.type("y") }
      }
      terminal.kill()
    }

    static func names(_ count: Int) -> [String] {
      Array(["uno", "dos", "tres", "cuatro", "cinco"].prefix(count))
    }

    private static func unversioned(_ text: String) -> String {
      text.split(separator: "\n", omittingEmptySubsequences: false)
        .filter { !$0.contains("config_version:") }.joined(separator: "\n")
    }

    private static func expectCalm(_ lab: LabCluster) throws {
      for node in ClusterTests.nodes {
        #expect(try lab.joinCounts(on: node) == ["1", "1", "1"], "\(node)")
        let verified = try lab.edit("verify", on: node)
        #expect(verified.status == 0, "\(node): \(verified)")
      }
      let folder = try lab.configuration(of: "uno").replacing("/corosync.conf", with: "")
      #expect(try CommandFile.names(in: folder) == ["authkey", "corosync.conf"])
    }
  }
}

/// The lines with addresses in a file.
private struct Addresses: Equatable {
  let lines: [String]

  init(_ path: String) throws {
    lines = try CommandFile.text(path).split(separator: "\n")
      .map { $0.trimmingPrefix { $0 == " " || $0 == "\t" } }
      .filter { $0.hasPrefix("ring") }.map(String.init)
  }

  /// The expected lines if the nodes have only link 0, in this network.
  init(network: String, nodes: Int) {
    lines = (1...nodes).map { "ring0_addr: \(network).\($0)" }
  }
}

/// Programs on all nodes that send messages to each other and count changes of the membership.
private struct Witnesses {
  private let processes: [CommandProcess]
  private let folder: CommandFolder
  private let nodes: Int

  init(_ lab: LabCluster, _ nodes: Int) throws {
    self.nodes = nodes
    folder = try CommandFolder()
    let flag = try folder.write("running", "")
    let program = try CommandProcess.path(ofProduct: "cpg-witness")
    processes = try MovingClusterTests.MoveTests.names(nodes).map { node in
      try lab.start([program, flag], on: node, input: nil)
    }
  }

  /// Ends the programs, and expects that each received messages from all and saw no change.
  func end() throws {
    try CommandFile.remove(folder["running"])
    // All programs have to count before the first one leaves, or the others would count its
    // departure.
    let haveCounted = poll(within: .seconds(60)) {
      processes.allSatisfy { !$0.linesSoFar.isEmpty } ? true : nil
    }
    #expect(haveCounted == true)
    for process in processes { process.endInput() }
    let senders = (1...nodes).map { "\($0)" }.joined(separator: ",")
    for process in processes {
      let result = try process.wait()
      let words = result.output.split(whereSeparator: \.isWhitespace)
      #expect(words.count == 8, "\(result)")
      #expect(words.prefix(4).joined(separator: " ") == "memberships 0 departures 0", "\(result)")
      #expect(words.count > 5 && Int(words[5]) ?? 0 > 50, "\(result)")
      #expect(words.last ?? "" == senders, "\(result)")
    }
  }
}
