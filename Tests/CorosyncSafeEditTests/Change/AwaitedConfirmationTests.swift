import CorosyncConf
import CorosyncStore
import Testing

@testable import CorosyncSafeEdit

/// An outcome says if its change still waits for a confirmation, whether or not it has succeeded.
struct AwaitedConfirmationTests {
  @Test func anUnconfirmedChangeWaitsEvenIfItsRollbackIsHeld() throws {
    let verified = try TwinBench().setToken()
    let unconfirmed = EditOutcome(.unconfirmed(seconds: 60), verified.edit)
    let held = unconfirmed.withRollbackHeld(
      for: ["quorum would be lost"], after: ["a link is down"])
    let outcomes = [verified, unconfirmed, held].map { ChangeOutcome(file: .single($0)) }
    #expect(outcomes.map(\.awaitsConfirmation) == [false, true, true])
    #expect(outcomes.map(\.isSuccess) == [true, true, false])
    #expect(held.result.nameAndReasons.name == "held")
    #expect(
      held.reasons == ["a link is down", "the rollback is held, because quorum would be lost"])
  }
}
