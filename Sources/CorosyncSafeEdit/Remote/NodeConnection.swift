import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Dispatch
import Subprocess
import Synchronization
import SystemPackage

/// The role of the program on another machine.
enum AgentRole: String, Sendable {
  /// It takes part in changes, as the node with the expected id.
  case node = ""
  /// It carries out requests, whatever cluster the machine is in.
  case machine = " --machine"
  /// It reports the health of the machine, and ends.
  case health = " --machine --health"
}

/// The connection to the program on one node, which can be this one, during a change.
final class NodeConnection: Sendable {
  /// The subcommand that starts the program on a node.
  static let command = "agent"

  let label: String

  /// The node that must answer; nil for a machine that may not be a node.
  private let expected: NodeID?

  /// The node that the report of the machine must fit; nil if any machine may answer.
  private let identity: NodeIdentity?
  private let process: NodeProcess

  /// The ssh target that was used; nil for this machine.
  let target: SSHTarget?

  /// The first message of the program; nil if none arrived in time.
  private let greeting: AwaitedResult<Result<Greeting?, NodeChannel.Lost>>

  /// The report that the machine sent; nil if it was asked as a node.
  var machine: MachineReport? {
    if case .success(.machine(let report)) = greeting.value { report } else { nil }
  }

  /// The way to type a command on the machine.
  var shell: MachineShell {
    guard case .success(.node(let node)) = greeting.value else { return machine?.shell ?? .plain }
    return node.shell ?? .plain
  }

  /// The state of the last request; `isLost` is true once the other side is known to be gone.
  private struct State {
    var number = 0
    var isLost = false

    /// The notice to show if the answer takes long; nil if the user already expects a wait.
    var notice: WaitNotice?
  }

  private let state = Mutex(State())

  var clock: any StoreClock { channel.clock }

  var channel: NodeChannel { process.channel }

  /// The nodeid; 0 for a machine that may not be a node.
  var node: NodeID { expected ?? NodeID(rawValue: 0) }

  private init(
    _ destination: NodeDestination, _ target: SSHTarget?, by reach: NodeReach,
    command: () -> AgentCommand
  ) throws(Failure) {
    (label, expected, self.target) = (destination.label, destination.id, target)
    identity = destination.identity
    let process: NodeProcess
    do {
      process = try reach.machine.startAgent(of: destination.id, by: command)
    } catch {
      throw Failure(reason: "\(error)")
    }
    self.process = process
    greeting = AwaitedResult(onThread: process.isReal) { [channel = process.channel] in
      Result { () throws(NodeChannel.Lost) in
        try Greeting(of: channel, destination.role)
      }
    }
  }

  deinit { process.channel.close() }

  /// True unless the connection is known to be lost.
  var isAlive: Bool {
    // The program sends nothing unasked, so any input is the end of the connection.
    !state.withLock({ $0.isLost }) && (try? process.channel.hasInput()) == false
  }

  /// Sends a request; ``answer(within:isStopped:)`` waits for the answer.
  ///
  /// A lost node gets no more requests, because it may have undone the change in the meantime.
  func ask(_ task: NodeTask) {
    let notice = task.isAnnounced ? nil : WaitNotice(from: clock.uptime())
    let number = state.withLock { state in
      state.number += 1
      state.notice = notice
      return state.isLost ? nil : state.number
    }
    guard let number else { return }
    do {
      try process.channel.send(NodeRequest(number: number, task: task))
    } catch {
      state.withLock { $0.isLost = true }
    }
  }

  /// Returns the answer to the last request, or a refusal if none arrives within the limit.
  ///
  /// `isStopped` is called repeatedly; the wait ends when it returns true.
  func answer(within limit: Duration, isStopped: () -> Bool = { false }) -> NodeAnswer {
    let deadline = clock.uptime() + limit
    while !state.withLock({ $0.isLost }) {
      do throws(NodeChannel.Lost) {
        let reply = try process.channel.message(NodeReply.self, within: .milliseconds(100))
        if let reply, reply.number == state.withLock({ $0.number }) { return reply.answer }
      } catch {
        state.withLock { $0.isLost = true }
      }
      if isStopped() { return .refused("given up") }
      let now = clock.uptime()
      state.withLock { $0.notice?.tell(at: now, [label]) }
      guard now < deadline else {
        state.withLock { $0.isLost = true }
        return .refused("it does not answer any more")
      }
    }
    let words = process.end(within: .milliseconds(200))?.words ?? ""
    return .refused("the connection broke" + (words.isEmpty ? "" : ": \(words)"))
  }
}

