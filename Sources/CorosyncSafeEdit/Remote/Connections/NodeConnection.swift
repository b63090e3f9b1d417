import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Subprocess
import Synchronization
import SystemPackage

/// The connection to the program on one node, which can be this one, during a change.
final class NodeConnection: Sendable {
  /// The subcommand that starts the program on a node.
  static let command = "agent"

  let label: String

  /// The node that must answer; nil for a machine that may not be a node.
  private let expected: NodeID?

  /// The node that the report of the machine must fit; nil if any machine may answer.
  private let identity: ExpectedNodeIdentity?

  /// This machine, if it must not be the one that answers.
  private let origin: (any MachineEnvironment)?
  private let process: PipedProcess

  /// The ssh target that was used; nil for this machine.
  let target: SSHTarget?

  /// The first message of the program; nil if none arrived in time.
  private let greeting: BackgroundResult<Result<Greeting?, JSONLineChannel.ConnectionLost>>

  private var sender: Greeting.Sender? { (try? greeting.value.get())?.sender }

  /// The report that the machine sent; nil if it was asked as a node.
  var machine: MachineState? { sender?.report }

  /// The way to type a command on the machine.
  var shell: ShellCommandPrefix { machine?.shell ?? sender?.shell ?? .plain }

  /// The host name of the machine; nil if it has not answered.
  var hostName: String? { sender?.hostName }

  /// True if the program has reported that the node's pmxcfs does not respond.
  var isPmxcfsDead: Bool { sender?.isPmxcfsDead ?? false }

  /// The state of the last request.
  private struct State {
    /// The number of the last request, which its answer repeats.
    var number = 0

    /// True once the other side is gone, or has missed the time limit of a request.
    var isLost = false

    /// The number of the request that the other side did not answer in time; nil if there is none.
    var unanswered: Int?

    /// The notice to show if the answer takes long; nil before the first request.
    var notice: LongWaitNotice?

    /// The words after "waiting for" in that notice; nil to show no notice.
    var awaited: String?
  }

  private let state = Mutex(State())

  var clock: any StoreClock { channel.clock }

  var channel: JSONLineChannel { process.channel }

  /// The nodeid; 0 for a machine that may not be a node.
  var node: NodeID { expected ?? NodeID(rawValue: 0) }

  private init(
    _ destination: MachineToReach, _ target: SSHTarget?, by reach: NodeReach,
    command: () -> AgentCommand
  ) throws(Failure) {
    label = destination.label
    expected = destination.id
    self.target = target
    identity = destination.identity
    origin = destination.isElsewhere ? reach.machine : nil
    let process: PipedProcess
    do {
      process = try reach.machine.startAgent(
        of: destination.id, at: target, as: destination.role, by: command)
    } catch {
      throw Failure(reason: "\(error)")
    }
    self.process = process
    greeting = BackgroundResult(onThread: process.isReal) {
      // The last line of the login shell that is not blank may explain a failure.
      func noteLoginMessage(_ line: String) {
        guard let message = line.lastLine else { return }
        process.loginMessage.withLock { $0 = message }
      }
      return Result { () throws(JSONLineChannel.ConnectionLost) in
        try SSHCommand.greeting(of: process.channel, loginOutput: noteLoginMessage) { line in
          JSONLineChannel.decode(Greeting.self, from: line)
        }
      }
    }
  }

  deinit { process.channel.close() }

  /// True unless the connection is known to be lost.
  var isAlive: Bool {
    // The program sends nothing unasked, so any input is the end of the connection.
    guard !isLost, let hasInput = try? process.channel.hasInput() else { return false }
    return !hasInput
  }

  private var isLost: Bool { state.withLock { $0.isLost } }

  /// True if the connection is lost, unless the other side was only too slow for the last request.
  var isBroken: Bool {
    state.withLock { state in
      let hasLastRequestTimedOut = state.unanswered == state.number
      return state.isLost && !hasLastRequestTimedOut
    }
  }

  /// Sends a request, and waits for its answer; `limit` replaces the request's own.
  func ask<Request: NodeRequest>(_ request: Request, within limit: Duration? = nil)
    -> NodeAnswer<Request.Reply>
  {
    send(request)
    return answer(to: Request.self, within: limit ?? request.limit)
  }

  /// Sends a request, as a part of a job if one is given.
  ///
  /// A lost node gets no more requests, because it may have undone the change in the meantime.
  func send(_ request: some NodeRequest, in job: JobRecord.Run? = nil) {
    let notice = LongWaitNotice(from: clock.uptime())
    let number = state.withLock { state in
      state.number += 1
      state.notice = notice
      state.awaited = request.awaited.words(for: target == nil ? nil : label)
      return state.isLost ? nil : state.number
    }
    guard let number else { return }
    do {
      try process.channel.send(RequestEnvelope(number: number, job: job, request: request))
    } catch {
      state.withLock { $0.isLost = true }
    }
  }

