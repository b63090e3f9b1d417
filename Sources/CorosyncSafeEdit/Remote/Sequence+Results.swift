extension Sequence {
  /// Returns the values and the errors of results, each in their order.
  func valuesAndErrors<Value, Failure>() -> ([Value], [Failure])
  where Element == Result<Value, Failure> {
    reduce(into: ([], [])) { all, result in
      switch result {
      case .success(let value): all.0.append(value)
      case .failure(let error): all.1.append(error)
      }
    }
  }

  /// Returns the errors of results.
  func failures<Value>() -> [Objection] where Element == Result<Value, Objection> {
    valuesAndErrors().1
  }
}
