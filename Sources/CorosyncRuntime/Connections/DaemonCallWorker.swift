#if Runtime
import CorosyncStore
import Synchronization
import SystemPackage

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
#endif
