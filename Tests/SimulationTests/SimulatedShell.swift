import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage

@testable import CorosyncSafeEdit
@testable import corosync_edit

/// Runs the real `corosync-edit` as a simulated program, and keeps what it prints.
///
/// All programs share a thread, and so the task-local environment: only one shell may run at a time.
final class SimulatedShell: CommandEnvironment {
  private struct State {
    var output: [UInt8] = []
    var hasWrittenResult = false
    var status: Int32?
    var signalHandler: (any StopSignalHandler)?
  }

  /// The path of the file that the user has prepared, whose text the editor of `edit` saves too.
  static let offeredPath = "/root/wanted.conf"

  let arguments: [String]
  private let program: SimulatedProgram
  private let whenAtStep: @Sendable (Int) -> Void
  private let state = Mutex(State())

  /// `whenAtStep` is called with the number of each step that the program announces.
  init(
    _ arguments: [String], as program: SimulatedProgram,
    whenAtStep: @escaping @Sendable (Int) -> Void
  ) {
    self.arguments = arguments
    self.program = program
    self.whenAtStep = whenAtStep
  }

  /// Both output streams, as a terminal shows them.
  var output: String { String(decoding: state.withLock { $0.output }, as: UTF8.self) }

  /// The exit status; nil while the program runs, and if it was killed.
  var status: Int32? { state.withLock { $0.status } }

  private var isAlive: Bool { program.world.state.withLock { !$0.programs[program.number].isDead } }

  func run() {
    // As in `main`, this holds for the rest of the process.
    EditAdvice.word { $0.forCommandLine }
    let forced = zip(arguments, arguments.dropFirst()).filter { option, _ in option == "--force" }
    program.world.state.withLock {
      $0.announce(forced: Set(forced.map(\.1)), inRepair: arguments.contains("--fix"))
    }
    let status = Invocation.$current.withValue(self) { CorosyncEditCommand.exitCodeOfRun() }
    let hasSurvived = isAlive
    state.withLock { state in
      if hasSurvived { state.status = status }
      state.signalHandler = nil
    }
  }

  /// Types Ctrl-C.
  func interrupt() {
    guard let handler = state.withLock({ $0.signalHandler }) else { return }
    handler.handle(signal: "SIGINT")
  }

  // MARK: CommandEnvironment

  var machine: LocalMachine { LocalMachine(program) }

  func isTerminal(_ file: Int32) -> Bool { false }
  var hasWrittenResult: Bool { state.withLock { $0.hasWrittenResult } }

  func write(result bytes: [UInt8]) {
    state.withLock { $0.hasWrittenResult = true }
    write(message: bytes)
  }

  func write(message bytes: [UInt8]) {
    guard isAlive else { return }
    state.withLock { $0.output += bytes }
    let text = String(decoding: bytes, as: UTF8.self)
    program.world.state.withLock { state in
      state.tell("TOLD: \(text.dropLast())")
      state.announce(printed: text)
    }
    guard text.hasPrefix("step "), let step = Int(text.dropFirst(5).prefix(while: \.isNumber))
    else { return }
    whenAtStep(step)
  }

  func read(_ path: String) throws -> [UInt8] {
    let node = program.world.state.withLock { $0.nodes[program.node] }
    let disk = path.hasPrefix("/etc/pve/") ? node.pmxcfs?.files : node.files
    guard let bytes = disk?.bytes(at: FilePath(path)) else { throw Errno.noSuchFileOrDirectory }
    return bytes
  }

  func textEditor() -> any TextEditor { self }
  func outliveTerminal() {}

  func sendStopSignals(to handler: any StopSignalHandler) {
    state.withLock { $0.signalHandler = handler }
  }

  func exit(with status: corosync_edit.ExitStatus) {
    state.withLock { $0.status = status.rawValue }
    program.world.state.withLock { $0.kill(program.number) }
  }
}

extension SimulatedShell: TextEditor {
  func open(_ path: FilePath, at line: Int?) throws {
    let text = try read(Self.offeredPath)
    program.world.state.withLock { $0.nodes[program.node] }.files.put(path, text)
  }
}
