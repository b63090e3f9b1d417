import Testing

@testable import CorosyncSafeEdit

struct FailureAccountTests {
  @Test(arguments: [
    ("uno: refused", "uno: refused", "the rollback failed for the same reason"),
    ("uno: refused", "uno: hangs (also on dos)", "the rollback failed: uno: hangs (also on dos)"),
  ])
  func `a failed rollback names only a new cause`(reason: String, failure: String, told: String) {
    let account = FailureAccount(ofRollbackFor: [reason], failures: [failure], nextStep: .verify)
    #expect(account.causes.map(\.message) == [told])
  }
}
