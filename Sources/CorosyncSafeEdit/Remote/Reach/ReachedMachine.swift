import CorosyncConf
import CorosyncStore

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

  /// Sends a request, and returns the reply; throws if it is refused.
  @discardableResult
  func ask<Request: NodeRequest>(_ request: Request) throws(Objection) -> Request.Reply {
    try [self].ask(request)[0].get()
  }

  /// Returns the current state of the machine; throws if it can't be asked.
  func state(_ request: Read = Read(.job)) throws(Objection) -> MachineState {
    try ask(request).machine.result(of: label).get()
  }
}

extension [ReachedMachine] {
  /// Sends a request to all machines at the same time; returns the replies in their order.
  ///
  /// `job` is the job that asks; a machine refuses it if another program has taken the job over.
  func ask<Request: NodeRequest>(_ request: Request, in job: JobRecord.Run? = nil)
    -> [Result<Request.Reply, Objection>]
  {
    map(\.connection).ask(request, in: job).map { node, answer in
      answer.mapError { Objection(node: node.label, message: printable($0.description)) }
    }
  }

  /// Returns one part of each machine's state, or the reason why it can't be read.
  func read<Value>(
    _ part: KeyPath<NodeState, Fetched<Value>>, by request: Read, in job: JobRecord.Run? = nil
  ) -> [Result<Value, Objection>] {
    zip(self, ask(request, in: job)).map { machine, state in
      state.flatMap { $0[keyPath: part].result(of: machine.label) }
    }
  }

  /// Returns the current state of each machine, or the reason why it can't be asked.
  func states(_ request: Read = Read(.job), in job: JobRecord.Run? = nil)
    -> [Result<MachineState, Objection>]
  {
    zip(self, read(\.machine, by: request, in: job)).map { machine, state in
      state.map { $0.namingFailures(after: machine.label) }
    }
  }
}
