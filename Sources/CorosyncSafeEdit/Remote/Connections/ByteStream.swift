import CorosyncStore
import Glibc
import SystemPackage

/// A connection that transfers bytes between two programs.
protocol ByteStream: Sendable {
  /// Waits for input; returns true if there is some or if the connection has ended, false after the
  /// limit.
  func hasInput(within limit: Duration) throws(JSONLineChannel.ConnectionLost) -> Bool

  /// Returns the available bytes; empty at the end.
  func read() -> [UInt8]
  func write(_ bytes: [UInt8]) throws(JSONLineChannel.ConnectionLost)

  /// Closes the connection; must be called only once.
  func close()
}

/// A stream over pipes or a socket.
struct FileDescriptorStream: ByteStream {
  let input: FileDescriptor
  let output: FileDescriptor

  func hasInput(within limit: Duration) throws(JSONLineChannel.ConnectionLost) -> Bool {
    var wanted = pollfd(fd: input.rawValue, events: Int16(POLLIN), revents: 0)
    let deadline = ContinuousClock.now + limit
    while true {
      let left = deadline.remaining.components
      let milliseconds = left.seconds * 1000 + left.attoseconds / 1_000_000_000_000_000
      let count = poll(&wanted, 1, Int32(clamping: milliseconds))
      if count >= 0 { return count > 0 }
      guard errno == EINTR else { throw JSONLineChannel.ConnectionLost() }
    }
  }

  func read() -> [UInt8] {
    [UInt8](unsafeUninitializedCapacity: 1 << 16) { buffer, count in
      count = (try? input.read(into: UnsafeMutableRawBufferPointer(buffer))) ?? 0
    }
  }

  func write(_ bytes: [UInt8]) throws(JSONLineChannel.ConnectionLost) {
    do {
      try output.writeAllToPipe(bytes)
    } catch {
      throw JSONLineChannel.ConnectionLost()
    }
  }

  func close() {
    try? input.close()
    if output != input { try? output.close() }
  }
}

extension ContinuousClock.Instant {
  /// The time until this instant; zero if it has passed.
  var remaining: Duration { max(.zero, ContinuousClock.now.duration(to: self)) }
}