// MARK: Beginning

extension NodeConnection {
  struct Failure: Error {
    /// The causes of a failure; the first that occurs at any address of a machine is reported.
    enum Kind: CaseIterable {
      /// ssh does not trust the key of the host.
      case hostKey
      /// sshd refused the login; a password may help.
      case login
      /// ssh has logged in, but the program can't work there.
      case machine
      /// Another machine answers at the address.
      case stranger
      /// sshd accepted the connection, but did not finish the login in time.
      case slow
      /// Nothing answers at the address.
      case address
    }

    let reason: String
    var kind = Kind.machine

    /// The address that failed; nil if none was tried.
    var target: SSHTarget?

    /// True if another address of the node may work.
    var isOfAddress: Bool { kind != .login && kind != .machine }

    /// True if the user can help on a terminal: with a password, or by accepting a new host key.
    var needsPerson: Bool { kind == .login || kind == .hostKey }
  }

  /// The first message of the program on a machine.
  enum Greeting: Sendable {
    case node(NodeGreeting)
    case machine(MachineReport)
    case health

    /// Reads the message, and sends the executable if the machine asks for it; nil if no message
    /// arrives in time.
    fileprivate init?(of channel: NodeChannel, _ role: AgentRole) throws(NodeChannel.Lost) {
      func read<Message: Decodable & Sendable>(_ type: Message.Type) throws(NodeChannel.Lost)
        -> Message?
      {
        try SSHCommand.greeting(type, of: channel)
      }
      let greeting: Greeting? =
        switch role {
        case .node: try read(NodeGreeting.self).map { .node($0) }
        case .machine: try read(MachineReport.self).map { .machine($0) }
        case .health: try read(MachineHealth.Greeting.self).map { _ in .health }
        }
      guard let greeting else { return nil }
      self = greeting
    }
  }

  /// Starts the program on this machine.
  static func local(
    _ destination: NodeDestination, state: FilePath, by reach: NodeReach
  ) throws(Failure) -> NodeConnection {
    try NodeConnection(destination, nil, by: reach) {
      (.path(ProgramFile.path), [command, "\(NodeProtocol.version)", "--state-dir", state.string])
    }
  }

  /// Starts the program on another machine with ssh.
  static func remote(
    _ destination: NodeDestination, _ route: SSHRoute, by reach: NodeReach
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
      throw failure
    }
  }

  private func expectGreeting() throws(Failure) {
    let greeting: Greeting?
    do {
      greeting = try self.greeting.value.get()
    } catch {
      guard let end = process.end() else { throw Failure(reason: "no answer", kind: .address) }
      throw SSHCommand.failure(end)
    }
    guard let greeting else { throw Failure(reason: "no answer in time", kind: .address) }
    if case .machine(let report) = greeting, let mismatch = identity?.mismatch(with: report) {
      throw Failure(reason: mismatch, kind: .stranger)
    }
    guard case .node(let node) = greeting, let expected else { return }
    if let problem = node.problem { throw Failure(reason: problem) }
    guard let id = node.node.map({ NodeID(rawValue: $0) }) else {
      throw Failure(reason: "the machine is not a node of a running cluster", kind: .stranger)
    }
    guard id == expected else {
      throw Failure(
        reason: "the machine that answers is nodeid \(id), not \(expected)", kind: .stranger)
    }
  }
}

extension NodeTask {
  /// True if the user knows that this request takes time.
  fileprivate var isAnnounced: Bool { if case .prove = self { true } else { false } }
}

/// A program that this one talks to through pipes.
///
/// The program has its own session, so Ctrl-C and the end of the terminal don't stop it.
final class NodeProcess: Sendable {
  let channel: NodeChannel

  struct End {
    /// The last line of the error output that is not blank; empty if there is none.
    let words: String

    /// True if ssh itself failed, and not the command on the other machine.
    let isOfSSH: Bool

    init(_ errors: String, isOfSSH: Bool) {
      let lines = errors.split(whereSeparator: \.isNewline)
      words = lines.last { !$0.allSatisfy(\.isWhitespace) }.map { String($0) } ?? ""
      self.isOfSSH = isOfSSH
    }
  }

