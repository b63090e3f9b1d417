import Dispatch
import Synchronization

/// Runs blocking work on a thread of its own, and suspends the caller until it has ended.
///
/// The work must stay out of Swift's thread pool: it starts programs, which needs a free thread there.
func onOwnThread<Value: Sendable, Failure>(
  _ work: @escaping @Sendable () throws(Failure) -> Value
) async throws(Failure) -> Value {
  let result = await withCheckedContinuation { continuation in
    // A queue of its own gets a thread at once, however many others wait.
    DispatchQueue(label: "corosync-edit.call").async {
      continuation.resume(returning: Result(catching: work))
    }
  }
  return try result.get()
}

/// Runs a change on a thread of its own, with an observer that interrupts it if the task is cancelled.
func onOwnThread<Value: Sendable>(
  observedBy base: any EditObserver,
  _ work: @escaping @Sendable (any EditObserver) throws(SafeEditError) -> Value
) async throws(SafeEditError) -> Value {
  let observer = CancellableObserver(base)
  let result = await withTaskCancellationHandler {
    await onOwnThread { Result { () throws(SafeEditError) in try work(observer) } }
  } onCancel: {
    observer.cancel()
  }
  return try result.get()
}

private final class CancellableObserver: EditObserver {
  private let base: any EditObserver
  private let isCancelled = Atomic(false)

  init(_ base: any EditObserver) { self.base = base }

  func cancel() { isCancelled.store(true, ordering: .relaxed) }

  var interruption: String? {
    isCancelled.load(ordering: .relaxed) ? "the task was cancelled" : base.interruption
  }

  var showsWaits: Bool { base.showsWaits }

  func confirm(_ plan: ChangePreview) -> Bool { base.confirm(plan) }
  func goOn(with step: SeriesStep) -> Bool { base.goOn(with: step) }
  func report(_ event: EditEvent) { base.report(event) }
}
