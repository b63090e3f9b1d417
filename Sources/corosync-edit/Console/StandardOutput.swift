import Glibc
import Synchronization
import SystemPackage

/// The standard output of the process, and the first error in writing to it.
enum StandardOutput {
  private static let failure = Mutex<Errno?>(nil)

  private static let isUsed = Atomic(false)

  /// True once the program has tried to write anything.
  static var hasOutput: Bool { isUsed.load(ordering: .relaxed) }

  /// Writes bytes; an error is kept for ``finish()``, so that a change in progress can be
  /// completed.
  static func write(_ bytes: [UInt8]) {
    ProgressLine.end()
    isUsed.store(true, ordering: .relaxed)
    failure.withLock { failure in
      // Nothing is written after an error, because output with a gap could be mistaken for
      // complete.
      if failure != nil { return }
      do {
        try FileDescriptor.standardOutput.writeAll(bytes)
      } catch Errno.brokenPipe {
        CommonSignalSetup.endWithoutReader()
      } catch Errno.ioError where !isFile {
        // The terminal is gone. The exit status tells the result of the change, which continues.
      } catch {
        failure = error as? Errno ?? .ioError
      }
    }
  }

  private static var isFile: Bool {
    var status = stat()
    return fstat(STDOUT_FILENO, &status) == 0 && status.st_mode & S_IFMT == S_IFREG
  }

  /// Throws exit status 2 (`files`) if some output could not be written.
  static func check() throws {
    if failure.withLock({ $0 }) != nil { throw ExitStatus.files.code }
  }

  /// Closes the output, and returns its first error.
  ///
  /// Some file systems report a full disk only when a file is closed.
  static func finish() -> Errno? {
    ProgressLine.end()
    return failure.withLock { failure in
      if close(STDOUT_FILENO) != 0, failure == nil { failure = Errno(rawValue: errno) }
      return failure
    }
  }
}
