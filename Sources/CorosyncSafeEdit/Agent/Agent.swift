import CorosyncConf
import CorosyncRuntime
import CorosyncStore
package import SystemPackage

/// The program on a machine that carries out the requests of a command, there or on another machine.
///
/// Each request gets only the part that it needs: the ``NodeReader``, which can't write, the
/// ``ChangeMember`` or the ``MachineWorker``.
package final class Agent {
  /// Returns the solution for an error message of corosync; nil if the message is unknown.
  package typealias MessageAdvice = @Sendable (_ message: String) -> String?

  /// The agent's name in the journal.
  static let command = ChangeGuard.agentCommand

  /// The time after which an agent without a change ends if it gets no request.
  private static let idleLimit = Duration.seconds(3600)

  let channel: JSONLineChannel
  let reader: NodeReader
  let worker: MachineWorker

  /// Nil if the agent was started for a machine, which may have no running corosync.
  let member: ChangeMember?

  /// Sends a greeting, and answers requests on the standard input until it ends.
  ///
  /// - Parameters:
  ///   - isForMachine: True to work without a running corosync, and to greet with a report.
  ///   - state: The folder of the lock and the journal; nil for the default one.
  ///   - advice: Returns the solution for a message of corosync.
  package static func run(isForMachine: Bool, state: FilePath?, advice: @escaping MessageAdvice) {
    defer { ProgramToUpload.remove() }
    run(
      as: isForMachine ? .machine : .node, on: RealMachineEnvironment(), state: state,
      JSONLineChannel(reading: .standardInput, writing: .standardOutput),
      isPmxcfsDead: !isForMachine && PmxcfsState.isDeadHere, advice: advice)
  }

  /// Tells a caller that has another protocol so; returns the reason, or nil if it has this one.
  package static func refuse(callerWith version: Int, release: String) -> String? {
    if version == NodeProtocol.version { return nil }
    let problem =
      "corosync-edit \(release) speaks protocol \(NodeProtocol.version), and its caller \(version); "
      + NodeProtocol.adviceOnOtherVersion
    try? JSONLineChannel(reading: .standardInput, writing: .standardOutput)
      .send(Greeting(problem: problem))
    return problem
  }

  static func run(
    as role: AgentRole, on machine: any MachineEnvironment, state: FilePath? = nil,
    _ channel: JSONLineChannel, isPmxcfsDead: Bool = false,
    advice: @escaping MessageAdvice = { _ in nil }
  ) {
    var sender = Greeting.Sender(
      hostName: machine.identity.host, shell: .here, isPmxcfsDead: isPmxcfsDead)
    let agent: Agent
    do {
      agent = try Agent(as: role, on: machine, state: state, channel, advice)
      sender.node = try agent.member?.cluster.state(within: LocalDaemonProcess.askLimit)
        .localNode.rawValue
    } catch {
      try? channel.send(Greeting(problem: "\(error)", sender: sender))
      return
    }
    if role == .machine { sender.report = machine.report() }
    guard (try? channel.send(Greeting(sender: sender))) != nil else { return }
    agent.serve()
  }

  private init(
    as role: AgentRole, on machine: any MachineEnvironment, state path: FilePath?,
    _ channel: JSONLineChannel, _ advice: @escaping MessageAdvice
  ) throws {
    let live =
      role == .node ? try machine.live(path: nil, state: path, command: Self.command) : nil
    let state = try machine.stateDirectory(at: path)
    let reader = NodeReader(on: machine, state: state, live: live)
    self.channel = channel
    self.reader = reader
    worker = MachineWorker(machine: machine, state: state)
    member = try live.map { try ChangeMember($0, reader, channel, advice) }
  }

  private func serve() {
    while let envelope = next() {
      guard (try? reply(to: envelope.request, in: envelope)) != nil else { break }
    }
    member?.end()
  }

  /// Returns the next request; nil if the caller is gone, or the guard has to take its change over.
  private func next() -> ReceivedEnvelope? {
    guard let member else {
      return try? channel.message(ReceivedEnvelope.self, within: Self.idleLimit)
    }
    guard member.awaitsRequest(idleLimit: Self.idleLimit) else { return nil }
    return try? channel.message(ReceivedEnvelope.self, within: .seconds(10))
  }

  /// Carries out a request; throws if the reply can't be sent.
  private func reply<Request: ServedRequest>(to request: Request, in received: ReceivedEnvelope)
    throws
  {
    let answer = Result { try request.serve(by: self, for: received.job) }
      .mapError { NodeRefusal(SafeEditError.problem(of: $0)) }
    try channel.send(ReplyEnvelope(number: received.number, answer))
  }
}
