public import CorosyncConf

/// The calls that each do a part of the work of `apply`.
extension SafeEditor {
  /// Applies operations in order, and has the cluster load the result.
  ///
  /// - Returns: The result, which includes problems after the file was replaced.
  /// - Throws: ``SafeEditError`` if the file was not replaced.
  @available(*, deprecated, message: "use apply(_:allowing:)")
  public func change(_ operations: any EditOperation...) throws(SafeEditError) -> EditOutcome {
    try run(request(for: operations))
  }

  /// Makes a change that needs no ``ChangeMethods``.
  ///
  /// - Parameter request: The change.
  /// - Returns: The result, which includes problems after the file was replaced.
  /// - Throws: ``SafeEditError`` if the file was not replaced.
  @available(*, deprecated, message: "use apply(_:allowing:)")
  public func run(_ request: EditRequest) throws(SafeEditError) -> EditOutcome {
    guard let file = try applyAttended(request, allowing: []).file else {
      preconditionFailure("only a restart can take the place of the change")
    }
    return file.withoutSteps
  }

  /// Makes a change in steps, each only after the cluster runs the one before.
  ///
  /// Returns nil if the change needs no ``ChangeMethods/steps``. An unfinished series with the same
  /// result is continued. Throws ``SafeEditError`` if nothing was written.
  @available(*, deprecated, message: "use apply(_:allowing:) with .steps")
  public func runInSteps(_ request: EditRequest) throws(SafeEditError) -> SeriesOutcome? {
    let unfinished = UnattendedChange(context: context, methods: .steps)
    if let outcome = try unfinished.continueSeries(of: request) { return outcome }
    let attempt = ChangeAttempt(origin: .agreedWork, scope: .allMembers)
    let members = try ObservedMembers.observe(for: request, allowing: .steps, attempt, context)
    guard try ChangePlan.linkSteps(of: members.situation.edit) != nil,
      case .series(let outcome) = try applyAttended(request, allowing: .steps).file
    else { return nil }
    return outcome
  }
}
