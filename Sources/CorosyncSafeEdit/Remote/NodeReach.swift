import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Synchronization
import SystemPackage

/// The ssh settings for reaching the other nodes of a cluster.
public struct NodeReach: Sendable {
  /// The number of machines to which connections are opened at the same time.
  static let atOnce = 16

  /// The ssh targets of nodes, by name or nodeid.
  ///
  /// Other nodes are reached by their names and addresses in the file.
  public var targets: [String: SSHTarget] = [:]

  /// True if ssh may prompt for a password.
  public var isInteractive = false

  /// The machine from which the others are reached.
  var machine: any MachineEnvironment = RealMachineEnvironment()

  /// The connections that earlier changes left open.
  private let kept = ConnectionPool()

  let logins = KnownLogins()
  private let hungLogins = HungLogins()

  /// The targets with which another program finds the machines if this one is interrupted.
  var loginsToRecord: KnownLogins.Stored {
    logins.recorded.merging(logins.reached) { _, newer in newer }
      .merging(targets) { _, given in given }.mapValues(\.description)
  }

  /// Creates settings that reach nodes by their names and addresses, with the user's ssh
  /// configuration.
  public init() {}

  /// Starts the program on nodes, first on this one.
  ///
  /// - Returns: The connections, and the nodes that could not be reached.
  func connect(
    to nodes: [Node], from local: NodeID, state: FilePath
  ) -> (group: [NodeConnection], unreachable: [UnreachableNode]) {
    let ordered = nodes.filter { $0.id?.value == local } + nodes.filter { $0.id?.value != local }
    let (group, unreachable) = connections(to: ordered) { missing in
      connect(to: missing, from: local, state: state)
    }.valuesAndErrors()
    return (group, unreachable)
  }

  /// Starts the program on other members without asking the user for passwords.
  func connectWithoutPassword(to nodes: [Node]) -> [Result<NodeConnection, UnreachableNode>] {
    connections(to: nodes) { missing in
      inParts(missing) { attempts(by: plan(for: $0, .optional)) }
    }
  }

  /// Connects like ``connectWithoutPassword(to:)``, and keeps the new connections with the old ones.
  func connectAndKeep(to nodes: [Node]) -> [Result<NodeConnection, UnreachableNode>] {
    let earlier = kept.take()
    kept.put(earlier)
    let results = connectWithoutPassword(to: nodes)
    let reached = results.valuesAndErrors().0
    kept.put((earlier + reached).uniqued(on: \.label))
    return results
  }

  /// Returns a result for each node: its kept connection, or else the one that `start` makes.
  private func connections(
    to nodes: [Node], start: ([MachineToReach]) -> [Connecting]
  ) -> [Result<NodeConnection, UnreachableNode>] {
    let kept = self.kept.take()
    let destinations = nodes.map { destination(of: $0) }
    func open(_ destination: MachineToReach) -> NodeConnection? {
      kept.first { $0.node == destination.id && $0.label == destination.label }
    }
    var started = start(destinations.filter { open($0) == nil })[...]
    return destinations.map { destination in
      let connection: Connecting = open(destination).map { .success($0) } ?? started.removeFirst()
      if case .success(let node) = connection { logins.note(node) }
      return connection.mapError { UnreachableNode(destination, $0) }
    }
  }

  /// Keeps connections on which no change is open for their next use.
  func keep(_ group: [NodeConnection]) { kept.put(group) }

  /// Returns the destination of a node; with an `identity`, only that machine may answer there.
  func destination(of node: Node, expecting identity: ExpectedNodeIdentity? = nil) -> MachineToReach
  {
    var destination = destination(
      label: node.label, id: node.id?.value, name: node.name?.value,
      addresses: node.addresses.texts)
    destination.identity = identity
    return destination
  }

  /// Returns the ssh targets of a machine: those that the user gave, else all that are known.
  ///
  /// The management address of Proxmox VE often works when corosync's networks don't. It comes
  /// first if the node's host key is known for any address.
  func destination(
    label: String, id: NodeID?, name: String?, addresses: [String]
  ) -> MachineToReach {
    let keys = [name, id.map { "\($0)" }].compactMap(\.self)
    let given = keys.compactMap { targets[$0] }
    let recorded = ([label] + keys).compactMap { logins.recorded[$0] }
    // This comes last, because the caller may have given the name to another machine since.
    let reached = [logins.reached[label]].compactMap(\.self)
    let options = name.map { machine.hostKeys(of: $0) } ?? []
    let management = name.map(managementAddresses) ?? []
    let first = SSHTarget.all(name: nil, addresses: options.isEmpty ? [] : management)
    let rest = SSHTarget.all(name: name, addresses: management + addresses)
    let known = [recorded, first, rest, reached].joined().uniqued()
    return MachineToReach(
      label: label, id: id, targets: given.isEmpty ? known : given, options: options)
  }

