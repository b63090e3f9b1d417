import CorosyncConf
import Glibc
package import Subprocess
package import SystemPackage

/// A program to run on this machine within a time limit.
///
/// timeout(1) enforces the limit, so that the program and its children are ended even if this
/// process dies first. Ctrl-C does not reach them. The program runs in the C locale, because its
/// output is parsed.
package struct ExternalProgram: Sendable {
  /// The standard input of a program.
  package enum Input: Sendable {
    case none
    case bytes([UInt8])
    /// An open file, which the caller closes.
    case file(FileDescriptor)
  }

  /// The exit status and the output of a program that has ended.
  package struct Result: Sendable {
    /// The exit status as a shell reports it: 128 plus the number of a fatal signal.
    package let status: Int32
    package let output: [UInt8]
    package let errors: String

    package init(_ status: Int32, output: [UInt8] = [], errors: String) {
      self.status = status
      self.output = output
      self.errors = errors
    }

    package var isSuccess: Bool { status == 0 }
    package var text: String { String(decoding: output, as: UTF8.self) }

    /// The last line of the error output that is not blank; nil if there is none.
    package var lastError: String? { errors.lastLine }
  }

  /// The reason why a program has no exit status.
  package enum Failure: Error, Hashable, CustomStringConvertible {
    case notInstalled(String)
    case notRun(String, reason: String)
    /// The program was ended, after it had printed `output`.
    case timedOut(String, seconds: Int, output: [UInt8])

    package var description: String {
      switch self {
      case .notInstalled(let name): "\(escaped(name)) is not installed"
      case .notRun(let name, let reason): "\(escaped(name)) can't be run: \(escaped(reason))"
      case .timedOut(let name, let seconds, _): "\(escaped(name)) timed out after \(seconds) s"
      }
    }
  }

  /// The path of the program, or its name in the `PATH`.
  private let name: String
  private let arguments: [String]
  private let input: Input

  /// The time limit in seconds.
  private let limit: Int

  /// The size limit of the standard output, in bytes; memory is taken only as the output arrives.
  package var outputLimit = 1 << 20

  /// Gets the standard output piece by piece, in place of ``Result/output``, and without a limit.
  package var outputReader: (@Sendable ([UInt8]) -> Void)?

  /// The environment variables that the program gets besides those of this process.
  package var variables: [String: String] = [:]

  package init(_ name: String, _ arguments: [String], input: Input = .none, limit: Int = 5) {
    self.name = name
    self.arguments = arguments
    self.input = input
    self.limit = limit
  }

  /// Runs the program and waits for its end.
  package func run() throws(Failure) -> Result { try blocking { await outcome() }.get() }

  /// Runs the program; returns nil unless it ends in time with the status 0.
  package func successfulRun() -> Result? { (try? run()).flatMap { $0.isSuccess ? $0 : nil } }

  /// Runs the program from asynchronous code.
  package func outcome() async -> Swift.Result<Result, Failure> {
    guard let file = name.contains("/") ? name : path(ofProgram: name) else {
      return .failure(.notInstalled(name))
    }
    let deadline = ContinuousClock.now + .seconds(limit)
    do {
      let result =
        switch input {
        case .none: try await start(file, .none)
        case .bytes(let bytes): try await start(file, reading: bytes)
        case .file(let input):
          try await start(file, .fileDescriptor(input, closeAfterSpawningProcess: false))
        }
      // The clock shows a timeout, not the status: that differs between the implementations of
      // timeout(1), and with the signal that ended the program.
      let hasTimedOut = !result.isSuccess && ContinuousClock.now >= deadline
      if hasTimedOut { return .failure(.timedOut(name, seconds: limit, output: result.output)) }
      return .success(result)
    } catch {
      return .failure(.notRun(name, reason: "\(error)"))
    }
  }

  /// Subprocess could write the bytes itself, but would raise SIGPIPE if the program ended early.
  private func start(_ file: String, reading bytes: [UInt8]) async throws -> Result {
    let pipe = try FileDescriptor.pipe(delivering: bytes)
    defer { try? pipe.close() }
    return try await start(file, .fileDescriptor(pipe, closeAfterSpawningProcess: false))
  }

  private func start(_ file: String, _ input: some InputProtocol) async throws -> Result {
    // Python's gettext, which translates ufw, follows LANGUAGE even in the C locale.
    var added: [Environment.Key: String?] = ["LC_ALL": "C", "LANGUAGE": nil]
    for (name, value) in variables { added[Environment.Key(stringLiteral: name)] = value }
    // Subprocess would reserve the whole limit in advance if it collected the output.
    let result = try await Subprocess.run(
      .path(Self.timeout), arguments: Arguments(["-k", "5", "\(limit)", file] + arguments),
      environment: .inherit.updating(added), input: input,
      output: .sequence, error: .string(limit: 1 << 16)
    ) { execution in
      try await collect(execution.standardOutput)
    }
    return Result(
      result.terminationStatus.code, output: result.closureResult, errors: result.standardError)
  }

  private func collect(_ output: SubprocessOutputSequence) async throws -> [UInt8] {
    var bytes: [UInt8] = []
    for try await part in output {
      if let outputReader {
        outputReader(part.withUnsafeBytes { Array($0) })
        continue
      }
      guard part.count <= outputLimit - bytes.count else { throw TooMuchOutput(limit: outputLimit) }
      part.withUnsafeBytes { bytes.append(contentsOf: $0) }
    }
    return bytes
  }

  private struct TooMuchOutput: Error, CustomStringConvertible {
    let limit: Int

    var description: String { "its output exceeds \(limit) bytes" }
  }

  /// The path of timeout(1).
  static var timeout: FilePath { FilePath(path(ofProgram: "timeout") ?? "/usr/bin/timeout") }

  /// Runs a program in which the user types, and which has no time limit for that reason.
  ///
  /// - Returns: The exit status, as in ``Result/status``.
  package static func runOnTerminal(
    _ name: String, _ arguments: [String], output: FileDescriptor = .standardOutput
  ) throws -> Int32 {
    try blocking {
      try await Subprocess.run(
        name.contains("/") ? .path(FilePath(name)) : .name(name),
        arguments: Arguments(arguments),
        input: .fileDescriptor(.standardInput, closeAfterSpawningProcess: false),
        output: .fileDescriptor(output, closeAfterSpawningProcess: false),
        error: .fileDescriptor(.standardError, closeAfterSpawningProcess: false)
      ).terminationStatus.code
    }
  }
}

extension TerminationStatus {
  /// The status as a shell reports it.
  package var code: Int32 {
    switch self {
    case .exited(let code): code
    case .signaled(let signal): 128 + signal
    }
  }
}

extension String {
  /// The last line that is not blank; nil if there is none.
  package var lastLine: String? {
    split(whereSeparator: \.isNewline).last { !$0.allSatisfy(\.isWhitespace) }.map { String($0) }
  }
}

/// True if ``path(ofProgram:)`` finds a program.
package func isInstalled(_ program: String) -> Bool { path(ofProgram: program) != nil }

/// The directories that cron's `PATH` lacks; corosync and Pacemaker's tools are installed there.
private let systemDirectories: [Substring] = [
  "/usr/local/bin", "/usr/local/sbin", "/usr/sbin", "/sbin",
]

/// The path of a program in the `PATH`, or else in the system directories; nil if there is none.
package func path(ofProgram name: String) -> String? {
  // A relative entry would let the working directory decide what root runs.
  let folders = (variable("PATH") ?? "/usr/bin:/bin").split(separator: ":").filter {
    $0.first == "/"
  }
  return (folders + systemDirectories).lazy.map { "\($0)/\(name)" }.first { access($0, X_OK) == 0 }
}
