extension Sequence {
  /// Returns the values and the errors of results, each in their order.
  func valuesAndErrors<Value, Failure>() -> (values: [Value], errors: [Failure])
  where Element == Result<Value, Failure> {
    var values: [Value] = []
    var errors: [Failure] = []
    for result in self {
      switch result {
      case .success(let value): values.append(value)
      case .failure(let error): errors.append(error)
      }
    }
    return (values, errors)
  }

  /// Returns the errors of results.
  func failures<Value>() -> [Objection] where Element == Result<Value, Objection> {
    valuesAndErrors().errors
  }
}
