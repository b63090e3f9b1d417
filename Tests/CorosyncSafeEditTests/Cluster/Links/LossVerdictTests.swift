import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The verdicts of the nodes on a new link whose packets get lost at random.
struct LossVerdictTests {
  /// Returns the path to a peer after a long watch, in which single pings got lost.
  private func path(to peer: Int, losing count: Int, of sent: Int = 240) -> PathSample {
    PathSample(
      peer: UInt32(peer), link: 1,
      echo: ICMPPingStatistics(sent: sent, answered: sent - count, gaps: count))
  }

  private func blamedPeers(losses: [Int]) -> [UInt32] {
    let paths = zip(2..., losses).map { path(to: $0, losing: $1) }
    return LossVerdict(of: paths, nodeCount: losses.count + 1).percentages.keys.map(\.peer).sorted()
  }

  @Test func onlyPathsThatChanceDoesNotExplainAreBlamed() {
    #expect(blamedPeers(losses: [3, 0, 1, 0]) == [])
    #expect(blamedPeers(losses: [1, 24, 0, 1]) == [3])
    #expect(blamedPeers(losses: [4, 2, 5, 4]) == [2, 3, 4, 5])
  }

  @Test func aFewLossesAskForMorePings() {
    #expect(LossVerdict(of: [path(to: 2, losing: 4)], nodeCount: 2).isInDoubt)
    #expect(!LossVerdict(of: [path(to: 2, losing: 2)], nodeCount: 2).isInDoubt)
    #expect(!LossVerdict(of: [path(to: 2, losing: 8, of: 420)], nodeCount: 2).percentages.isEmpty)
  }

  @Test(arguments: [(7, false), (30, true)])
  func onlyLongRunsOfLostPingsCountAsSeveralLosses(lost: Int, isBlamed: Bool) {
    let echo = ICMPPingStatistics(sent: 420, answered: 420 - lost, gaps: 3)
    let verdict = LossVerdict(of: [PathSample(peer: 2, link: 1, echo: echo)], nodeCount: 5)
    #expect(verdict.percentages.isEmpty != isBlamed)
  }

  /// `perMille` is the loss of round trips, so twice that of each direction.
  @Test(arguments: [(3, 2, 0...1), (5, 2, 0...1), (5, 20, 200...200)])
  func aSoundNetworkPassesAndAPoorOneDoesNot(nodes: Int, perMille: Int, refusals: ClosedRange<Int>)
  {
    var random = SplitMix64(seed: 1)
    let refusedRuns = (0..<200).count { _ in
      (0..<nodes).contains { _ in
        let losses = (1..<nodes).map { _ in
          (0..<240).count { _ in random.number(0...999) < perMille }
        }
        return !blamedPeers(losses: losses).isEmpty
      }
    }
    #expect(refusals.contains(refusedRuns))
  }
}
