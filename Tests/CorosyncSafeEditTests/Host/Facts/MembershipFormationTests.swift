import Testing

@testable import CorosyncSafeEdit

struct MembershipFormationTests {
  @Test(arguments: [0, 1, 7] as [UInt64], [(0, false), (600, false), (4000, true)])
  func `the uptime does not make the token overdue`(wraps: UInt64, token: (Int, Bool)) {
    let (silence, isOverdue) = token
    let reported = wraps << 32 + UInt64(silence)
    #expect(MembershipFormation.isTokenOverdue(reportedSilence: reported, hold: 560) == isOverdue)
  }
}
