import Glibc
import TestSupport
import Testing

extension MovingClusterTests {
  /// Quorum in real clusters.
  @Suite struct QuorumTests {
    /// The state of a running daemon in the JSON of `quorum show` and `quorum expected`.
    private struct Running: Decodable {
      let quorate: Bool
      let totalVotes: Int
      let expectedVotes: Int
      let needed: Int
      let options: [String]
    }

    private struct Show: Decodable { let running: Running? }

    private struct Expected: Decodable {
      let result: String
      let before: Running
      let after: Running?
      let forcible: [String]
    }

    private static let names = ["uno", "dos", "tres", "cuatro", "cinco"]

    /// A lab of nodes that share one file, with these lines in its section `quorum`.
    private func lab(_ count: Int, _ lines: [String], votes: [Int] = []) throws -> LabCluster {
      let lab = try LabCluster(["--nodes", "\(count)", "--shared", "--no-start"])
      let file = try lab.configuration(of: "uno")
      var text = try CommandFile.text(file)
      let provider = "provider: corosync_votequorum"
      text = text.replacing(provider, with: ([provider] + lines).joined(separator: "\n"))
      for (index, number) in votes.enumerated() {
        let id = "nodeid: \(index + 1)\n"
        text = text.replacing(id, with: "\(id)quorum_votes: \(number)\n")
      }
      try CommandFile.write(Array(text.utf8), to: file)
      for name in Self.names.prefix(count) { try lab.startDaemon(name) }
      try lab.waitForMembership()
      return lab
    }

    /// The state of a node's daemon once this number of votes is present.
    ///
    /// The daemon notices lost nodes only after the token and consensus timeouts, and counts the
    /// votes anew a moment later. `counted` returns true for a state in which that has happened.
    private func running(
      _ votes: Int, _ lab: LabCluster, on node: String,
      counted: (Running) -> Bool = { _ in true }
    ) throws -> Running {
      let deadline = ContinuousClock.now + .seconds(60)
      var countedBy: ContinuousClock.Instant?
      while true {
        let result = try lab.edit("quorum", "show", "--format", "json", on: node)
        let show = try? decode(Show.self, result)
        let now = ContinuousClock.now
        if let running = show?.running, running.totalVotes == votes {
          let limit = countedBy ?? now + .seconds(10)
          if counted(running) || now > limit { return running }
          countedBy = limit
        } else if now > deadline {
          throw CommandFailure("there are not \(votes) votes on \(node): \(result)")
        }
        usleep(200_000)
      }
    }

    /// A cluster, a series of failures in it, and the expected result of each.
    struct Case: Sendable, CustomTestStringConvertible {
      let nodes: Int
      let options: [String]
      var votes: [Int] = []
      let failures: [[String]]
      /// The votes that are left after each failure; `isQuorate` tells if they are enough.
      let left: [Int]
      let isQuorate: [Bool]

      var testDescription: String { "\(nodes) nodes, \(options), \(failures)" }
    }

    static let cases = [
      Case(
        nodes: 4, options: [], failures: [["cuatro"], ["tres"]], left: [3, 2],
        isQuorate: [true, false]),
      Case(
        nodes: 4, options: ["auto_tie_breaker: 1"], failures: [["tres", "cuatro"]], left: [2],
        isQuorate: [true]),
      Case(
        nodes: 4, options: ["auto_tie_breaker: 1", "auto_tie_breaker_node: highest"],
        failures: [["tres", "cuatro"]], left: [2], isQuorate: [false]),
      Case(
        nodes: 2, options: ["two_node: 1"], failures: [["dos"]], left: [1], isQuorate: [true]),
      Case(
        nodes: 4,
        options: ["wait_for_all: 1", "last_man_standing: 1", "last_man_standing_window: 500"],
        failures: [["cuatro"], ["tres"], ["dos"]], left: [3, 2, 1],
        isQuorate: [true, true, false]),
      Case(
        nodes: 3, options: [], votes: [3, 1, 1], failures: [["dos", "tres"]], left: [3],
        isQuorate: [true]),
      Case(
        nodes: 3, options: ["allow_downscale: 1"], failures: [["tres"], ["dos"]], left: [2, 1],
        isQuorate: [true, false]),
    ]

