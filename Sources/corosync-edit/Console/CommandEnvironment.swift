import CorosyncSafeEdit
import SystemPackage

/// All that a command on a cluster uses of its process and its machine.
///
/// ``ProcessEnvironment`` is the real one; the simulation runs commands in others.
protocol CommandEnvironment: Sendable {
  /// The arguments, without the name of the program.
  var arguments: [String] { get }
  var machine: LocalMachine { get }

  func isTerminal(_ file: Int32) -> Bool

  /// Writes to the standard output.
  func write(result bytes: [UInt8])

  /// True once something was written to the standard output.
  var hasWrittenResult: Bool { get }

  /// Writes to the standard error.
  func write(message bytes: [UInt8])

  /// Returns the content of a configuration file, or of the standard input for `-`.
  func read(_ path: String) throws -> [UInt8]

  /// Returns the editor for `edit`; throws if there is none that could run.
  func textEditor() throws -> any TextEditor

  /// Lets the program continue if its terminal is gone.
  func outliveTerminal()

  /// Delivers SIGINT and SIGTERM from now on; call this at most once.
  func sendStopSignals(to handler: any StopSignalHandler)

  /// Ends the program at once, whatever its other threads do.
  func exit(with status: ExitStatus)
}

protocol TextEditor {
  /// Lets the user edit a file, and returns when the editor has ended.
  func open(_ path: FilePath, at line: Int?) throws
}

protocol StopSignalHandler: Sendable {
  func handle(signal name: String)
}

/// The run of this program.
enum Invocation {
  /// ArgumentParser creates the commands, so they can't be given their environment.
  @TaskLocal static var current: any CommandEnvironment = ProcessEnvironment()

  /// The changes of dead programs that this run has ended; nil outside a run.
  @TaskLocal static var settled: SettledChanges?

  static var machine: LocalMachine { current.machine }
}
