package import CorosyncConf
import CorosyncStore
import Subprocess
import Synchronization
package import SystemPackage

/// A machine that carries out requests, whatever cluster it is in: this one or one that ssh has
/// reached.
package struct ReachedMachine: Sendable {
  /// The name of the machine for messages.
  package let label: String

  /// The report that the machine sent when the connection began.
  package let report: MachineReport

  private let program: any MachineProgram

  /// The ssh target that was used; nil for this machine.
  let target: SSHTarget?

  init(_ connection: NodeConnection) throws(NodeConnection.Failure) {
    guard let report = connection.machine, let target = connection.target else {
      throw NodeConnection.Failure(reason: NodeAnswer.makesNoSense)
    }
    (label, self.report, program, self.target) = (connection.label, report, connection, target)
  }

  /// Connects to this machine through a second process; `state` is the folder of the lock and the
  /// journal.
  init(here label: String, state: FilePath) throws(NodeConnection.Failure) {
    let program = try OwnProgram(state: state)
    (self.label, report, self.program, target) = (label, program.report, program, nil)
  }

  package var isHere: Bool { target == nil }

  /// Returns the command line with which the user runs a command on the machine from here.
  package func line(_ command: ShellCommand) -> ShellCommand {
    target?.line(report.line(command)) ?? report.line(command)
  }

  /// Sends a request that returns no data; returns the warnings of the machine.
  @discardableResult
  func done(_ task: NodeTask, within limit: Duration = .seconds(60)) throws(SafeEditError)
    -> [String]
  {
    guard case .done(let words) = try answer(to: task, within: limit) else {
      throw .nodeRefused(label, reason: NodeAnswer.makesNoSense)
    }
    return words
  }

  /// Returns the state of a service on the machine.
  package func state(of service: ServiceControl) throws(SafeEditError) -> ServiceControl.State {
    guard case .service(let state) = try answer(to: .machine(.look(service))) else {
      throw .nodeRefused(label, reason: NodeAnswer.makesNoSense)
    }
    return state
  }

  /// Starts or stops a service on the machine, and waits until that is done.
  package func perform(
    _ action: ServiceControl.Action, _ service: ServiceControl
  ) throws(SafeEditError) {
    try done(.machine(.service(service, action)), within: ServiceControl.answerLimit)
  }

  private func answer(
    to task: NodeTask, within limit: Duration = .seconds(60)
  ) throws(SafeEditError) -> NodeAnswer {
    let answers = [self].ask(within: limit) { _ in task }
    guard let answer = answers.first?.answer, answer.refusal == nil else {
      throw .nodeRefused(label, reason: answers.first?.answer.refusal ?? NodeAnswer.makesNoSense)
    }
    return answer
  }
}

extension [ReachedMachine] {
  /// Sends requests to all machines at the same time.
  ///
  /// - Returns: The answers, in the order of the machines.
  func ask(
    within limit: Duration = .seconds(60), _ task: (ReachedMachine) -> NodeTask
  ) -> [(machine: ReachedMachine, answer: NodeAnswer)] {
    for machine in self { machine.begin(task(machine)) }
    let deadline = ContinuousClock.now + limit
    return map { machine in
      (machine, machine.answer(within: Swift.max(.milliseconds(200), deadline.remaining)))
    }
  }

  /// Sends one request to all machines; returns the reasons of those that refused it, with their
  /// names.
  func refusals(of task: NodeTask, within limit: Duration = .seconds(60)) -> [String] {
    ask(within: limit) { _ in task }.compactMap { machine, answer in
      answer.refusal.map { "\(machine.label): \($0)" }
    }
  }

  /// Starts or stops a service on all machines at the same time; returns the reasons of those that
  /// failed.
  package func perform(
    _ action: ServiceControl.Action, _ service: ServiceControl
  ) -> [(machine: ReachedMachine, reason: String)] {
    ask(within: ServiceControl.answerLimit) { _ in .machine(.service(service, action)) }
      .compactMap { machine, answer in answer.refusal.map { (machine, $0) } }
  }
}

extension ReachedMachine {
  fileprivate func begin(_ task: NodeTask) { program.ask(task) }

  fileprivate func answer(within limit: Duration) -> NodeAnswer { program.answer(within: limit) }
}

/// The program that carries out requests on a machine.
private protocol MachineProgram: Sendable {
  func ask(_ task: NodeTask)

