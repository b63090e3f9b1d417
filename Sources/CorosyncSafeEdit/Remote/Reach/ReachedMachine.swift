import CorosyncConf
import CorosyncStore
import FoundationEssentials

/// A machine that carries out requests, whatever cluster it is in: this one or one that ssh has
/// reached.
package struct ReachedMachine: Sendable {
  /// The basic facts that the machine sent when the connection began.
  package let report: MachineState

  let connection: NodeConnection

  /// The name of the machine for messages.
  package var label: String { connection.label }

  /// The ssh target at which the machine has answered; nil for this machine.
  var target: SSHTarget? { connection.target }

  var isHere: Bool { target == nil }

  /// True unless the connection is known to be lost.
  var isAlive: Bool { connection.isAlive }

  /// Returns the command line with which the user runs a command on the machine from here.
  func line(_ command: ShellCommand) -> ShellCommand {
    connection.target?.line(report.line(command)) ?? report.line(command)
  }

  /// Sends a request, and returns the answer; throws if it is refused.
  func answer(to task: NodeTask) throws(Objection) -> NodeAnswer {
    try [self].answers(to: task)[0].get()
  }
}

extension [ReachedMachine] {
  /// Sends a request to all machines at the same time; returns the answers in their order.
  func answers(to task: NodeTask) -> [Result<NodeAnswer, Objection>] {
    map(\.connection).ask(task, within: task.limit).map { node, answer in
      guard let refusal = answer.refusal else { return .success(answer) }
      return .failure(Objection(node: node.label, message: printable(refusal)))
    }
  }

  /// Sends a request that returns JSON to all machines, and decodes the answers.
  func values<Value: Decodable>(
    _ type: Value.Type, of task: MachineTask, in run: JobRecord.Run?
  ) -> [Result<Value, Objection>] {
    decodedAnswers(to: task, in: run) { answer -> Value? in
      guard case .output(let data) = answer else { return nil }
      return try? JSONReader.decode(type, from: data)
    }
  }

  /// Sends a request to all machines; an answer for which `decode` returns nil is a failure.
  func decodedAnswers<Value>(
    to task: MachineTask, in run: JobRecord.Run?, _ decode: (NodeAnswer) -> Value?
  ) -> [Result<Value, Objection>] {
    zip(self, answers(to: .machine(task, of: run))).map { machine, result in
      result.flatMap { answer in
        if let value = decode(answer) { return .success(value) }
        return .failure(Objection(node: machine.label, message: NodeAnswer.makesNoSense))
      }
    }
  }
}

extension NodeTask {
  /// The time limit for the answer of a machine.
  fileprivate var limit: Duration {
    switch self {
    case .machine(.service(let service, let action), _):
      SystemService.answerLimit + .seconds(service.extraSeconds(for: action))
    case .machine(.restoreFiles, _), .machine(.device, _), .machine(.pacemaker, _):
      SystemService.answerLimit
    case .machine(.separation(.backUp), _): SystemService.answerLimit
    case .machine(.separation(.standAlone), _): SystemService.answerLimit * 3
    case .machine(.examine, _): .seconds(90)
    case .machine(.repair(.replaceSharedFile), _): Pmxcfs.lockLifetime + .seconds(30)
    case .machine(.changeMembers(let change), _): change.answerLimit
    default: .seconds(60)
    }
  }
}
