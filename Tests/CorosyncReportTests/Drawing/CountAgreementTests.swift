import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import ConfTestSupport

/// Compares how the libraries and a started daemon of corosync 3.1.7 count votes.
@Suite(.enabled(if: DaemonJudge.canStart, "\(HiddenDaemon.reason)")) struct CountAgreementTests {
  @Test func theDaemonCountsTheSame() throws {
    let seed = SplitMix64.seed(default: 11)
    var generator = QuorumGenerator(seed: seed)
    let files = (0..<TestRun.rounds(100)).map { _ in generator.nextCount() }
    var (started, drawn) = (0, 0)
    for (index, (file, outcome)) in zip(files, try DaemonJudge.start(files)).enumerated() {
      let configuration = Configuration(Document(file, release: .debian12))
      let settings = QuorumSettings(configuration)
      let drawing = try #require(Drawing(configuration).quorum)
      let context: Comment =
        "seed \(seed), file \(index): \(outcome.quorum)\n\(outcome.output)\n\(escapedLines(file))"
      #expect(settings.startFaults.isEmpty == outcome.isAccepted, context)
      #expect(drawing.isStartable == outcome.isAccepted, context)
      guard outcome.isAccepted else { continue }
      started += 1
      // No corosync-qdevice is running.
      let alone = try #require(
        settings.verdicts(of: [[NodeID(rawValue: 1)]], device: [], after: .coldStart).first)
      #expect(Count(outcome.quorum) == Count(alone), context)
      #expect(Self.options(outcome.quorum) == Self.options(settings), context)
      // One node alone expects as many votes as all nodes together, unless the file sets a low
      // number.
      guard alone.expectedVotes == drawing.expected, !settings.isTwoNodeInEffect else { continue }
      drawn += 1
      #expect("\(drawing.needed)" == Count(outcome.quorum).quorum, context)
    }
    print("\(files.count) files started, \(started) taken, \(drawn) compared with the drawing")
    #expect(started > TestRun.rounds(40) && drawn > TestRun.rounds(30))
  }

  /// The votes of one node.
  private struct Count: Equatable {
    let expected: String?
    let present: String?
    let quorum: String?
    let isQuorate: Bool

    init(_ words: [String: String]) {
      expected = words["Expected votes"]
      present = words["Total votes"]
      quorum = words["Quorum"].map { String($0.prefix { $0.isNumber }) }
      isQuorate = words["Quorate"] == "Yes"
    }

    init(_ verdict: QuorumVerdict) {
      expected = "\(verdict.expectedVotes)"
      present = "\(verdict.votes)"
      quorum = "\(verdict.quorum)"
      isQuorate = verdict.isQuorate
    }
  }

  /// The options in effect, with the daemon's names.
  private static func options(_ words: [String: String]) -> Set<Substring> {
    Set((words["Flags"] ?? "").split(separator: " ")).intersection([
      "2Node", "WaitForAll", "AutoTieBreaker",
    ])
  }

  private static func options(_ settings: QuorumSettings) -> Set<Substring> {
    let options: [(Substring, Bool)] = [
      ("2Node", settings.isTwoNodeInEffect), ("WaitForAll", settings.isWaitingForAll),
      ("AutoTieBreaker", settings.effectiveTieBreaker != .off),
    ]
    return Set(options.filter(\.1).map(\.0))
  }
}
