import CorosyncStore
import FoundationEssentials
import Synchronization
import SystemPackage

/// A connection that transfers messages, each as one line of JSON.
///
/// One thread can close the channel while another waits for input. The file descriptors then stay
/// open until that wait is over.
final class JSONLineChannel: Sendable {
  /// The error if the other side is gone or does not use the protocol.
  struct ConnectionLost: Error {}

  private struct State {
    /// The input that has arrived, and was not yet returned as a line.
    var bytes: [UInt8] = []

    /// The number of ``bytes`` at the start that were searched, and contain no line end.
    var searchedCount = 0

    /// The number of calls that use the stream now.
    var activeCalls = 0
    var isClosed = false
    var hasReceived = false
  }

  let clock: any StoreClock
  private let stream: any ByteStream
  private let state = Mutex(State())

  init(_ stream: any ByteStream, on machine: any MachineEnvironment = RealMachineEnvironment()) {
    self.stream = stream
    clock = machine.clock
  }

  convenience init(reading input: FileDescriptor, writing output: FileDescriptor) {
    self.init(FileDescriptorStream(input: input, output: output))
  }

  /// True once the other side has sent anything.
  var hasReceived: Bool { state.withLock { $0.hasReceived } }

  /// Closes the connection; further calls do nothing.
  func close() {
    let mustCloseStream = state.withLock { state in
      if state.isClosed { return false }
      state.isClosed = true
      // If calls are active, the last of them closes the stream.
      return state.activeCalls == 0
    }
    if mustCloseStream { stream.close() }
  }

  /// Uses the stream, and closes it afterwards if ``close()`` was called meanwhile.
  private func withStream<Value>(
    _ body: (any ByteStream) throws(ConnectionLost) -> Value
  ) throws(ConnectionLost) -> Value {
    try state.withLock { state throws(ConnectionLost) in
      guard !state.isClosed else { throw ConnectionLost() }
      state.activeCalls += 1
    }
    defer {
      let mustCloseStream = state.withLock { state in
        state.activeCalls -= 1
        return state.isClosed && state.activeCalls == 0
      }
      if mustCloseStream { stream.close() }
    }
    return try body(stream)
  }

  func send(_ message: some Encodable) throws {
    let encoder = JSONEncoder()
    // With sorted keys, the kind of a request stands before its contents.
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let line: [UInt8] = Array(try encoder.encode(message)) + [UInt8(ascii: "\n")]
    try send(line)
  }

  func send(_ bytes: [UInt8]) throws(ConnectionLost) {
    try withStream { stream throws(ConnectionLost) in try stream.write(bytes) }
  }

  /// Returns the next line without its end; nil if none arrives within the limit.
  func line(within limit: Duration) throws(ConnectionLost) -> [UInt8]? {
    let deadline = clock.uptime() + limit
    while true {
      if let line = takeLine() { return line }
      guard try hasInput(within: clock.remaining(until: deadline)) else { return nil }
      try fill()
    }
  }

  /// Returns the next message; nil if none arrives within the limit.
  ///
  /// Other lines, such as the greeting of a login shell, are skipped.
  func message<Message: Decodable & Sendable>(
    _ type: Message.Type, within limit: Duration
  ) throws(ConnectionLost) -> Message? {
    let deadline = clock.uptime() + limit
    let lineCountLimit = 100
    for _ in 0..<lineCountLimit {
      guard let line = try line(within: clock.remaining(until: deadline)) else { return nil }
      if let message = Self.decode(type, from: line) { return message }
    }
    throw ConnectionLost()
  }

  /// Returns the message in a line; nil if the line has no message of this type.
  static func decode<Message: Decodable>(_ type: Message.Type, from line: [UInt8]) -> Message? {
    try? JSONReader.decode(type, from: line)
  }

  /// Waits for input; returns true if there is some or if the connection has ended, false after the
  /// limit.
  func hasInput(within limit: Duration = .zero) throws(ConnectionLost) -> Bool {
    let hasUnsearchedBytes = state.withLock { $0.bytes.count > $0.searchedCount }
    if hasUnsearchedBytes { return true }
    return try withStream { stream throws(ConnectionLost) in try stream.hasInput(within: limit) }
  }

  private func takeLine() -> [UInt8]? {
    state.withLock { state in
      guard let end = state.bytes[state.searchedCount...].firstIndex(of: UInt8(ascii: "\n")) else {
        state.searchedCount = state.bytes.count
        return nil
      }
      let line = Array(state.bytes[..<end])
      state.bytes.removeFirst(end + 1)
      state.searchedCount = 0
      return line
    }
  }

  /// Reads more input; throws at its end, and if a line is too long.
  private func fill() throws(ConnectionLost) {
    let part = try withStream { stream throws(ConnectionLost) in stream.read() }
    guard !part.isEmpty else { throw ConnectionLost() }
    try state.withLock { state throws(ConnectionLost) in
      guard state.bytes.count + part.count <= NodeProtocol.lineLimit else { throw ConnectionLost() }
      state.bytes += part
      state.hasReceived = true
    }
  }
}
