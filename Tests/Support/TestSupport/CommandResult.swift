/// The result of a program that has ended.
public struct CommandResult: Sendable {
  /// The exit code; nil if a signal ended the program.
  public let status: Int32?

  /// The number of the signal that ended the program; nil if it ended by itself.
  public let signal: Int32?

  /// The standard output.
  public let outputBytes: [UInt8]

  /// The standard error.
  public let errorBytes: [UInt8]

  public var output: String { String(decoding: outputBytes, as: UTF8.self) }
  public var errors: String { String(decoding: errorBytes, as: UTF8.self) }

  /// The lines of the standard output, without line ends.
  public var lines: [String] { Self.lines(of: outputBytes) }

  /// The standard output and the standard error together.
  public var everything: [UInt8] { outputBytes + errorBytes }

  /// Makes the result from a status that waitpid(2) returned.
  init(waitStatus: Int32, outputBytes: [UInt8], errorBytes: [UInt8]) {
    let number = waitStatus & 0x7F
    status = number == 0 ? (waitStatus >> 8) & 0xFF : nil
    signal = number == 0 ? nil : number
    self.outputBytes = outputBytes
    self.errorBytes = errorBytes
  }

  static func lines(of output: [UInt8]) -> [String] {
    String(decoding: output, as: UTF8.self).split(separator: "\n").map(String.init)
  }
}

extension CommandResult: CustomStringConvertible {
  /// The whole result, for the message of a failed expectation.
  public var description: String {
    let end = status.map { "status \($0)" } ?? "signal \(signal ?? 0)"
    return "\(end), output \"\(output)\", errors \"\(errors)\""
  }
}
