import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The count of lost packets on one path, against a peer that the test plays.
struct RehearsedPathTests {
  /// Plays a second of a rehearsal; `isAnswered` gets the number of each request.
  private func play(isAnswered: (Int) -> Bool) -> (loss: PacketLoss, sent: Int) {
    var path = RehearsedPath(wantedSize: nil, burst: RehearsedPath.burst(forEachOf: 2))
    var sent = 0
    for _ in 0..<100 where !path.isMeasured {
      for size in path.nextSizes(routeMTU: 1500) {
        let number = path.recordRequest(size: size, at: 0)
        let reply = RehearsalDatagram(token: 0, kind: .reply, number: number)
        if isAnswered(sent) { path.record(reply, at: 0) }
        sent += 1
      }
    }
    return (path.result.loss ?? PacketLoss(), sent)
  }

  @Test(arguments: [5, 20, 50]) func aLossInEachDirectionIsHeavy(percentage: Int) {
    var random = SplitMix64(seed: 1)
    for _ in 0..<TestRun.rounds(200) {
      let ends = (1...2).map { _ in
        play { _ in !random.chance(percentage) && !random.chance(percentage) }.loss
      }
      #expect((ends[0] + ends[1]).isHeavy, "\(ends)")
    }
  }

  @Test func aFirewallThatDropsTheFirstRequestsCausesNoLoss() {
    let loss = play { $0 >= 6 }.loss
    #expect(loss.sent >= 100 && loss.lost == 0)
  }

  @Test func aPeerThatFallsBehindCausesNoLossAndGetsFewRequests() {
    let (loss, sent) = play { $0 < 30 }
    #expect(loss.lost == 0 && sent < 80)
  }

  @Test func oneInterruptionIsNotHeavy() {
    let loss = play { !(30..<45).contains($0) }.loss
    #expect(loss.lost == 15 && !loss.isHeavy)
  }

  @Test func theLossOfOneEndAloneProvesNothing() {
    let path = UDPPath(local: "10.0.1.1", remote: "10.0.1.2", port: 5406)
    var results = RehearsalResults()
    results.paths[path] = .init(latency: 0.2, loss: PacketLoss(sent: 100, lost: 50, gaps: 20))
    results.paths[path.reversed] = .init(latency: 0.2)
    #expect(results.loss(on: path) == nil)
  }
}
