import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

/// The real `corosync-edit` on the machines of a ``Site``.
extension World {
  /// Puts a file on all machines, and makes it the result of `edit`; returns its path.
  func offer(_ text: String) -> String {
    for node in state.withLock({ $0.nodes }) {
      node.files.put(FilePath(SimulatedShell.offeredPath), Array(text.utf8))
    }
    return SimulatedShell.offeredPath
  }

  /// Runs a command to its end, while the first program waits; agents and guards may still be at
  /// work then.
  func type(
    _ command: TypedCommand,
    whenAtStep: @escaping @Sendable (_ step: Int, _ program: Int) -> Void = { _, _ in }
  ) -> AdviceFollower.Reply {
    let (number, nodes) = state.withLock { ($0.programs.count, $0.nodes.indices) }
    guard let node = nodes.first(where: { Site.name(of: $0) == command.node }) else {
      preconditionFailure("there is no machine for \(command)")
    }
    let shell = SimulatedShell(
      command.agreeingArguments, as: SimulatedProgram(world: self, number: number, node: node),
      whenAtStep: { whenAtStep($0, number) })
    start("\(command)", on: node) { _ in shell.run() }
    let deadline = now + .seconds(1800)
    while state.withLock({ !$0.programs[number].hasEnded }) {
      if state.withLock({ exchange(&$0.isInterrupted, with: false) }) { shell.interrupt() }
      if now > deadline { state.withLock { $0.kill(number) } }
      wait(0, for: .time(now + .milliseconds(200)))
    }
    return .init(to: command, status: shell.status, output: shell.output)
  }
}
