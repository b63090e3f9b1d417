import CorosyncConf

/// An uncertain outcome as it is told: each cause once, then the state, then one command.
package struct FailureAccount: Sendable {
  /// What the user has to do next.
  package enum Continuation: Sendable {
    case doctor
    case recover

    /// The guards end the change, and the user checks their result.
    case verify

    /// `recover` continues the move of renumbered nodes, whoever is offline.
    case continueMove
  }

  /// The causes that no event has reported yet.
  package var causes: [Objection]

  /// What the nodes have and will do, one clause each.
  package var state: [String] = []
  package var nextStep: Continuation

  /// True if the user has stopped the work, so that nothing has to be fixed first.
  package var isInterruption = false

  /// True if a write has failed, and may have replaced the file nevertheless.
  package var isContentUnknown = false
}

extension FailureAccount {
  init(_ reasons: [String], state: [String] = [], nextStep: Continuation) {
    self.init(
      causes: reasons.uniqued().map { Objection(message: $0) }, state: state, nextStep: nextStep)
  }

  /// Describes a rollback that has begun for the `reported` reasons, and has failed.
  init(
    ofRollbackFor reported: [String], failures: [String], state: [String] = [],
    nextStep: Continuation
  ) {
    let new = failures.filter { !reported.contains($0) }.map { "the rollback failed: \($0)" }
    let repetition = failures.isEmpty ? [] : ["the rollback failed for the same reason"]
    self.init(new.isEmpty ? repetition : new, state: state, nextStep: nextStep)
  }
}

extension EditOutcome {
  /// The account of an uncertain outcome, or of a held rollback; nil for other results.
  package var failureAccount: FailureAccount? {
    if isRollbackHeld { return detailedAccount }
    guard case .uncertain(let reasons) = result else { return nil }
    return detailedAccount ?? FailureAccount(reasons, nextStep: .doctor)
  }

  func explained(by account: FailureAccount?) -> EditOutcome {
    var outcome = self
    outcome.detailedAccount = account
    return outcome
  }
}