  private func managementAddresses(of node: String) -> [String] {
    let announced = [machine.managementAddress(of: node)].compactMap(\.self)
    return announced + machine.certifiedAddresses(of: node).map(\.description)
  }
}

// MARK: Connections to several machines at the same time

extension NodeReach {
  typealias Connecting = Result<NodeConnection, NodeConnection.Failure>

  /// The started connections to the addresses of one machine; the first that answers is used.
  fileprivate struct AttemptsToOneMachine {
    var plan: SSHLoginAttemptOrder
    var running: [Connecting] = []
    var result: Connecting?

    var destination: MachineToReach { plan.destination }

    /// The words after "waiting for" while the machine has not answered.
    var awaited: String {
      guard case .success(let connection)? = running.first, connection.target == nil else {
        return destination.label
      }
      return NodeTask.awaitedLocalState
    }
  }

  /// A login that goes on while the program does something else.
  struct PendingLogin {
    fileprivate let attempts: AttemptsToOneMachine

    var destination: MachineToReach { attempts.destination }
  }

  /// The time after which the other addresses of a machine are tried while the first is silent.
  ///
  /// ssh's own time limits don't include the lookup of a name.
  private static let headStart = Duration.seconds(10)

  /// The same time if the first address does not even answer TCP.
  ///
  /// A login that is only slow is not doubled, because sshd counts each one that it refuses.
  private static let shortHeadStart = Duration.seconds(1)

  /// Starts the program on machines; `local` is this node, nil if it is none of them.
  ///
  /// If ssh needs a password, the user is asked for it on the terminal.
  ///
  /// - Returns: The connections or failures, in the order of the machines.
  func connect(
    to destinations: [MachineToReach], from local: NodeID?, state: FilePath
  ) -> [Connecting] {
    inParts(destinations) { destination in
      if let local, destination.id == local { return attempt(here: destination, state: state) }
      return attempts(by: plan(for: destination, .needed))
    }
  }

  /// Starts the program on machines without which the command can go on.
  func answers(of destinations: [MachineToReach]) -> [Connecting] {
    inParts(destinations) { attempts(by: plan(for: $0, .optionalAtOnce)) }
  }

  /// Begins to log in at all addresses of a machine, without asking the user for a password.
  func beginLogin(on destination: MachineToReach) -> PendingLogin {
    PendingLogin(attempts: attempts(by: plan(for: destination, .optionalAtOnce)))
  }

  /// Waits for the end of logins; returns the results in their order.
  func answers(to logins: [PendingLogin]) -> [Connecting] {
    firstAnswers(of: logins.map(\.attempts))
  }

  private func inParts(
    _ destinations: [MachineToReach], _ begin: (MachineToReach) -> AttemptsToOneMachine
  ) -> [Connecting] {
    stride(from: 0, to: destinations.count, by: Self.atOnce).flatMap { start in
      firstAnswers(of: destinations.dropFirst(start).prefix(Self.atOnce).map(begin))
    }
  }

  private func attempt(here destination: MachineToReach, state: FilePath) -> AttemptsToOneMachine {
    let connection = Result { () throws(NodeConnection.Failure) in
      try NodeConnection.local(destination, state: state, by: self)
    }
    return AttemptsToOneMachine(plan: .init(withoutLoginOn: destination), running: [connection])
  }

  func plan(for destination: MachineToReach, _ need: SSHLoginAttemptOrder.MachineImportance)
    -> SSHLoginAttemptOrder
  {
    var plan = SSHLoginAttemptOrder(
      destination, need, folder: machine.loginFolder, isInteractive: isInteractive)
    plan.memory = (hungLogins, machine.clock)
    return plan
  }

  private func attempts(by plan: SSHLoginAttemptOrder) -> AttemptsToOneMachine {
    var attempts = AttemptsToOneMachine(plan: plan)
    start(attempts.plan.next(), &attempts)
    return attempts
  }

