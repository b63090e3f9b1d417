import Synchronization
import TestSupport
import Testing

/// The advice after chosen outages in the middle of a move or a job, on three plain nodes.
@Suite(.slowInDebugBuild) struct OutageAdviceTests {
  private static let deadNewNetwork = CommandInOutage.Outage.network(Networks.new)

  private func trouble(
    _ work: InterruptedCommand.Work, _ outage: CommandInOutage.Outage, afterWrite writes: Int,
    _ fate: CommandInOutage.Fate = .goesOn
  ) throws -> CommandInOutage {
    let candidates = (1...100).lazy.map { CommandInOutage(seed: $0, among: [work]) }
    let plain = candidates.first { trouble in
      trouble.machineCount == 3 && !trouble.command.isOnPmxcfs && trouble.command.desk == 0
    }
    var trouble = try #require(plain)
    trouble.outage = outage
    trouble.victim = 2
    trouble.fate = fate
    trouble.writes = writes
    trouble.delay = 0
    return trouble
  }

  /// Follows all advice; returns the lines of all sessions.
  private func follow(_ trouble: CommandInOutage) throws -> [String] {
    do {
      let lines = Array(try trouble.followAdvice().joined())
      #expect(!lines.isEmpty)
      return lines
    } catch let failure as AdviceFollower.Failure {
      Issue.record("\(failure.flaw.rawValue)\n\(failure.transcript.joined(separator: "\n"))")
      return failure.transcript
    }
  }

  /// Nobody learns that all have loaded `two_node`, and the outage costs the old file's quorum too.
  @Test(.verySlow) func `a switch may fail while a removal is being reloaded`() throws {
    _ = try follow(CommandInOutage(seed: 4_108_325_667))
  }

  /// The votes of a pair change, and the node on which the command runs is cut off.
  @Test(.verySlow, arguments: [0, 10, 20, 30, 40, 50, 60, 70, 80, 90])
  func `a cable may fail while the reload is on its way`(milliseconds: Int) throws {
    var trouble = CommandInOutage(seed: 4_486_158_343)
    trouble.delay = .milliseconds(milliseconds)
    _ = try follow(trouble)
  }

  @Test(.verySlow) func `a move to a dead network is rolled back without --force`() throws {
    let trouble = try trouble(.moveLink, Self.deadNewNetwork, afterWrite: 3)
    let world = World(seed: trouble.seed, nodes: 3, content: [], tellsStory: false)
    let simulation = AdviceSimulation(world: world)
    func enter(_ words: String) -> AdviceFollower.Reply {
      simulation.run(TypedCommand("corosync-edit \(words)", on: "node1"))
    }
    let (move, doctor, onward, back) = world.run("the test") { director in
      defer { Simulation(world: world).end(director) }
      let move = trouble.begin(in: simulation)?.output ?? ""
      return (move, enter("doctor").output, enter("recover").output, enter("recover --back"))
    }
    let ways = """
      when the cause is fixed, to continue: corosync-edit recover
      to roll back: corosync-edit recover --back

      """
    #expect(move.contains(ways))
    #expect(onward.contains(ways) && !onward.contains("--force"), "\(onward)")
    let nextStep = """
      next step, one of:
        fix the causes above, then run: corosync-edit doctor
        to roll back instead: corosync-edit recover --back

      """
    #expect(doctor.hasSuffix(nextStep))
    #expect(back.status == 0 && !back.leavesRecord, "\(back.output)")
  }

  /// A change of votes on pmxcfs is unfinished, and node1 is cut off.
  ///
  /// Only `doctor` can tell whether the others still run.
  @Test(arguments: [false, true])
  func `a node without quorum is told to force it only if the others are dead`(areDead: Bool) {
    let trouble = CommandInOutage(seed: 74_120_212)
    let world = World(seed: trouble.seed, nodes: 3, content: [], tellsStory: false)
    let simulation = AdviceSimulation(world: world)
    func enter(_ words: String) -> String {
      simulation.run(TypedCommand("corosync-edit \(words)", on: "node1")).output
    }
    let (recover, doctor) = world.run("the test") { director in
      defer { Simulation(world: world).end(director) }
      _ = trouble.begin(in: simulation)
      if areDead {
        world.state.withLock { state in
          for node in [1, 2] { state.losePower(node) }
          state.site?.machines[0].nics[0].hasCable = true
          state.noteChange()
        }
        simulation.pause(seconds: 30)
      }
      return (enter("recover --keep"), enter("doctor"))
    }
    #expect(recover.contains("to regain quorum: corosync-edit doctor"), "\(recover)")
    #expect(!recover.contains("quorum expected"), "\(recover)")
    #expect(doctor.contains("corosync-edit quorum expected 1") == areDead, "\(doctor)")
    #expect(!doctor.contains("corosync-edit recover"), "\(doctor)")
  }

  @Test(.verySlow) func `all advice about a dead new network works`() throws {
    _ = try follow(trouble(.moveLink, Self.deadNewNetwork, afterWrite: 3))
  }

  @Test(.verySlow) func `no rollback to a dead network is advised`() throws {
    let lines = try follow(trouble(.moveLink, .network(0), afterWrite: 3))
    #expect(!lines.contains("node1# corosync-edit recover --back"))
    #expect(lines.contains("to continue: corosync-edit recover --force links"))
  }

  @Test(.verySlow, arguments: [InterruptedCommand.Work.moveLink, .renewKey])
  func `ssh is repaired first`(work: InterruptedCommand.Work) throws {
    let lines = try follow(trouble(work, .ssh, afterWrite: 2))
    #expect(lines.allSatisfy { !$0.contains("--force") })
  }

  @Test(
    .verySlow,
    arguments: [
      41003,  // a move on pmxcfs that has lost ssh before its first step
      74_120_199,  // a step that the other one of two nodes keeps open, without quorum
      74_120_117,  // a new node that has joined, and then lost ssh
      41015,  // a job, seen from the node that has lost ssh
      74_120_053,  // the record of a job that has ended, on a node without ssh
    ] as [UInt64])
  func `advice that once failed`(seed: UInt64) throws {
    _ = try follow(CommandInOutage(seed: seed))
  }

  @Test(.verySlow) func `offline nodes may keep a step open on a node without quorum`() throws {
    var trouble = CommandInOutage(seed: 41013)
    trouble.writes = 1
    trouble.delay = 0
    _ = try follow(trouble)
  }

  @Test(.verySlow) func `a job waits for the cable of a member`() throws {
    _ = try follow(trouble(.renewKey, .cable(network: 0), afterWrite: 2, .killed))
  }

  @Test(
    .verySlow,
    arguments: [
      ("recover --back", "recover --back --force links", .needlessForce),
      ("recover --back", "recover --force links", .failedRecovery),
      ("instead: corosync-edit recover --back", "instead: corosync-edit recover", .refused),
    ] as [(String, String, AdviceFollower.Flaw)])
  func `the judge notices wrong advice`(right: String, wrong: String, flaw: AdviceFollower.Flaw)
    throws
  {
    let trouble = try trouble(.moveLink, Self.deadNewNetwork, afterWrite: 3)
    let failure = #expect(throws: AdviceFollower.Failure.self) {
      try trouble.followAdvice { $0.replacing(right, with: wrong) }
    }
    #expect(failure?.flaw == flaw)
  }
}
