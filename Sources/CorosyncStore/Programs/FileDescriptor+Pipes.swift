import Glibc
package import SystemPackage

extension FileDescriptor {
  /// Writes all bytes to a pipe or socket; throws `EPIPE` if its reader is gone.
  ///
  /// The write would also raise SIGPIPE, which ends a program that links this library and has no
  /// handler. So the signal is blocked for this thread meanwhile, and then discarded.
  package func writeAllToPipe(_ bytes: [UInt8]) throws {
    var pipeSignal = sigset_t()
    sigemptyset(&pipeSignal)
    sigaddset(&pipeSignal, SIGPIPE)
    var formerMask = sigset_t()
    pthread_sigmask(SIG_BLOCK, &pipeSignal, &formerMask)
    defer { pthread_sigmask(SIG_SETMASK, &formerMask, nil) }
    do {
      try writeAll(bytes)
    } catch Errno.brokenPipe {
      var noWait = timespec()
      sigtimedwait(&pipeSignal, nil, &noWait)
      throw Errno.brokenPipe
    }
  }

  /// Returns the read end of a pipe that delivers these bytes; the caller closes it.
  static func pipe(delivering bytes: [UInt8]) throws -> FileDescriptor {
    let (readEnd, writeEnd) = try pipe()
    do {
      try DetachedThread.start {
        // A program need not read its input; its exit status says if that was a failure.
        try? writeEnd.writeAllToPipe(bytes)
        try? writeEnd.close()
      }
    } catch {
      try? readEnd.close()
      try? writeEnd.close()
      throw error
    }
    return readEnd
  }
}