  private func start(_ routes: [SSHTargetWithOptions], _ attempts: inout AttemptsToOneMachine) {
    let destination = attempts.destination
    attempts.running += routes.map { route in
      Result { () throws(NodeConnection.Failure) in
        try NodeConnection.remote(destination, route, by: self)
      }
    }
    if attempts.running.isEmpty { attempts.result = .failure(attempts.plan.failure) }
  }

  /// Waits until each machine has answered at one of its addresses, or has failed at all of them.
  private func firstAnswers(of machines: [AttemptsToOneMachine]) -> [Connecting] {
    let clock = machine.clock
    let begin = clock.uptime()
    var notice = LongWaitNotice(from: begin)
    var machines = machines
    var open: [Int] { machines.indices.filter { machines[$0].result == nil } }
    var hasProbed = false
    while !open.isEmpty {
      for index in open { machines[index].collect() }
      let isLate = clock.uptime() - begin > Self.headStart
      for index in open {
        if machines[index].running.isEmpty {
          start(machines[index].plan.next(), &machines[index])
        } else if isLate, machines[index].running.allSatisfy(\.isSilent) {
          start(machines[index].plan.otherAddresses(), &machines[index])
        }
      }
      if !hasProbed, clock.uptime() - begin > Self.shortHeadStart {
        hasProbed = true
        bypassDeadAddresses(of: &machines)
      }
      let waiting = open.filter { !machines[$0].running.contains(where: \.isDecided) }
      if !waiting.isEmpty, waiting == open {
        notice.tell(at: clock.uptime(), waiting.map { machines[$0].awaited })
        clock.sleep(for: .milliseconds(5))
      }
    }
    return machines.compactMap(\.result)
  }

  /// Starts on the other addresses of the machines at whose first one nothing answers.
  private func bypassDeadAddresses(of machines: inout [AttemptsToOneMachine]) {
    let silent = machines.indices.filter { index in
      let attempts = machines[index]
      return attempts.result == nil && attempts.plan.hasOtherAddresses
        && attempts.running.allSatisfy(\.isSilent)
    }
    let targets = silent.map { index in machines[index].running.compactMap(\.target) }
    for (index, isDown) in zip(silent, machine.seemDown(targets)) where isDown {
      start(machines[index].plan.otherAddresses(), &machines[index])
    }
  }
}

extension NodeReach.AttemptsToOneMachine {
  /// Takes the first connection that has answered, and notes those that have failed.
  fileprivate mutating func collect() {
    while let index = running.firstIndex(where: \.isDecided) {
      do throws(NodeConnection.Failure) {
        result = .success(try running.remove(at: index).get().greeted())
        running = []
      } catch {
        plan.add(error)
      }
    }
  }
}

extension NodeReach.Connecting {
  /// True if the machine has answered at this address, or can't be reached there.
  fileprivate var isDecided: Bool { (try? get())?.hasAnswered ?? true }

  fileprivate var target: SSHTarget? { (try? get())?.target }

  /// True if nothing has arrived from this address yet.
  fileprivate var isSilent: Bool { (try? get())?.channel.hasReceived != true }
}

/// The open connections that wait for their next use.
private final class ConnectionPool: Sendable {
  private let connections = Mutex<[NodeConnection]>([])

  func put(_ new: [NodeConnection]) { connections.withLock { $0 = new } }

  /// Returns and removes the connections that still work; the caller closes those that it does not
  /// use.
  func take() -> [NodeConnection] {
    connections.withLock { kept in
      defer { kept = [] }
      return kept
    }.filter(\.isAlive)
  }
}

/// The connections to all nodes of a change, this node first.
extension [NodeConnection] {
  /// Sends a request to all nodes at the same time.
  ///
  /// `isStopped` is called repeatedly with the node that has not answered yet; the wait ends when
  /// it returns true.
  ///
  /// - Returns: The answers, in the order of the connections.
  func ask(
    _ task: NodeTask, within limit: Duration, isStopped: (NodeConnection) -> Bool = { _ in false }
  ) -> [(node: NodeConnection, answer: NodeAnswer)] {
    guard let clock = first?.clock else { return [] }
    for connection in self { connection.ask(task) }
    let deadline = clock.uptime() + limit
    return map { connection in
      let left = Swift.max(.milliseconds(200), clock.remaining(until: deadline))
      return (connection, connection.answer(within: left) { isStopped(connection) })
    }
  }
}
