import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Synchronization
import TestSupport
import Testing

/// Changes of votes through the library, on a cluster in memory.
struct VoteSeriesTests {
  private static let threeVotes = EditRequest.Content.operations([SetQuorum([], votes: [0: 3])])

  /// Three votes make their node indispensable, which has to be forced.
  private func forcingBench() throws -> TwinBench {
    var bench = try TwinBench()
    bench.options.forced = ["no-node-can-fail"]
    return bench
  }

  /// The votes of the first node in each content that the cluster has loaded.
  private func loadedVotes(_ bench: TwinBench) -> [UInt32?] {
    bench.cluster.reloads.map { QuorumSettings(Configuration(Document($0))).members.first?.votes }
  }

  @Test func theStepsAreOneChangeForTheCaller() throws {
    let bench = try forcingBench()
    let outcome = try bench.run(Self.threeVotes)
    #expect(outcome.result == .verified && outcome.version == 9)
    #expect(loadedVotes(bench) == [2, 3])
    #expect(try outcome.edit.bytes == CommandFile.read(bench.live))
    #expect(bench.witness.events.count { $0.hasPrefix("confirm") } == 1)
    #expect(try bench.editor().openSeries().isEmpty)
    _ = try bench.run(.restore(try #require(outcome.entry)))
    #expect(loadedVotes(bench) == [2, 3, 2, 1])
    #expect(try ChangesOfOneCommand.all(in: bench.store()).map(\.entries.count) == [2, 2])
  }

  @Test func earlierStepsAreUndoneIfALaterOneIsNotMade() throws {
    let bench = try forcingBench()
    bench.witness.whenAtStep { $0.number == 1 }
    let outcome = try bench.run(Self.threeVotes)
    #expect(outcome.result == .rolledBack(reasons: ["the next step was not confirmed"]))
    #expect(try bench.text() == TwinBench.content(token: 3000, version: 9))
    #expect(try bench.editor().openSeries().isEmpty)
    let store = try bench.store()
    let changes = try ChangesOfOneCommand.all(in: store)
    #expect(changes.map { $0.stands(in: store.journal) } == [false])
  }

  @Test func theVotesOfSeveralNewNodesAreExpectedFirst() throws {
    let bench = try forcingBench()
    let additions = (4...5).map {
      AddNode(name: "n\($0)", id: nil, addresses: [.lowest: "10.0.0.\($0)"])
    }
    #expect(try bench.run(.operations(additions)).result == .verified)
    let files = bench.cluster.reloads.map { QuorumSettings(Configuration(Document($0))) }
    #expect(files.map(\.members.count) == [3, 5])
    #expect(files.map(\.expectedVotes) == [5, nil])
  }

  @Test(arguments: [false, true]) func twoNodeIsSetExceptOnProxmox(onPmxcfs: Bool) throws {
    var bench = try TwinBench(onPmxcfs: onPmxcfs)
    bench.options.isDryRun = true
    bench.options.forced = ["member-removed"]
    let candidate = try bench.run(.operations([RemoveNode(3)])).edit.candidate
    #expect(QuorumSettings(candidate).twoNode == !onPmxcfs)
  }
}
