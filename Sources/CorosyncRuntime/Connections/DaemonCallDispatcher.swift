#if Runtime
import CorosyncStore
import Synchronization
import SystemPackage

/// Runs operations on a separate thread, so that callers can give up on them.
///
/// The client libraries wait for the daemon without a limit. If a caller's deadline passes, the
/// thread is left behind with its connections, and the next operation gets a new thread.
final class DaemonCallDispatcher: Sendable {
  private let worker = Mutex<DaemonCallWorker?>(nil)

  deinit {
    worker.withLock { _ = $0?.close() }
  }

  /// Runs `operation`, and waits for its result until the deadline.
  ///
  /// If the wait takes long, the user gets a notice, unless `isQuiet` is true.
  func perform<Value: Sendable>(
    within limit: Duration, isQuiet: Bool = false,
    _ operation:
      @escaping @Sendable (inout ThreadConnections, DaemonCallPolicy) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    let deadline = ContinuousClock.Instant.after(limit)
    let reply = try allocating(ThreadReply<Result<Value, RuntimeError>>())
    let policy = DaemonCallPolicy(ticket: DaemonCallProgress(), deadline: deadline)
    let job = DaemonCallWorker.QueuedCall(ticket: policy.ticket) { session in
      reply.deliver(Result { () throws(RuntimeError) in try operation(&session, policy) })
    }
    let worker = try submit(job)
    if !isQuiet {
      let notice = min(deadline, .after(LongWaitNotice.patience))
      if let result = reply.wait(until: notice) { return try result.get() }
      if notice < deadline { LongWaitNotice.tell(["corosync"]) }
    }
    if let result = reply.wait(until: deadline) { return try result.get() }
    let progress = policy.ticket.abandon()
    if progress.wasSent, let site = progress.site, !site.call.keepsThread {
      try replace(worker)
    }
    throw .deadlinePassed(site: progress.site, wasSent: progress.wasSent)
  }

  private func submit(_ job: DaemonCallWorker.QueuedCall) throws(RuntimeError) -> DaemonCallWorker {
    try worker.withLock { (current) throws(RuntimeError) -> DaemonCallWorker in
      if let existing = current, existing.submit(job) { return existing }
      let fresh = try allocating(DaemonCallWorker())
      _ = fresh.submit(job)
      current = fresh
      return fresh
    }
  }

  /// Abandons the thread of `hanging`; the waiting operations of other callers move to a new
  /// thread.
  private func replace(_ hanging: DaemonCallWorker) throws(RuntimeError) {
    let stranded = worker.withLock { current -> [DaemonCallWorker.QueuedCall] in
      if current === hanging { current = nil }
      return hanging.close()
    }
    for job in stranded where !job.ticket.isAbandoned { _ = try submit(job) }
  }
}

/// Makes a thread or a descriptor, and turns a failure into ``RuntimeError/outOfResources(errno:)``.
private func allocating<Value>(
  _ make: @autoclosure () throws(Errno) -> Value
) throws(RuntimeError) -> Value {
  do {
    return try make()
  } catch {
    throw .outOfResources(errno: error.rawValue)
  }
}
#endif
