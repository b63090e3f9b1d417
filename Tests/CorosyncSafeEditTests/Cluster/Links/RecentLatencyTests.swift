import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The latency of the last seconds, where only corosync's own pings are answered.
struct RecentLatencyTests {
  /// Returns knet's counters after answers that took these times, in microseconds.
  private func counters(after times: [UInt64]) -> LinkCounters {
    var (average, samples): (UInt64, UInt64) = (0, 0)
    for time in times {
      samples = min(samples + 1, 2048)
      average = (average * (samples - 1) + time) / samples
    }
    return LinkCounters(
      link: ClusterState.Link(peer: 2, number: 0, isConnected: true), latency: average,
      latencySamples: samples, pongsReceived: UInt64(times.count))
  }

  /// Returns the problems that `doctor` finds if it watches three answers after some earlier ones.
  private func problems(earlier: [UInt64], now: UInt64) -> [String] {
    let after = counters(after: earlier + [now, now, now])
    var answers = DiagnosisTests.Answers()
    answers.pathsOfTres { path in
      path.echo = ICMPPingStatistics(sent: 60)
      path.averageLatency = after.latency.map { Double($0) / 1000 }
      path.recentLatency = after.latency(since: counters(after: earlier))
    }
    return answers.report.causes.map(\.id)
  }

  @Test func `the late answers after a mended cable make no slow link`() {
    #expect(problems(earlier: [300, 300, 1_400_000, 700_000, 300], now: 300) == [])
  }

  @Test func `a link that was slow for an hour is not slow any more`() {
    #expect(problems(earlier: Array(repeating: 200_000, count: 5000), now: 300) == [])
  }

  @Test(arguments: [4, 5000]) func `a link that is still slow is named`(count: Int) {
    #expect(problems(earlier: Array(repeating: 80_000, count: count), now: 80_000) == ["link-slow"])
  }

  @Test func `without a new answer, or after the counters were cleared, nothing is known`() {
    let earlier = counters(after: [80_000, 80_000])
    #expect(earlier.latency(since: earlier) == nil)
    #expect(counters(after: [80_000]).latency(since: earlier) == nil)
  }
}
