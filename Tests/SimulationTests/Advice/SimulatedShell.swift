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
    var status: Int32?
    var signalHandler: (any StopSignalHandler)?
  }

  let arguments: [String]
  private let program: SimulatedProgram
  private let state = Mutex(State())

  init(_ arguments: [String], as program: SimulatedProgram) {
    self.arguments = arguments
    self.program = program
  }

  /// Both output streams, as a terminal shows them.
  var output: String { String(decoding: state.withLock { $0.output }, as: UTF8.self) }

  /// The exit status; nil while the program runs, and if it was killed.
  var status: Int32? { state.withLock { $0.status } }

  private var isAlive: Bool { program.world.state.withLock { !$0.programs[program.number].isDead } }

  func run() {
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
  func write(message bytes: [UInt8]) { write(result: bytes) }

  func write(result bytes: [UInt8]) {
    if isAlive { state.withLock { $0.output += bytes } }
  }

  func read(_ path: String) throws -> [UInt8] {
    let node = program.world.state.withLock { $0.nodes[program.node] }
    let disk = path.hasPrefix("/etc/pve/") ? node.pmxcfs?.files : node.files
    guard let bytes = disk?.bytes(at: FilePath(path)) else { throw Errno.noSuchFileOrDirectory }
    return bytes
  }

  func outliveTerminal() {}

  func sendStopSignals(to handler: any StopSignalHandler) {
    state.withLock { $0.signalHandler = handler }
  }

  func exit(with status: corosync_edit.ExitStatus) {
    state.withLock { $0.status = status.rawValue }
    program.world.state.withLock { $0.kill(program.number) }
  }
}
