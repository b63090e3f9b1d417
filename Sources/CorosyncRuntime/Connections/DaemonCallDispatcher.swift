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
    // A thread that is still connecting is kept, because the next operation would wait for the same
    // connection. So a daemon that hangs costs one thread, not one for each operation.
    if progress.wasSent, progress.site?.call.opensConnection == false { try replace(worker) }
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

/// A thread with its own connections, which runs one job after another.
final class DaemonCallWorker: Sendable {
  /// One operation, with the ticket that it shares with its caller.
  struct QueuedCall: Sendable {
    let ticket: DaemonCallProgress
    let body: @Sendable (inout ThreadConnections) -> Void
  }

  private struct Inbox {
    var jobs: [QueuedCall] = []
    var isClosed = false
  }

  private let inbox = Mutex(Inbox())
  private let hasMail: ThreadWakeup

  init() throws(Errno) {
    hasMail = try ThreadWakeup()
    try DetachedThread.start { [self] in work() }
  }

  /// Adds a job; returns false if the worker is closed.
  func submit(_ job: QueuedCall) -> Bool {
    let isTaken = inbox.withLock { inbox in
      guard !inbox.isClosed else { return false }
      inbox.jobs.append(job)
      return true
    }
    if isTaken { hasMail.raise() }
    return isTaken
  }

  /// Ends the thread after its current job, and returns the jobs that were not started.
  ///
  /// The thread closes its connections when the current job returns, however late that is.
  @discardableResult
  func close() -> [QueuedCall] {
    let unbegun = inbox.withLock { inbox in
      let jobs = inbox.jobs
      inbox = Inbox(isClosed: true)
      return jobs
    }
    hasMail.raise()
    return unbegun
  }

  private func work() {
    var session = ThreadConnections()
    while let job = nextJob() {
      if !job.ticket.isAbandoned { job.body(&session) }
    }
  }

  /// Waits for the next job; returns nil when the worker is closed.
  private func nextJob() -> QueuedCall? {
    while true {
      hasMail.wait()
      let (job, isClosed): (QueuedCall?, Bool) = inbox.withLock { inbox in
        let first = inbox.jobs.isEmpty ? nil : inbox.jobs.removeFirst()
        return (first, inbox.isClosed)
      }
      if let job { return job }
      if isClosed { return nil }
    }
  }
}

/// The state that the caller of an operation shares with the thread that runs it.
///
/// No call is started after the caller has given up, and the caller can find out which call was
/// under way.
final class DaemonCallProgress: Sendable {
  /// The progress of an operation.
  struct CallSiteAndFlags {
    var site: CallSite?
    /// True if this call is under way or was answered with anything but "try again".
    var wasSent = false
    fileprivate var isAbandoned = false
  }

  private let progress = Mutex(CallSiteAndFlags())

  var isAbandoned: Bool { progress.withLock { $0.isAbandoned } }

  /// Records that `site` is about to be called; returns false if the caller has given up.
  func begin(_ site: CallSite) -> Bool {
    progress.withLock { progress in
      guard !progress.isAbandoned else { return false }
      progress.site = site
      progress.wasSent = true
      return true
    }
  }

  /// Records that the daemon refused the last call because it was busy.
  func wasTurnedAway() {
    progress.withLock { $0.wasSent = false }
  }

  /// Gives up: no call is started from now on.
  func abandon() -> CallSiteAndFlags {
    progress.withLock { progress in
      progress.isAbandoned = true
      return progress
    }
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
