import CorosyncSafeEdit

extension ChangeOutcome {
  /// The outcome of a change that was allowed neither steps nor a restart.
  var single: EditOutcome {
    guard case .single(let outcome) = file else { preconditionFailure("the change took steps") }
    return outcome
  }

  /// The outcome of the steps; nil if the change took none.
  var series: SeriesOutcome? {
    if case .series(let outcome) = file { outcome } else { nil }
  }
}
