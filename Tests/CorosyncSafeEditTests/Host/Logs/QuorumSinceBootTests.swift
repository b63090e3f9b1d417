import Testing

@testable import CorosyncSafeEdit

struct QuorumSinceBootTests {
  private static let boot = 1_800_000_000.0
  private static let alone = "[QUORUM] Sync joined[1]: 4"
  private static let quorate =
    "[QUORUM] This node is within the primary component and will provide service."

  /// Each line comes with its seconds after the boot, as does the beginning of the log.
  private func verdict(_ lines: [(Int, String)]?, beginning: Double = -100) -> Bool? {
    let texts = lines?.map { "\(Int(Self.boot) + $0).000000 cuatro corosync[7]:   \($1)" }
    return QuorumSinceBoot.verdict(
      of: [LogExcerpt(lines: CountedLogLines(texts ?? []), beginning: Self.boot + beginning)],
      LocalDateTime(seconds: Self.boot), now: LocalDateTime(seconds: Self.boot + 9000))
  }

  @Test func onlyThisBootCounts() {
    #expect(verdict([(-50, Self.quorate), (20, Self.alone)]) == false)
    #expect(verdict([(20, Self.alone), (21, Self.quorate), (900, Self.alone)]) == true)
  }

  @Test func aLogThatMayLackTheLineProvesNothing() {
    #expect(verdict(nil) == nil)
    #expect(verdict([(-50, Self.alone)]) == nil)
    #expect(verdict([(900, Self.alone)], beginning: 800) == nil)
  }
}
