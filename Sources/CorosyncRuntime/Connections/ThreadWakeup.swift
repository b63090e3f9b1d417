#if Runtime
import CCorosync
import Glibc
import Synchronization

/// Wakes one thread from another; calls of `raise` are counted, so that none is lost.
///
/// This is not a semaphore from Dispatch: on Linux those measure their time limit by the time of
/// day, so setting the clock back would make a wait longer.
final class ThreadWakeup: Sendable {
  private let descriptor: Int32
  private let isClosed = Atomic(false)

  init() throws(RuntimeError) {
    descriptor = eventfd(0, Int32(EFD_SEMAPHORE | EFD_CLOEXEC))
    guard descriptor >= 0 else { throw .outOfResources(errno: errno) }
  }

  deinit { close() }

  /// Closes the descriptor without waiting for `deinit`.
  ///
  /// No thread may call `raise` or `wait` afterwards; this is not checked.
  func close() {
    if !isClosed.exchange(true, ordering: .acquiringAndReleasing) { Glibc.close(descriptor) }
  }

  func raise() {
    var one: UInt64 = 1
    while write(descriptor, &one, MemoryLayout<UInt64>.size) < 0, errno == EINTR {}
  }

  func wait() {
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
struct PolledDescriptor {
  let number: Int32

  /// True if the other end of the connection is still open.
  var isConnected: Bool {
    var descriptor = pollfd(fd: number, events: Int16(POLLIN), revents: 0)
    guard poll(&descriptor, 1, 0) >= 0 else { return errno == EINTR }
    return descriptor.revents & Int16(POLLHUP | POLLERR | POLLNVAL) == 0
  }

  /// Waits until there is something to read or the connection is lost.
  ///
  /// Returns false if the deadline passes first. With a deadline in the past, data that is already
  /// there is still found.
  func waitForInput(until deadline: ContinuousClock.Instant) -> Bool {
    while true {
      let remaining = max(.zero, deadline - .now)
      let milliseconds = min(remaining / .milliseconds(1), 3_600_000).rounded(.up)
      var descriptor = pollfd(fd: number, events: Int16(POLLIN), revents: 0)
      if poll(&descriptor, 1, Int32(milliseconds)) > 0 { return true }
      if remaining == .zero { return false }
    }
  }
}

/// Starts detached threads.
enum DetachedThread {
  /// The stack size of each thread, 4 MiB; the client libraries' `*_dispatch` functions need 1 MiB.
  private static let stackSize = 4 << 20

  private final class Entry {
    let body: @Sendable () -> Void

    init(_ body: @escaping @Sendable () -> Void) {
      self.body = body
    }
  }

  /// Runs `body` on a new thread that blocks all POSIX signals except those of a crash.
  static func start(_ body: @escaping @Sendable () -> Void) throws(RuntimeError) {
    var attributes = pthread_attr_t()
    pthread_attr_init(&attributes)
    defer { pthread_attr_destroy(&attributes) }
    pthread_attr_setstacksize(&attributes, stackSize)
    pthread_attr_setdetachstate(&attributes, Int32(PTHREAD_CREATE_DETACHED))

    // A signal would interrupt the library's waits, so signals are left to the program's other
    // threads.
    var blocked = sigset_t()
    sigfillset(&blocked)
    for signal in [SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGTRAP, SIGABRT] {
      sigdelset(&blocked, signal)
    }
    var previous = sigset_t()
    pthread_sigmask(SIG_BLOCK, &blocked, &previous)
    defer { pthread_sigmask(SIG_SETMASK, &previous, nil) }

    let entry = Unmanaged.passRetained(Entry(body))
    var thread = pthread_t()
    let failure = pthread_create(&thread, &attributes, run, entry.toOpaque())
    guard failure == 0 else {
      entry.release()
      throw .outOfResources(errno: failure)
    }
  }

  private static let run: @convention(c) (UnsafeMutableRawPointer?) -> UnsafeMutableRawPointer? = {
    guard let pointer = $0 else { return nil }
    Unmanaged<Entry>.fromOpaque(pointer).takeRetainedValue().body()
    return nil
  }
}
#endif
