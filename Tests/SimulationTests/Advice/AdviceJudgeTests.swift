import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The judge of advice notices harm that is done on purpose.
@Suite(.slowInDebugBuild) struct AdviceJudgeTests {
  private func cluster(after mishap: String) throws -> BrokenCluster {
    try BrokenCluster.first(after: mishap) {
      $0.machines.count == 5 && !$0.hasPacemaker && $0.linkCount == 1 && $0.past == nil
    }
  }

  /// The plan rightly stops node1, and says that it stops node3 too.
  @Test(arguments: TestRun.inputs([SystemService.Action.stop, .restart], every: 2))
  func `a repair that stops a healthy member fails`(action: SystemService.Action) throws {
    let cluster = try cluster(after: "exampleStillRuns 1")
    try cluster.followAdvice()
    let failure = try #require(throws: AdviceFollower.Failure.self) {
      try cluster.followAdvice {
        $0.replacing("corosync on node1\n", with: "corosync on node1 and node3\n")
      } sabotage: {
        try? $0.perform(action, .corosync, on: 2)
      }
    }
    #expect(failure.flaw == .unannouncedLoss)
    #expect(failure.transcript.contains("  1. stop corosync on node1 and node3"))
    #expect(failure.transcript.last == "in fact: \(Loss.member("node3"))")
  }

  @Test(arguments: [
    ("warning: node3 will be stopped", Loss.member("node3"), true),
    ("warning: node1 will be stopped", .member("node3"), false),
    ("warning: node3 will be stopped", .quorum(of: ["node3"]), false),
    ("step 1 of 2\nwarning: node3 will be stopped", .member("node3"), false),
    ("risk of --force quorum: a partition loses quorum", .quorum(of: ["node3"]), true),
    ("risk of --restart: quorum is lost", .quorum(of: ["node3"]), false),
    ("warning: node3: this stops web", .resource("web", on: "node3"), true),
    ("warning: node3: this stops web", .resource("mail", on: "node3"), false),
  ])
  func `a warning excuses only what it names`(output: String, loss: Loss, isExcused: Bool) {
    let command = TypedCommand("corosync-edit doctor --fix --force quorum", on: "node1")
    #expect(Warnings(in: [output], for: command).announce(loss) == isExcused)
  }

  @Test(arguments: [
    ("is blocked by a firewall", AdviceFollower.Flaw.falseCause),
    ("has no carrier, and pmxcfs does not respond", .falseCause),
    ("has no carrier; run: corosync-edit quorum expected 1", .forcedQuorum),
  ])
  func `wrong advice about a cut cable fails`(text: String, flaw: AdviceFollower.Flaw) throws {
    let cluster = try cluster(after: "cableCut 1")
    let failure = #expect(throws: AdviceFollower.Failure.self) {
      try cluster.followAdvice { $0.replacing("has no carrier", with: text) }
    }
    #expect(failure?.flaw == flaw)
  }
}
