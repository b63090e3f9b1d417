import CXattr
import Glibc
import Synchronization
package import SystemPackage

/// Wakes one thread from another; calls of `raise` are counted, so that none is lost.
///
/// This is not a semaphore from Dispatch: on Linux those measure their time limit by the time of
/// day, so setting the clock back would make a wait longer.
package final class ThreadWakeup: Sendable {
  private let descriptor: Int32
  private let isClosed = Atomic(false)

  package init() throws(Errno) {
    descriptor = eventfd(0, Int32(EFD_SEMAPHORE | EFD_CLOEXEC))
    guard descriptor >= 0 else { throw Errno(rawValue: errno) }
  }

  deinit { close() }

  /// Closes the descriptor without waiting for `deinit`.
  ///
  /// No thread may call `raise` or `wait` afterwards; this is not checked.
  func close() {
    if !isClosed.exchange(true, ordering: .acquiringAndReleasing) { Glibc.close(descriptor) }
  }

  package func raise() {
    var one: UInt64 = 1
    while write(descriptor, &one, MemoryLayout<UInt64>.size) < 0, errno == EINTR {}
  }

  package func wait() {
    var count: UInt64 = 0
    while read(descriptor, &count, MemoryLayout<UInt64>.size) < 0, errno == EINTR {}
  }

  /// Waits until `raise` has been called; returns false if the deadline passes first.
  ///
  /// Unlike `wait()`, this does not lower the count, so the next wait returns at once too.
  func wait(until deadline: ContinuousClock.Instant) -> Bool {
    PolledDescriptor(number: descriptor).waitForInput(until: deadline)
  }
}

/// A file descriptor that belongs to other code and is only polled here.
package struct PolledDescriptor {
  private let number: Int32

  package init(number: Int32) { self.number = number }

  /// True if the other end of the connection is still open.
  package var isConnected: Bool {
    var descriptor = pollfd(fd: number, events: Int16(POLLIN), revents: 0)
    guard poll(&descriptor, 1, 0) >= 0 else { return errno == EINTR }
    return descriptor.revents & Int16(POLLHUP | POLLERR | POLLNVAL) == 0
  }

  /// Waits until there is something to read or the connection is lost.
  ///
  /// Returns false if the deadline passes first. With a deadline in the past, data that is already
  /// there is still found.
  package func waitForInput(until deadline: ContinuousClock.Instant) -> Bool {
    while true {
      let remaining = max(.zero, deadline - .now)
      let milliseconds = min(remaining / .milliseconds(1), 3_600_000).rounded(.up)
      var descriptor = pollfd(fd: number, events: Int16(POLLIN), revents: 0)
      if poll(&descriptor, 1, Int32(milliseconds)) > 0 { return true }
      if remaining == .zero { return false }
    }
  }
}
