import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The verdict on link 1 from uno to dos, which a change has just added beside link 0.
struct NewLinkTrialTests {
  private static let dos = NodeID(rawValue: 2)

  private func trial(oldLatency: Double = 0.2, _ change: (inout PathSample) -> Void) -> NewLinkTrial
  {
    var old = PathSample.working(from: 1, to: 2)
    old.echo?.latency = oldLatency
    var new = PathSample(peer: 2, link: 1, remoteAddress: "10.0.1.2", echo: old.echo)
    change(&new)
    let before = ClusterState(
      localNode: NodeID(rawValue: 1), loadedVersion: 7,
      members: [.init(id: Self.dos, isJoined: true, configVersion: 7)],
      links: [
        .init(
          peer: Self.dos, number: .lowest, isConnected: true, remoteAddress: IPAddress("10.0.0.2"))
      ],
      quorum: nil)
    let file = Configuration(Document(Array(TwinBench.old.utf8)))
    return NewLinkTrial([old, new], of: file, before: before, isOfProxmox: true)
  }

  private let lossy = ICMPPingStatistics(sent: 200, answered: 180, gaps: 15, latency: 0.2)

  @Test func lossLatencyAndMTUAreFaults() {
    #expect(trial { _ in }.faults == [])
    #expect(
      trial { $0.echo = lossy }.faults.map(\.message) == ["link 1 to dos loses 10% of the packets"])
    #expect(
      trial { $0.echo?.latency = 8 }.faults.first?.message.contains("latency of 8.0 ms") == true)
    #expect(
      trial { $0.echo?.lostSize = 9000 }.faults.first?.message.contains("packets of 9000") == true)
  }

  /// A move keeps the old network as a temporary link, and its faults may be the reason to move.
  @Test func whatTheClusterAlreadyHasIsNoFault() {
    #expect(trial(oldLatency: 20) { _ in }.faults == [])
    #expect(trial { ($0.remoteAddress, $0.echo) = ("10.0.0.2", lossy) }.faults == [])
  }

  @Test func aLinkThatDoesNotConnectIsExplainedWithItsPort() {
    let failure = Verification.Failure.linkDown(LinkNumber(rawValue: 1), to: Self.dos)
    let blocked = trial { $0.isConnected = false }.explanation(of: failure)
    #expect(
      blocked == ": 10.0.1.2 responds, but not on UDP port 5406; open that port in the firewalls "
        + "on and between the nodes")
    let dead = trial { ($0.isConnected, $0.echo) = (false, nil) }.explanation(of: failure)
    #expect(dead.hasPrefix(": no response from 10.0.1.2, UDP port 5406"))
  }
}
