import TestSupport
import Testing

/// `corosync-edit quorum` on files.
@Suite struct QuorumTests {
  /// A file with the first `count` of the nodes uno, dos, tres and so on, and these lines in
  /// `quorum`.
  static func content(_ count: Int, _ lines: String...) -> String {
    let names = ["uno", "dos", "tres", "cuatro", "cinco", "seis"]
    let nodes = (1...count).map {
      "  node {\n    name: \(names[$0 - 1])\n    nodeid: \($0)\n    ring0_addr: 10.0.0.\($0)\n  }\n"
    }
    let options = lines.map { "  \($0)\n" }.joined()
    return "totem {\n  version: 2\n  cluster_name: demo\n  config_version: 3\n}\n\n"
      + "nodelist {\n\(nodes.joined())}\n\n"
      + "quorum {\n  provider: corosync_votequorum\n\(options)}\n"
  }

  static let device = "device {\n    model: net\n    votes: 1\n    net {\n      host: q\n    }\n  }"

  // MARK: simulate

  @Test func theSurveyFitsAScreen() throws {
    let bench = try CommandBench(Self.content(4, "auto_tie_breaker: 1", "wait_for_all: 1"))
    let result = try bench.runBare("quorum", "simulate", bench.live)
    #expect(result.status == 0, "\(result)")
    #expect(
      result.output == """
        file:    \(bench.live)
        nodes:   4, 1 vote each
        votes:   4 expected, 3 needed

        simultaneous failures (votes left/needed):
          any 1 node               3/3       quorate
          2 of the others          2/3       quorate
          uno and 1 of the others  2/3       NOT quorate
          any 3 nodes              1/3       NOT quorate

        when the cluster splits in two:
          3 + 1                           quorate: the 3
          2 + 2                           quorate: the half with uno

        quorum is lost on failure of uno and 1 of the others
        sequential failures: any 1 node of 4 can fail
        cold start: quorate when all nodes have started and see each other

        wait_for_all: a node that starts or has lost quorum becomes quorate only
          together with all others, or when it joins a quorate partition.
        auto_tie_breaker: if exactly half of the votes are left, the half with the
          lowest nodeid is quorate.

        """)
  }

  @Test(arguments: [
    QuorumTests.content(2, "two_node: 1"), QuorumTests.content(6, QuorumTests.device),
    QuorumTests.content(5, "last_man_standing: 1", "two_node: 1", "expected_votes: 9"),
    QuorumTests.content(3, "auto_tie_breaker: 1", "auto_tie_breaker_node: 3 1"),
  ])
  func noLineIsWiderThanATerminal(_ content: String) throws {
    let bench = try CommandBench(content)
    let result = try bench.runBare("quorum", "simulate", bench.live)
    let lines = result.lines.filter { !$0.hasPrefix("file:") }
    #expect(lines.count > 5, "\(result)")
    #expect(!lines.contains { $0.count > 80 }, "\(result)")
  }

  @Test(
    arguments: [
      (["--fail", "uno"], 0, ["dos, tres, cuatro: quorate, 3 votes, 3 needed"]),
      (["--fail", "uno,2"], 1, ["tres, cuatro: NOT quorate, 2 votes, 3 needed"]),
      (
        ["--partition", "uno/dos,tres,cuatro"], 0,
        [
          "uno: NOT quorate, 1 vote, 3 needed", "dos, tres, cuatro: quorate, 3 votes, 3 needed",
        ]
      ),
      (
        ["--partition", "dos,tres,cuatro", "--fail", "dos"], 1,
        [
          "tres, cuatro: NOT quorate, 2 votes, 3 needed"
        ]
      ),
      (["--fail", "uno", "--cold-start"], 0, ["dos, tres, cuatro: quorate, 3 votes, 3 needed"]),
      (["--fail", "1,2,3,4"], 1, ["no node is left"]),
    ] as [([String], Int32, [String])])
  func aQuestionIsAnswered(_ question: [String], _ status: Int32, _ lines: [String]) throws {
    let bench = try CommandBench(Self.content(4))
    let result = try bench.quorum(["simulate", bench.live] + question)
    #expect(result.lines == lines, "\(result)")
    #expect(result.status == status)
  }

  @Test func theDeviceDecidesForTheHalfThatSeesIt() throws {
    let bench = try CommandBench(Self.content(4, Self.device))
    let halves = ["simulate", bench.live, "--partition", "uno,dos/tres,cuatro"]
    let all = try bench.quorum(halves)
    #expect(all.lines.first == "uno, dos: quorate, 3 votes, 3 needed, the device votes for it")
    let some = try bench.quorum(halves + ["--device", "tres,cuatro"])
    #expect(some.lines.last?.hasPrefix("tres, cuatro: quorate, 3 votes") == true, "\(some)")
    let none = try bench.quorum(halves + ["--device", "none"])
    #expect(none.status == 1, "\(none)")
  }

  @Test func failuresInARowLetTheWindowPass() throws {
    let bench = try CommandBench(Self.content(5, "last_man_standing: 1", "wait_for_all: 1"))
    let atOnce = try bench.quorum(["simulate", bench.live, "--fail", "uno,dos,tres"])
    #expect(atOnce.status == 1)
    let inARow = try bench.quorum([
      "simulate", bench.live, "--fail", "uno", "--fail", "dos", "--fail", "tres",
    ])
    #expect(inARow.status == 0)
    #expect(inARow.lines == ["cuatro, cinco: quorate, 2 votes, 2 needed"])
  }

  @Test func twoPartsThatActAreASplitBrain() throws {
    let bench = try CommandBench(Self.content(2, "two_node: 1"))
    let result = try bench.quorum(["simulate", bench.live, "--partition", "uno/dos"])
    #expect(result.status == 0)
    #expect(result.lines.last == "warning: split brain: several partitions are quorate")
  }

  /// The votes of uno, dos and so on, the options, and the lines about splits into equal halves.
  static let halves: [([Int], [String], [String])] = [
    ([1, 1, 1, 2, 1, 1], [], ["3 + 3  quorate: the half with cuatro"]),
    ([1, 1, 1, 3], [], ["2 + 2  quorate: the half with cuatro"]),
    ([1, 3, 1, 1, 1, 1], [], ["3 + 3  quorate: the half with dos"]),
    ([1, 2], [], ["1 + 1  quorate: the half with dos"]),
    ([1, 2, 1, 1], [], ["2 + 2  quorate: the half with dos"]),
    ([1, 1, 1, 1, 3, 1], [], ["3 + 3  quorate: the half with cinco"]),
    (
      [1, 2, 2, 1], [],
      [
        "2 + 2: dos, tres apart  quorate: the half with dos, tres",
        "2 + 2: 1 of those with 1 vote and 1 of those with 2 votes apart  neither is quorate",
      ]
    ),
    ([1, 1, 1, 1], ["auto_tie_breaker: 1"], ["2 + 2  quorate: the half with uno"]),
    (
      [1, 1, 2, 2], ["auto_tie_breaker: 1"],
      [
        "2 + 2: tres, cuatro apart  quorate: the half with tres, cuatro",
        "2 + 2: dos and 1 of those with 2 votes apart  quorate: the half with uno",
      ]
    ),
  ]

  @Test(arguments: halves)
  func theHalfThatGoesOnIsNamed(_ votes: [Int], _ options: [String], _ rows: [String]) throws {
    var content = Self.content(votes.count).replacing(
      "corosync_votequorum\n", with: "corosync_votequorum\n" + options.map { "  \($0)\n" }.joined())
    for (index, votes) in votes.enumerated() {
      content = content.replacing(
        "nodeid: \(index + 1)\n", with: "nodeid: \(index + 1)\n    quorum_votes: \(votes)\n")
    }
    let bench = try CommandBench(content)
    let half = "  \(votes.count / 2) + \(votes.count / 2)"
    let shown = try bench.quorum(["simulate", bench.live]).lines.filter { $0.hasPrefix(half) }
    let plain = { (line: String) in line.split(separator: " ").joined(separator: " ") }
    #expect(shown.map(plain) == rows.map(plain))
    let page = try runProgram(["report", bench.live, "--offline", "--html", "-"]).output
    for row in rows {
      let result = row.split(separator: "  ").last ?? ""
      #expect(page.contains(">\(result)</td>"), "\(result)")
    }
  }

  @Test func whereNoNodeCanFailItIsSaid() throws {
    let bench = try CommandBench(Self.content(2))
    let result = try bench.quorum(["simulate", bench.live])
    #expect(result.lines.contains("sequential failures: no node of 2 can fail"), "\(result)")
  }

  private struct Answer: Decodable {
    let quorate: Bool
    let groups: [Group]

    struct Group: Decodable {
      let nodes: [String]
      let quorate: Bool
      let votes: Int
      let needed: Int
    }
  }

  private struct Survey: Decodable {
    struct Device: Decodable, Equatable {
      let votes: Int?
      let algorithm: String?
      let tieBreaker: String?
    }

    let complete: Bool
    let options: [String]
    let device: Device?
    let survivedAtOnce: Int
    let survivedInARow: Int
    let neededToStart: Int
    let failures: [Failure]
    let splits: [Split]

    struct Failure: Decodable {
      let count: Int
      let device: Bool
      let survived: Bool
    }

    struct Split: Decodable { let splitBrain: Bool }
  }

  private struct Comparison: Decodable {
    let summary: String
    let quorateAfterReload: Bool
    let before: Survey
    let after: Survey
  }

  @Test func programsGetTheSame() throws {
    let bench = try CommandBench(Self.content(4, Self.device))
    let survey = try decode(
      Survey.self, try bench.quorum(["simulate", bench.live, "--format", "json"]))
    #expect(survey.complete && survey.survivedAtOnce == 2 && survey.neededToStart == 2)
    #expect(survey.failures.count { $0.device } == 7, "four sizes, three of them of two kinds")
    #expect(!survey.splits.contains { $0.splitBrain })
    let answer = try bench.quorum(
      ["simulate", bench.live, "--fail", "uno,dos,tres", "--format", "json"])
    #expect(answer.status == 1)
    let decoded = try decode(Answer.self, answer)
    #expect(!decoded.quorate && decoded.groups.map(\.nodes) == [["cuatro"]])
    #expect(decoded.groups.map(\.votes) == [1] && decoded.groups.map(\.needed) == [3])
  }

  @Test func programsGetTheDeviceAndTheOptionsInForce() throws {
    func survey(_ content: String) throws -> Survey {
      let bench = try CommandBench(content)
      return try decode(
        Survey.self, try bench.quorum(["simulate", bench.live, "--format", "json"]))
    }
    let breaker = "host: q\n      algorithm: ffsplit\n      tie_breaker: 3"
    let device = Self.device.replacing("host: q", with: breaker)
    let withDevice = try survey(Self.content(4, "wait_for_all: 1", device))
    #expect(withDevice.device == .init(votes: 1, algorithm: "ffsplit", tieBreaker: "3"))
    #expect(withDevice.options == ["wait_for_all"])
    let ofNoProgram = try survey(
      Self.content(4, "device {", "  model: disk", "  votes: 2", "}"))
    #expect(ofNoProgram.device == .init(votes: 2, algorithm: nil, tieBreaker: nil))
    let without = try survey(Self.content(2, "two_node: 1", "auto_tie_breaker: 1"))
    #expect(without.device == nil)
    #expect(without.options == ["wait_for_all", "auto_tie_breaker lowest"], "two_node is off")
  }

  @Test func twoFilesAreCompared() throws {
    let bench = try CommandBench(Self.content(4))
    let new = try bench.folder.write("new.conf", Self.content(4, Self.device))
    let arguments = ["simulate", new, "--before", bench.live]
    let text = try bench.quorum(arguments)
    #expect(text.status == 0, "\(text)")
    #expect(
      text.lines.prefix(2) == [
        "quorum before: 3 of 4 votes needed, 1 node can fail",
        "quorum after:  3 of 5 votes needed, 2 nodes can fail",
      ])
    #expect(
      text.lines.contains("  any 2 nodes              NOT quorate         quorate"), "\(text)")
    let json = try decode(Comparison.self, try bench.quorum(arguments + ["--format", "json"]))
    #expect(json.before.survivedAtOnce == 1 && json.after.survivedAtOnce == 2)
  }

  @Test(
    arguments: [
      (["--partition", "uno,dos/dos"], "a node can be in one group only"),
      (["--device", "uno"], "--device and --cold-start need --fail or --partition"),
      (["--before", "x", "--fail", "uno"], "can't be combined with --fail or --partition"),
    ] as [([String], String)])
  func aWrongQuestionIsRefused(_ question: [String], _ message: String) throws {
    let bench = try CommandBench(Self.content(4))
    let result = try bench.quorum(["simulate", bench.live] + question)
    #expect(result.status == 64)
    #expect(result.errors.contains(message), "\(result)")
    #expect(result.output.isEmpty)
  }

  @Test func aFileThatCorosyncRefusesIsNotSimulated() throws {
    let bench = try CommandBench(Self.content(4) + "}\n")
    let result = try bench.quorum(["simulate", bench.live])
    #expect(result.status == 1)
    #expect(result.output.isEmpty)
    #expect(result.errors.contains("error:"), "\(result)")
  }

  @Test(arguments: [
    ("last_man_standing", QuorumTests.content(4, "last_man_standing: 1", "wait_for_all: 1")),
    ("auto_tie_breaker", QuorumTests.content(3, "auto_tie_breaker: 1", "wait_for_all: 0")),
    ("two_node", QuorumTests.content(2, "two_node: 1", "auto_tie_breaker: 1")),
  ])
  func whatCorosyncSwitchesOffIsNotExplained(_ option: String, _ content: String) throws {
    let bench = try CommandBench(
      option == "last_man_standing"
        ? content.replacing("nodeid: 3\n", with: "nodeid: 3\n    quorum_votes: 2\n") : content)
    let result = try bench.quorum(["simulate", bench.live])
    #expect(result.status == 0, "\(result)")
    #expect(!result.lines.contains { $0.hasPrefix("\(option): ") }, "\(result)")
  }

  @Test func aFileThatCorosyncRefusesIsAFailureForPrograms() throws {
    let bench = try CommandBench(Self.content(4) + "}\n")
    let result = try bench.quorum(["simulate", bench.live, "--format", "json"])
    #expect(result.status == 1)
    let failure = try decode(FailureDocument.self, result)
    #expect(failure.result == "failed" && failure.file == bench.live)
    #expect(failure.reasons.count == 1 && failure.reasons[0].contains("error: "), "\(result)")
  }

  /// 24 nodes with so many different votes that not all cases are simulated.
  @Test(.slow) func whatWasNotLookedAtIsNotClaimed() throws {
    let nodes = (1...24).map {
      "  node {\n    name: n\($0)\n    nodeid: \($0)\n    quorum_votes: \(1 + $0 % 5)\n"
        + "    ring0_addr: 10.0.0.\($0)\n  }\n"
    }
    let bench = try CommandBench(
      Self.content(1, "wait_for_all: 1").replacing(
        "nodelist {\n", with: "nodelist {\n" + nodes.joined()
      )
      .replacing(
        "  node {\n    name: uno\n    nodeid: 1\n    ring0_addr: 10.0.0.1\n  }\n", with: ""))
    let result = try bench.quorum(["simulate", bench.live])
    #expect(result.status == 0, "\(result)")
    let lost = try #require(result.lines.first { $0.hasPrefix("quorum is lost on failure of ") })
    #expect(lost.hasPrefix("quorum is lost on failure of more than "), "\(result)")
    #expect(result.output.contains(/; the exact number was not\s+determined/), "\(result)")
    #expect(result.lines.contains { $0.hasPrefix("sequential failures: at least any ") })
    #expect(result.lines.contains("cold start: not determined"), "\(result)")
    #expect(result.output.contains("note: there are too many cases, so "), "\(result)")
    #expect(!result.lines.dropFirst().prefix(4).contains { $0.count > 80 }, "\(result)")
    let rest = try #require(result.lines.first { $0.contains(" other cases ") })
    #expect(rest.hasPrefix("  … 248 "), "\(result)")
    #expect(
      rest.hasSuffix("  a partition is quorate in 247"), "all but halves of 37 votes: \(result)")
  }

  // MARK: show

  @Test func showTellsWhatTheFileSays() throws {
    let bench = try CommandBench(Self.content(2, "two_node: 1"))
    let result = try bench.run("quorum", "show")
    #expect(result.status == 0, "\(result)")
    #expect(
      result.lines.prefix(6) == [
        "file:    \(bench.live)", "nodes:", "  1  uno  1 vote", "  2  dos  1 vote",
        "votes:   2, 2 expected, 1 needed", "options: two_node, wait_for_all",
      ])
    #expect(result.lines.last?.hasPrefix("running: unknown: ") == true)
  }

  @Test(.timeLimit(.minutes(1)))
  func moreNodesThanCorosyncTakesAreNotCounted() throws {
    let nodes = (1...3000).map {
      "  node {\n    name: n\($0)\n    nodeid: \($0)\n    ring0_addr: 10.0.\($0 / 256).\($0 % 256)\n  }\n"
    }
    let bench = try CommandBench(
      Self.content(1).replacing("nodelist {\n", with: "nodelist {\n\(nodes.dropFirst().joined())"))
    let result = try bench.run("quorum", "show")
    #expect(result.status == 1, "\(result)")
    #expect(result.errors == "error: \(bench.live) has 3000 nodes, and corosync takes 384\n")
  }

  // MARK: set

  @Test func optionsAreWrittenInTheStyleOfTheFile() throws {
    let bench = try CommandBench(Self.content(4))
    let result = try bench.run(
      "quorum", "set", "auto_tie_breaker_node=tres,uno", "auto_tie_breaker=on", "wait_for_all=1",
      "--yes")
    #expect(result.status == 0, "\(result)")
    #expect(
      try bench.text()
        == Self.content(
          4, "wait_for_all: 1", "auto_tie_breaker: 1", "auto_tie_breaker_node: 3 1"
        ).replacing("config_version: 3", with: "config_version: 4"))
  }

  @Test func votesAreGivenToNodes() throws {
    let bench = try CommandBench(Self.content(4))
    let result = try bench.run("quorum", "set", "--votes", "dos=2", "--votes", "3=1", "--yes")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text().contains("ring0_addr: 10.0.0.2\n    quorum_votes: 2\n"))
    #expect(result.output.contains("quorum_votes: unset -> 2 (applies on reload)"), "\(result)")
  }

  @Test func aKeyGoesByItsDefault() throws {
    let bench = try CommandBench(Self.content(3, "expected_votes: 5", "wait_for_all: 1"))
    #expect(try bench.run("quorum", "set", "expected_votes=default", "--yes").status == 0)
    #expect(!(try bench.text().contains("expected_votes")))
    let again = try bench.run("quorum", "set", "expected_votes=default", "--yes")
    #expect(again.status == 0 && again.output.contains("nothing to do"), "\(again)")
  }

  /// `quorum set` and `set` use the same checks and end alike.
  @Test(
    arguments: [
      (
        QuorumTests.content(3), "two_node=1", "split-brain",
        "split brain: if 'uno' is cut off from the others, both partitions are quorate"
      ),
      (
        QuorumTests.content(4), "expected_votes=2", "split-brain",
        "split brain: if 'uno' and 'dos' start without the others, both partitions are quorate"
      ),
      (
        QuorumTests.content(3), "expected_votes=9", "never-quorate",
        "the cluster can never be quorate: with all nodes online there are 3 votes, and 5 are needed"
      ),
      (
        QuorumTests.content(2, QuorumTests.device), "two_node=1", "incompatible-with-device",
        "two_node is incompatible with a quorum device; remove two_node"
      ),
      (
        QuorumTests.content(2, "two_node: 1"), "auto_tie_breaker=1", "no-node-can-fail",
        "if uno fails, the others lose quorum: the cluster has 2 votes, and needs 2"
      ),
      (
        QuorumTests.content(3), "auto_tie_breaker=1", nil,
        "auto_tie_breaker is disabled: the number of votes (3) is odd"
      ),
      (
        QuorumTests.content(4), "auto_tie_breaker_node=lowest", nil,
        "auto_tie_breaker_node has no effect without \"auto_tie_breaker: 1\""
      ),
      (
        QuorumTests.content(4), "last_man_standing_window=5000", nil,
        "last_man_standing_window has no effect without \"last_man_standing: 1\""
      ),
      (
        QuorumTests.content(4, "last_man_standing: 1", "last_man_standing_window: 5000"),
        "last_man_standing=0", nil, "last_man_standing_window has no effect without"
      ),
      (
        QuorumTests.content(4, QuorumTests.device), "last_man_standing=1",
        "incompatible-with-device", "last_man_standing is incompatible with a quorum device"
      ),
      (
        QuorumTests.content(4, QuorumTests.device), "expected_votes=2", "device-votes-too-high",
        "the quorum device has 1 of 2 expected votes, which leaves too few for the nodes"
      ),
    ] as [(String, String, String?, String)])
  func optionsAreJudgedByTheRules(
    _ content: String, _ argument: String, _ refusal: String?, _ message: String
  ) throws {
    for words in [["quorum", "set", argument], ["set", "quorum.\(argument)"]] {
      let bench = try CommandBench(content)
      let result = try CommandProcess.run(try bench.words(words + ["--yes"]))
      #expect(result.status == (refusal == nil ? 0 : 1), "\(result)")
      #expect(
        result.errors.contains("\(refusal == nil ? "warning" : "error"): \(message)"), "\(result)")
      #expect(refusal.map { result.errors.contains("[\($0)]") } ?? true, "\(result)")
      #expect(try (bench.text() == content) == (refusal != nil), "\(result)")
    }
  }

  /// Every command refuses a change with which two parts could be quorate at once, unless forced.
  @Test(
    arguments: [
      (QuorumTests.content(3), ["set", "quorum.two_node", "1"]),
      (QuorumTests.content(4), ["unset", "quorum.provider"]),
      (QuorumTests.content(4, "expected_votes: 4"), ["quorum", "set", "expected_votes=2"]),
      (
        QuorumTests.content(3, "auto_tie_breaker: 1", "auto_tie_breaker_node: 3 1"),
        ["node", "add", "cuatro", "--addr", "10.0.0.4"]
      ),
      (
        QuorumTests.content(5, "auto_tie_breaker: 1", "auto_tie_breaker_node: 3 1"),
        ["node", "remove", "cinco"]
      ),
      (
        QuorumTests.content(4, QuorumTests.device),
        ["set", "quorum.device.net.algorithm", "test"]
      ),
    ] as [(String, [String])])
  func everyCommandRefusesASplitBrain(_ content: String, _ words: [String]) throws {
    let bench = try CommandBench(content)
    let refused = try CommandProcess.run(try bench.words(words + ["--yes"]))
    #expect(refused.status == 1, "\(refused)")
    #expect(refused.errors.contains("to override: --force split-brain"), "\(refused)")
    #expect(try bench.text() == content)
    let forced = try CommandProcess.run(
      try bench.words(words + ["--yes", "--force", "split-brain"]))
    #expect(forced.status == 0, "\(forced)")
    #expect(forced.errors.contains("warning: split brain: "), "\(forced)")
  }

  @Test func aNewNameOfTheClusterTellsWhatTheDeviceNeeds() throws {
    let bench = try CommandBench(Self.content(4, Self.device))
    let result = try bench.run("set", "totem.cluster_name", "heath", "--yes")
    #expect(result.status == 1, "\(result)")
    #expect(
      result.errors.contains(
        "run: corosync-edit qdevice setup q\n"
          + "  to override: --force device-certificate-outdated"), "\(result)")
  }

  @Test func applyAndRestoreRefuseASplitBrain() throws {
    let bench = try CommandBench(Self.content(3))
    let new = try bench.folder.write(
      "new.conf", Self.content(3, "two_node: 1").replacing("version: 3", with: "version: 4"))
    let applied = try bench.run("apply", new, "--yes")
    #expect(applied.status == 1 && applied.errors.contains("[split-brain]"), "\(applied)")
    let force = ["--yes", "--force", "split-brain"]
    #expect(try CommandProcess.run(try bench.words(["apply", new] + force)).status == 0)
    #expect(try bench.run("quorum", "set", "two_node=0", "--yes").status == 0)
    let restored = try bench.run("restore", "last", "--yes")
    #expect(restored.status == 1 && restored.errors.contains("[split-brain]"), "\(restored)")
  }

  @Test func withoutVotequorumThereAreNoOptions() throws {
    let bench = try CommandBench(Self.content(2).replacing("corosync_votequorum", with: "none"))
    let before = try bench.identity()
    let result = try bench.run("quorum", "set", "two_node=1", "--yes")
    #expect(result.status == 1, "\(result)")
    #expect(
      result.errors.contains("set quorum.provider to corosync_votequorum first"), "\(result)")
    #expect(try bench.identity() == before)
  }

  @Test func oddVotesWithTheTieBreakerAreTold() throws {
    let bench = try CommandBench(Self.content(4, "auto_tie_breaker: 1"))
    let result = try bench.run("quorum", "set", "--votes", "uno=2", "--yes")
    #expect(result.status == 0, "\(result)")
    #expect(result.errors.contains("the number of votes (5) is odd"), "\(result)")
  }

  @Test func whatIsSoAlreadyIsNotBlamedOnTheChange() throws {
    let bench = try CommandBench(Self.content(3, "two_node: 1"))
    let result = try bench.run("quorum", "set", "expected_votes=3", "--yes")
    #expect(result.status == 0, "\(result)")
  }

  /// A file with a device that uses lms, and with an odd or even number of nodes.
  @Test(arguments: [3, 4], ["auto_tie_breaker", "last_man_standing"])
  func withADeviceOnlyTheDeviceIsBlamed(count: Int, option: String) throws {
    let device = Self.device.replacing("votes: 1", with: "votes: \(count)")
      .replacing("host: q", with: "host: q\n      algorithm: lms")
    let content = Self.content(count, device)
      .replacing("nodeid: 3\n", with: "nodeid: 3\n    quorum_votes: 2\n")
    let result = try CommandBench(content).run("quorum", "set", "\(option)=1", "--yes")
    // With an odd number of votes corosync switches the tie breaker off, and starts.
    let isStarting = option == "auto_tie_breaker" && count == 4
    #expect(result.status == (isStarting ? 0 : 1), "\(result)")
    let errors = result.errors.split(separator: "\n").filter { $0.contains(": error: ") }
    #expect(errors.count == (isStarting ? 0 : 1), "\(result)")
    #expect(
      errors.allSatisfy { $0.contains("\(option) is incompatible with a quorum device") },
      "\(result)")
  }

  @Test func aWindowNeedsTheLastManStanding() throws {
    let both = try CommandBench(Self.content(4)).run(
      "quorum", "set", "last_man_standing=1", "last_man_standing_window=5000", "wait_for_all=1",
      "--yes")
    #expect(both.status == 0, "\(both)")
    let gone = try CommandBench(Self.content(4, "last_man_standing_window: 5000")).run(
      "quorum", "set", "last_man_standing_window=default", "--yes")
    #expect(gone.status == 0, "\(gone)")
  }

  @Test(arguments: [
    ("two_nodes=1", "\"two_nodes\" is not a quorum option; the options are two_node,"),
    ("two_node=2", "two_node is 0 or 1, not \"2\""),
    ("expected_votes=0", "expected_votes takes a number above 0"),
    ("expected_votes", "is not of the form KEY=VALUE"),
    ("auto_tie_breaker_node=", "auto_tie_breaker_node is lowest, highest, or nodes, not \"\""),
  ])
  func wrongArgumentsAreExplained(_ argument: String, _ message: String) throws {
    let bench = try CommandBench(Self.content(2))
    let result = try bench.run("quorum", "set", argument, "--yes")
    #expect(result.status == 64)
    #expect(result.errors.contains(message), "\(result)")
    #expect(!result.errors.contains("<subcommand>"), "not the usage of another command: \(result)")
  }

  @Test func twoValuesForOneThingAreRefused() throws {
    let bench = try CommandBench(Self.content(3))
    let before = try bench.identity()
    let options = try bench.run("quorum", "set", "wait_for_all=1", "wait_for_all=0", "--yes")
    #expect(options.status == 64, "\(options)")
    #expect(options.errors.contains("wait_for_all is given two values"), "\(options)")
    let votes = try bench.run("quorum", "set", "--votes", "uno=1", "--votes", "1=2", "--yes")
    #expect(votes.status == 64, "\(votes)")
    #expect(votes.errors.contains("--votes gives node \"1\" two numbers"), "\(votes)")
    #expect(try bench.identity() == before)
  }

  @Test(arguments: [
    ["simulate", "--fail", "juan"], ["set", "auto_tie_breaker_node=juan"],
    ["set", "--votes", "juan=2"],
  ]) func aNodeThatIsNotThereIsRefused(_ words: [String]) throws {
    let bench = try CommandBench(Self.content(2))
    let file = words[0] == "set" ? ["--file", bench.live] : [bench.live]
    let result = try bench.quorum(words + file)
    #expect(result.status == 1 && result.output.isEmpty)
    #expect(
      result.errors == "error: no node has the name or nodeid \"juan\"; the nodes are uno, dos\n")
  }

  @Test func namesReachNoTerminalRaw() throws {
    let bench = try CommandBench(
      Self.content(3).replacing("name: dos", with: "name: d\u{1B}[31mos\u{7}"))
    for arguments in [
      ["simulate", bench.live, "--fail", "\u{1B}x"], ["set", "--votes", "x=1", "-f", bench.live],
    ] {
      let result = try bench.quorum(arguments)
      #expect(result.status == 1)
      #expect(result.errors.contains("the nodes are uno, d\\x1B[31mos\\x07, tres"), "\(result)")
      #expect(!result.errors.contains("\u{1B}"), "\(result)")
    }
  }

  @Test func aFileWithoutNodesHasNoneToChoose() throws {
    let bench = try CommandBench("quorum {\n  provider: corosync_votequorum\n}\n")
    let result = try bench.run("quorum", "set", "auto_tie_breaker_node=uno")
    #expect(
      result.errors.contains("no node has the name or nodeid \"uno\"; the file lists no nodes"),
      "\(result)")
  }

  // MARK: expected

  @Test func expectedNeedsARunningCluster() throws {
    let bench = try CommandBench(Self.content(3))
    let result = try bench.run("quorum", "expected", "1", "--yes")
    #expect(result.status == 3)
    #expect(result.errors.hasPrefix("error: no quorum to change: "), "\(result)")
    #expect(try bench.run("quorum", "expected", "0").status == 64)
    #expect(try bench.run("quorum", "expected", "1", "--force", "quorum").status == 64)
  }
}

extension CommandBench {
  /// Runs a command of `quorum` without the options that name this bench's file.
  func quorum(_ arguments: [String]) throws -> CommandResult {
    try CommandProcess.run(
      [try CommandProcess.path(ofProduct: "corosync-edit"), "quorum"] + arguments,
      environment: environment)
  }
}