  /// The way in which the program ended; nil while it runs.
  private let end = Mutex<End?>(nil)

  /// False for a simulated program, which can be used by one thread only.
  let isReal: Bool

  /// Wraps the channel of a simulated program, whose end is not reported.
  init(_ channel: NodeChannel) { (self.channel, isReal) = (channel, false) }

  /// Starts the program; throws `Errno` if no pipe can be created.
  init(_ executable: Executable, _ arguments: [String]) throws {
    let (input, output) = (try FileDescriptor.pipe(), try FileDescriptor.pipe())
    channel = NodeChannel(reading: output.readEnd, writing: input.writeEnd)
    isReal = true
    Task.detached { [self] in
      let end: End
      do {
        var options = PlatformOptions()
        options.createSession = true
        let result = try await Subprocess.run(
          executable, arguments: Arguments(arguments), platformOptions: options,
          input: .fileDescriptor(input.readEnd, closeAfterSpawningProcess: true),
          output: .fileDescriptor(output.writeEnd, closeAfterSpawningProcess: true),
          error: .string(limit: 1 << 16))
        end = End(
          result.standardError, isOfSSH: result.terminationStatus == SSHCommand.ownFailure)
      } catch {
        end = End("\(error)", isOfSSH: true)
      }
      self.end.withLock { $0 = end }
    }
  }

  /// Returns the way in which the program ended; nil if it still runs after the limit.
  func end(within limit: Duration = .seconds(2)) -> End? {
    channel.clock.poll(every: .milliseconds(10), within: limit) { end.withLock { $0 } }
  }
}

/// Runs asynchronous work from synchronous code and returns its result.
///
/// Code that waits for a Subprocess call goes through this function. The program's main function is
/// synchronous because an asynchronous one starts more slowly.
package func blocking<Value: Sendable>(
  _ work: @Sendable @escaping () async throws -> Value
) throws -> Value {
  let outcome = Outcome<Value>()
  let done = DispatchSemaphore(value: 0)
  Task.detached {
    let result: Result<Value, any Error>
    do {
      result = .success(try await work())
    } catch {
      result = .failure(error)
    }
    outcome.result.withLock { $0 = result }
    done.signal()
  }
  done.wait()
  guard let result = outcome.result.withLock({ $0 }) else {
    preconditionFailure("the task ended without a result")
  }
  return try result.get()
}

/// A box that carries the result from the task to the waiting thread.
private final class Outcome<Value: Sendable>: Sendable {
  let result = Mutex<Result<Value, any Error>?>(nil)
}

/// The result of work that begins before anyone waits for it.
final class AwaitedResult<Value: Sendable>: Sendable {
  private enum State {
    case begun
    case delayed(@Sendable () -> Value)
    case done(Value)
  }

  private let state: Mutex<State>
  private let isDone = DispatchGroup()

  /// Begins the work on a new thread; if `onThread` is false, the first use of the value does the
  /// work.
  init(onThread: Bool, _ work: @escaping @Sendable () -> Value) {
    state = Mutex(onThread ? .begun : .delayed(work))
    guard onThread else { return }
    isDone.enter()
    // A queue of its own gets a thread at once, however many others wait.
    DispatchQueue(label: "corosync-edit.awaited").async { [self] in
      let value = work()
      state.withLock { $0 = .done(value) }
      isDone.leave()
    }
  }

  /// True if ``value`` is returned at once, or is computed on the caller's thread.
  var isThere: Bool { state.withLock { if case .begun = $0 { false } else { true } } }

  /// The result; waits for it if needed.
  var value: Value {
    isDone.wait()
    switch state.withLock({ $0 }) {
    case .done(let value): return value
    case .delayed(let work):
      let value = work()
      state.withLock { $0 = .done(value) }
      return value
    case .begun: preconditionFailure("the work ended without a result")
    }
  }

  /// Returns all values in their order; tells the user the names of those that take long.
  static func values(of all: [(name: String, value: AwaitedResult)]) -> [Value] {
    let clock = SystemClock()
    var notice = WaitNotice(from: clock.uptime())
    while all.contains(where: { !$0.value.isThere }) {
      notice.tell(at: clock.uptime(), all.filter { !$0.value.isThere }.map(\.name))
      clock.sleep(for: .milliseconds(2))
    }
    return all.map(\.value.value)
  }
}
