import CorosyncStore
import Subprocess
import Synchronization
import SystemPackage

/// A program that this one talks to through pipes.
///
/// The program has its own session, so Ctrl-C and the end of the terminal don't stop it.
final class PipedProcess: Sendable {
  let channel: JSONLineChannel

  /// The way in which the program ended; nil while it runs.
  private let end = Mutex<ExternalProgram.Result?>(nil)

  /// The last line that a login printed before the program started; nil if it printed none.
  let loginMessage = Mutex<String?>(nil)

  /// False for a simulated program, which can be used by one thread only.
  let isReal: Bool

  /// Wraps the channel of a simulated program, whose end is not reported.
  init(_ channel: JSONLineChannel) {
    self.channel = channel
    isReal = false
  }

  /// Starts the program; throws `Errno` if no pipe can be created.
  init(_ executable: Executable, _ arguments: [String]) throws {
    let input = try FileDescriptor.pipe()
    let output = try FileDescriptor.pipe()
    channel = JSONLineChannel(reading: output.readEnd, writing: input.writeEnd)
    isReal = true
    Task.detached { [self] in
      let end: ExternalProgram.Result
      do {
        var options = PlatformOptions()
        options.createSession = true
        let result = try await Subprocess.run(
          executable, arguments: Arguments(arguments), platformOptions: options,
          input: .fileDescriptor(input.readEnd, closeAfterSpawningProcess: true),
          output: .fileDescriptor(output.writeEnd, closeAfterSpawningProcess: true),
          error: .string(limit: 1 << 16))
        end = ExternalProgram.Result(result.terminationStatus.code, errors: result.standardError)
      } catch {
        end = ExternalProgram.Result(SSHCommand.ownFailure, errors: "\(error)")
      }
      self.end.withLock { $0 = end }
    }
  }

  /// Returns the way in which the program ended; nil if it still runs after the limit.
  func end(within limit: Duration = .seconds(2)) -> ExternalProgram.Result? {
    channel.clock.poll(every: .milliseconds(10), within: limit) { end.withLock { $0 } }
  }
}