    @Test(arguments: cases)
    func failuresComeOutAsSimulated(_ test: Case) throws {
      let lab = try lab(test.nodes, test.options, votes: test.votes)
      defer { lab.takeDown() }
      let file = try lab.configuration(of: "uno")
      var question: [String] = []
      for (index, failure) in test.failures.enumerated() {
        let before = test.options.contains("last_man_standing: 1") && index > 0
        // The last_man_standing window after the previous failure has to pass first.
        if before { _ = try lab.run(["sleep", "2"]) }
        for name in failure {
          if test.options == ["allow_downscale: 1"] {
            try lab.stopDaemon(name)
          } else {
            try lab.killDaemon(name)
          }
        }
        let seen = try running(test.left[index], lab, on: "uno") {
          $0.quorate == test.isQuorate[index]
        }
        #expect(seen.quorate == test.isQuorate[index], "\(seen)")
        question += ["--fail", failure.joined(separator: ",")]
        let words = try LabCluster.program + ["quorum", "simulate", file] + question
        let simulated = try CommandProcess.run(words)
        #expect((simulated.status == 0) == test.isQuorate[index], "\(simulated)")
      }
    }

    @Test func whatIsLeftGoesOnWithFewerVotesExpected() throws {
      let lab = try lab(3, [])
      defer { lab.takeDown() }
      let all = try lab.edit("quorum", "expected", "1", "--yes")
      #expect(all.status == 1)
      #expect(all.errors.contains("the running members have 3 votes"), "\(all)")
      let same = try lab.edit("quorum", "expected", "3", "--yes")
      #expect(same.status == 0 && same.output.hasPrefix("unchanged"), "\(same)")
      let lost = try lab.edit("quorum", "expected", "6", "--yes")
      #expect(lost.status == 1 && lost.errors.contains("quorum would be lost"), "\(lost)")
      // votequorum keeps the number of needed votes in 8 bits, so 256 would become 0.
      let wrapped = try lab.edit("quorum", "expected", "510", "--yes")
      #expect(
        wrapped.status == 1 && wrapped.errors.contains("256 votes would be needed"), "\(wrapped)")
      for name in ["dos", "tres"] { try lab.killDaemon(name) }
      #expect(!(try running(1, lab, on: "uno") { !$0.quorate }.quorate))
      let refused = try lab.edit("quorum", "expected", "1", "--yes", "--format", "json")
      #expect(refused.status == 1)
      #expect(
        refused.errors.contains("dos, tres can be quorate without this partition"), "\(refused)")
      let refusal = try decode(Expected.self, refused)
      #expect(refusal.result == "refused" && refusal.forcible == ["other-partition"])
      let force = ["--force", "other-partition"]
      let words = try LabCluster.program + ["quorum", "expected", "1"] + force
      let unasked = try lab.run(words)
      #expect(unasked.status == 1 && unasked.errors.contains("add --yes"), "\(unasked)")
      #expect(!(try running(1, lab, on: "uno").quorate))
      let forced = try lab.run(words + ["--yes", "--format", "json"])
      #expect(forced.status == 0, "\(forced)")
      let done = try decode(Expected.self, forced)
      #expect(done.result == "done" && !done.before.quorate)
      #expect(done.after?.quorate == true && done.after?.needed == 1)
      #expect(try lab.run(["corosync-quorumtool", "-s"]).status == 0)
      // The next reload restores the votes from the file.
      #expect(try lab.run(["corosync-cfgtool", "-R"]).status == 0)
      let back = try running(1, lab, on: "uno") { !$0.quorate }
      #expect(!back.quorate && back.expectedVotes == 3)
    }

    /// Nodes that are not running yet already count at the reload, and so take away the quorum.
    @Test func nodesThatAreAddedAllAtOnceCostTheQuorum() throws {
      let lab = try lab(3, [])
      defer { lab.takeDown() }
      let file = try lab.configuration(of: "uno")
      let old = try CommandFile.text(file)
      let folder = try CommandFolder()
      let nodes = (4...6).map {
        "node {\nname: n\($0)\nnodeid: \($0)\nring0_addr: 10.10.0.\($0)\n}\n"
      }
      let new = old.replacing("nodelist {\n", with: "nodelist {\n\(nodes.joined())")
      let path = try folder.write("new.conf", new)
      let simulated = try CommandProcess.run(
        try LabCluster.program + ["quorum", "simulate", path, "--before", file])
      #expect(
        simulated.output.contains("warning: the running nodes lose quorum at the reload"),
        "\(simulated)")
      try CommandFile.write(Array(new.utf8), to: file)
      #expect(try lab.run(["corosync-cfgtool", "-R"]).status == 0)
      let seen = try running(3, lab, on: "dos") { !$0.quorate }
      #expect(!seen.quorate && seen.needed == 4, "\(seen)")
    }

    @Test func manyVotesComeAndGoInSteps() throws {
      let lab = try lab(3, [])
      defer { lab.takeDown() }
      let set = try lab.edit(
        "quorum", "set", "--votes", "uno=3", "--force", "no-node-can-fail", "--yes")
      #expect(set.status == 0, "\(set)")
      let lines = set.errors.split(separator: "\n")
      #expect(lines.contains { $0.hasSuffix("steps avoid that [votes-jump]") }, "\(set)")
      #expect(lines.contains("step 1 of 2: give uno 2 votes"), "\(set)")
      #expect(try running(5, lab, on: "dos").needed == 3)
      let restored = try lab.edit("restore", "last", "--yes", "--format", "json")
      #expect(restored.output.contains("\"result\" : \"verified\""), "\(restored)")
      #expect(try running(3, lab, on: "dos") { $0.needed == 2 }.needed == 2)
    }

    /// Whether the daemons really lose quorum depends on the order of their messages.
    @Test func newVotesCostQuorumOnlyAfterAWarning() throws {
      let lab = try lab(3, [])
      defer { lab.takeDown() }
      func warnsOfLoss(atVotes votes: Int) throws -> Bool {
        let set = try lab.edit(
          "quorum", "set", "--votes", "uno=\(votes)", "--force", "members", "--force",
          "no-node-can-fail", "--yes")
        #expect(set.status == 0, "\(set)")
        return set.errors.contains("may lose quorum for an instant")
      }
      #expect(try [4, 1].map(warnsOfLoss) == [false, false])
      for node in ClusterTests.nodes {
        #expect(try !lab.log(of: node).contains { $0.contains("non-primary") })
      }
      try lab.crash("tres")
      try lab.waitForMembership()
      #expect(try [2, 1].map(warnsOfLoss) == [true, true])
    }

    @Test func optionsThatRunAreShownBesideTheFile() throws {
      let lab = try lab(2, ["two_node: 1"])
      defer { lab.takeDown() }
      let shown = try lab.edit("quorum", "show")
      #expect(shown.status == 0, "\(shown)")
      #expect(
        shown.lines.suffix(3) == [
          "options: two_node, wait_for_all", "running: quorate, 2 of 2 votes, 1 needed",
          "  options: two_node, wait_for_all",
        ])
      let more = try lab.edit("quorum", "expected", "3", "--yes")
      #expect(more.lines.last == "done: quorate, 2 of 3 votes, 1 needed", "\(more)")
      let set = try lab.edit("quorum", "set", "two_node=0", "wait_for_all=0", "--yes")
      #expect(set.status == 0, "\(set)")
      // two_node ends at the reload; wait_for_all is read from the file only at the next start.
      #expect(try running(2, lab, on: "dos") { $0.needed == 2 }.needed == 2)
      let after = try lab.edit("quorum", "show", on: "dos")
      #expect(after.lines.contains("running: quorate, 2 of 2 votes, 2 needed"), "\(after)")
    }
  }
}
