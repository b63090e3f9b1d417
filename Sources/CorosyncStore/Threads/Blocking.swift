import Dispatch
import Synchronization

/// Runs asynchronous work from synchronous code and returns its result.
///
/// The program's main function is synchronous because an asynchronous one starts more slowly.
/// The work needs a free thread of Swift's pool, so not all of these may wait here at once.
/// Another executor would not help, because Subprocess starts tasks of its own in that pool.
/// So the `async` entry points of the libraries leave the pool before they get here.
package func blocking<Value: Sendable, Failure>(
  _ work: @Sendable @escaping () async throws(Failure) -> Value
) throws(Failure) -> Value {
  let outcome = Mutex<Result<Value, Failure>?>(nil)
  let done = DispatchSemaphore(value: 0)
  Task.detached { @Sendable in
    let result: Result<Value, Failure>
    do throws(Failure) {
      result = .success(try await work())
    } catch {
      result = .failure(error)
    }
    outcome.withLock { $0 = result }
    done.signal()
  }
  done.wait()
  guard let result = outcome.withLock({ $0 }) else {
    preconditionFailure("the task ended without a result")
  }
  return try result.get()
}