  /// Returns the answer to the last request, or a refusal if none arrives within the limit.
  ///
  /// `isStopped` is called repeatedly; the wait ends when it returns true.
  func answer<Request: NodeRequest>(
    to _: Request.Type, within limit: Duration, isStopped: () -> Bool = { false }
  ) -> NodeAnswer<Request.Reply> {
    let deadline = clock.uptime() + limit
    while !isLost {
      do throws(JSONLineChannel.ConnectionLost) {
        let envelope = try channel.message(
          ReplyEnvelope<Request.Reply>.self, within: .milliseconds(100))
        if let envelope, envelope.number == state.withLock({ $0.number }) {
          return envelope.answer
        }
      } catch {
        state.withLock { $0.isLost = true }
      }
      if isStopped() { return .failure(NodeRefusal("given up")) }
      let now = clock.uptime()
      state.withLock { state in
        if let awaited = state.awaited { state.notice?.tell(at: now, [awaited]) }
      }
      guard now < deadline else {
        state.withLock { state in
          state.isLost = true
          state.unanswered = state.number
        }
        return .failure(NodeRefusal("it has stopped responding"))
      }
    }
    let message = process.end(within: .milliseconds(200))?.lastErrorOfSession
    return .failure(NodeRefusal("the connection was lost" + (message.map { ": \($0)" } ?? "")))
  }
}

// MARK: Beginning

extension NodeConnection {
  /// Starts the program on this machine.
  static func local(
    _ destination: MachineToReach, state: FilePath, by reach: NodeReach
  ) throws(Failure) -> NodeConnection {
    try NodeConnection(destination, nil, by: reach) {
      // The raw value of a role is its options as a text, empty or with a space in front.
      let role = destination.role.rawValue.split(separator: " ").map(String.init)
      let words = [command, "\(NodeProtocol.version)", "--state-dir", state.string] + role
      return (.path(OwnExecutable.path), words)
    }
  }

  /// Starts the program on another machine with ssh.
  static func remote(
    _ destination: MachineToReach, _ route: SSHTargetWithOptions, by reach: NodeReach
  ) throws(Failure) -> NodeConnection {
    try NodeConnection(destination, route.target, by: reach) {
      let start = "\(command) \(NodeProtocol.version)\(destination.role.rawValue)"
      return (.name("ssh"), route.arguments + [SSHCommand.script(start)])
    }
  }

  /// True if ``greeted()`` returns at once.
  var hasAnswered: Bool { greeting.isThere }

  /// Waits for the program's greeting and checks that it runs on the right node.
  ///
  /// Returns this connection; closes it and throws if the check fails.
  func greeted() throws(Failure) -> NodeConnection {
    do {
      try expectGreeting()
      return self
    } catch {
      channel.close()
      var failure = error
      failure.target = target
      failure.isPmxcfsDead = isPmxcfsDead
      if let target, process.isReal, failure.mayBeOfProxy {
        failure.isBehindProxy = SSHCommand.usesProxy(for: target)
      }
      throw failure
    }
  }

  private func expectGreeting() throws(Failure) {
    let greeting = try receivedGreeting()
    if let problem = greeting.problem {
      throw Failure(reason: problem, hasOtherProtocol: greeting.version != NodeProtocol.version)
    }
    guard let report = machine else { return try expectNode() }
    if let mismatch = identity?.mismatch(with: report) {
      throw Failure(reason: mismatch, kind: .stranger)
    }
    if origin?.isSender(of: report) == true {
      throw Failure(reason: "the host that answered is this machine", kind: .stranger)
    }
  }

  /// Waits for the greeting; throws the reason why none has arrived.
  private func receivedGreeting() throws(Failure) -> Greeting {
    switch greeting.value {
    case .success(let greeting?): return greeting
    case .success(nil):
      var failure = Failure(reason: "no answer in time", kind: .address)
      // Only a real ssh counts as unanswered; tests simulate the program without one.
      failure.isUnanswered = process.isReal && !channel.hasReceived
      throw failure
    case .failure:
      guard let end = process.end() else { throw Failure(reason: "no answer", kind: .address) }
      if let failure = Failure(ofUsageError: end) { throw failure }
      let isOnThisMachine = target == nil
      if isOnThisMachine { throw Failure(reason: end.lastError ?? "it exited without a message") }
      throw Failure(of: end, loginMessage: process.loginMessage.withLock { $0 })
    }
  }

  /// Throws if the program runs on another node than the expected one.
  private func expectNode() throws(Failure) {
    guard let expected else { return }
    guard let id = sender?.node.map({ NodeID(rawValue: $0) }) else {
      throw Failure(reason: "the machine is not a node of a running cluster", kind: .stranger)
    }
    guard id == expected else {
      throw Failure(
        reason: "the host that answered is nodeid \(id), not \(expected)", kind: .stranger)
    }
  }
}