  /// Returns the answer to the last request, or a refusal if none arrives within the limit.
  func answer(within limit: Duration) -> NodeAnswer
}

extension NodeConnection: MachineProgram {
  func answer(within limit: Duration) -> NodeAnswer { answer(within: limit) { false } }
}

/// A second process of this program on this machine, which completes its work even if the first one
/// dies.
private final class OwnProgram: MachineProgram {
  let report: MachineReport
  private let process: NodeProcess
  private let number = Mutex(0)

  init(state: FilePath) throws(NodeConnection.Failure) {
    let arguments = [
      NodeConnection.command, "\(NodeProtocol.version)", "--machine", "--state-dir", state.string,
    ]
    do {
      process = try NodeProcess(.path(ProgramFile.path), arguments)
      guard let report = try process.channel.message(MachineReport.self, within: .seconds(30))
      else {
        throw NodeChannel.Lost()
      }
      self.report = report
    } catch {
      throw NodeConnection.Failure(
        reason: "a second process of this program can't be started: \(error)")
    }
  }

  deinit { process.channel.close() }

  func ask(_ task: NodeTask) {
    let number = number.withLock { number in
      number += 1
      return number
    }
    try? process.channel.send(NodeRequest(number: number, task: task))
  }

  func answer(within limit: Duration) -> NodeAnswer {
    let deadline = ContinuousClock.now + limit
    while let reply = try? process.channel.message(NodeReply.self, within: deadline.remaining) {
      if reply.number == number.withLock({ $0 }) { return reply.answer }
    }
    return .refused(process.end(within: .zero)?.lastError ?? "it does not answer any more")
  }
}

extension SafeEditor {
  /// Connects to one machine, whatever cluster it is in.
  func machine(
    _ destination: NodeDestination, by reach: NodeReach
  ) throws(UnreachableNode) -> ReachedMachine {
    try reach.reachMachine(destination, state: store.journal.directory.path)
  }

  /// Connects to the machines of nodes at the same time, members or not.
  ///
  /// A machine counts only if it is recognized as its node: see ``NodeIdentity``.
  ///
  /// - Parameters:
  ///   - nodes: The nodes; the one with the id `local` is this machine.
  ///   - local: This node.
  ///   - reach: The way to reach the others.
  /// - Returns: The machines in the order of the nodes, and the nodes that can't be reached.
  package func machines(
    of nodes: [Node], from local: NodeID?, by reach: NodeReach
  ) -> (machines: [ReachedMachine], missing: [UnreachableNode]) {
    reach.machines(
      of: nodes, from: local, state: store.journal.directory.path, expecting: identities())
  }
}

extension NodeReach {
  fileprivate func reachMachine(
    _ destination: NodeDestination, state: FilePath
  ) throws(UnreachableNode) -> ReachedMachine {
    do throws(NodeConnection.Failure) {
      return try ReachedMachine(connect(to: destination.asked(as: .machine), state: state))
    } catch {
      throw UnreachableNode(destination, error)
    }
  }

  /// Connects to machines that will become nodes, whatever cluster they are in.
  ///
  /// `state` is the folder of the lock and the journal.
  package func machines(
    of nodes: [Node], from local: NodeID?, state: FilePath
  ) -> (machines: [ReachedMachine], missing: [UnreachableNode]) {
    machines(of: nodes, from: local, state: state) { _ in nil }
  }

  fileprivate func machines(
    of nodes: [Node], from local: NodeID?, state: FilePath,
    expecting identity: (Node) -> NodeIdentity?
  ) -> (machines: [ReachedMachine], missing: [UnreachableNode]) {
    func isHere(_ node: Node) -> Bool { local != nil && node.id?.value == local }
    let others = nodes.filter { !isHere($0) }.map {
      destination(of: $0, expecting: identity($0)).asked(as: .machine)
    }
    var reached = connect(to: others, from: nil, state: state)[...]
    var machines: [ReachedMachine] = []
    var missing: [UnreachableNode] = []
    for node in nodes {
      do throws(NodeConnection.Failure) {
        machines.append(
          isHere(node)
            ? try ReachedMachine(here: node.label, state: state)
            : try ReachedMachine(reached.removeFirst().get()))
      } catch {
        missing.append(UnreachableNode(destination(of: node), error))
      }
    }
    return (machines, missing)
  }
}
