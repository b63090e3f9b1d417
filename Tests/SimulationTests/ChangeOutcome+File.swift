import CorosyncSafeEdit

extension ChangeOutcome {
  /// The outcome of a change that was allowed neither steps nor a restart.
  var single: EditOutcome {
    guard case .single(let outcome) = file else { preconditionFailure("the change took steps") }
    return outcome
  }
}
