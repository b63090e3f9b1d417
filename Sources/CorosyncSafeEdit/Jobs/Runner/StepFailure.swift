/// The reasons why a step of a job failed.
struct StepFailure: Error {
  let reasons: [Objection]

  /// The error if the step was refused before it changed anything that corosync reads.
  private(set) var refusal: SafeEditError?

  /// False if the runner must not try a final step again by itself.
  let allowsRetry: Bool

  init(_ reasons: [Objection], allowsRetry: Bool = true) {
    self.reasons = reasons
    self.allowsRetry = allowsRetry
  }

  init(_ message: String, on node: String = "", advice: String = "") {
    self.init([Objection(node: node, message: message, advice: advice)])
  }

  init(_ message: String, referral: Referral) {
    self.init([Objection(message: message, referral: referral)])
  }

  init(refused error: SafeEditError) {
    self.init(error.reasons)
    refusal = error
  }

  /// The failure as an error of a job that has not begun.
  var error: SafeEditError { refusal ?? .objected(reasons) }
}

/// Calls a function that changes nothing if it fails, as part of a step.
func refusing<Value>(
  _ body: @autoclosure () throws(SafeEditError) -> Value
) throws(StepFailure) -> Value {
  do {
    return try body()
  } catch {
    throw StepFailure(refused: error)
  }
}
