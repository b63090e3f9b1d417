public import CorosyncStore

// These are no overloads, because asynchronous callers of the blocking forms would stop compiling.

extension SafeEditor {
  /// The asynchronous form of ``live(path:command:options:observer:)``.
  public static func liveAsync(
    path: String? = nil, command: String, options: EditOptions = EditOptions(),
    observer: any EditObserver = SilentObserver()
  ) async throws(StoreError) -> SafeEditor {
    try await onOwnThread { () throws(StoreError) in
      try live(path: path, command: command, options: options, observer: observer)
    }
  }

  /// The asynchronous form of ``apply(_:allowing:)-(EditRequest,_)``.
  ///
  /// Cancelling the task acts as Ctrl-C does: an unverified change is rolled back, and a series pauses.
  /// The call returns only after that. It throws ``SafeEditError/interrupted(_:)`` if nothing was written yet.
  public func applyAsync(_ request: EditRequest, allowing methods: ChangeMethods = [])
    async throws(SafeEditError) -> ChangeOutcome
  {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).apply(request, allowing: methods)
    }
  }

  /// The asynchronous form of ``recoverAll(_:)``.
  public func recoverAllAsync(_ direction: SeriesDirection = .onward) async throws(SafeEditError)
    -> RecoveryOutcome
  {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).recoverAll(direction)
    }
  }

  /// The asynchronous form of ``recover(isKeeping:)``.
  public func recoverAsync(isKeeping: Bool = false) async throws(SafeEditError) -> [Recovery] {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).recover(isKeeping: isKeeping)
    }
  }

  /// The asynchronous form of ``resume(_:_:)``; cancelling the task pauses the series.
  public func resumeAsync(_ series: ChangeSeries, _ direction: SeriesDirection)
    async throws(SafeEditError) -> SeriesOutcome
  {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).resume(series, direction)
    }
  }

  /// The asynchronous form of ``decide(_:)``.
  public func decideAsync(_ decision: UserDecision) async throws(SafeEditError) -> JournalEntry? {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).decide(decision)
    }
  }

  private func observed(by observer: any EditObserver) -> SafeEditor {
    SafeEditor(store: store, cluster: context.daemon, options: options, observer: observer)
      .acting(as: role)
  }
}

extension JobRunner {
  /// The asynchronous form of ``run(_:)``; cancelling the task rolls the job back while that is possible.
  public func runAsync(_ job: ClusterJob) async throws(SafeEditError) -> JobOutcome {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).run(job)
    }
  }

  /// The asynchronous form of ``resume(_:)``.
  public func resumeAsync(_ direction: SeriesDirection = .onward) async throws(SafeEditError)
    -> JobOutcome?
  {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).resume(direction)
    }
  }

  /// The asynchronous form of ``repair(from:)``; once it has begun, a repair runs to its end.
  public func repairAsync(from node: String? = nil) async throws(SafeEditError) -> RepairOutcome {
    try await onOwnThread(observedBy: observer) { observer throws(SafeEditError) in
      try observed(by: observer).repair(from: node)
    }
  }

  private func observed(by observer: any EditObserver) -> JobRunner {
    var runner = self
    runner.observer = observer
    return runner
  }
}

extension Doctor {
  /// The asynchronous form of ``examine(_:)``; it takes some seconds, even if the task is cancelled.
  public func examineAsync(_ name: String? = nil) async throws(Failure) -> DoctorReport {
    try await onOwnThread { () throws(Failure) in try examine(name) }
  }
}
