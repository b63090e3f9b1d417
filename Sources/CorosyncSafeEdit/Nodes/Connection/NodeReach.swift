import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import Glibc
import Subprocess
import Synchronization
import SystemPackage

/// A node that a change needs and that can't be reached.
public struct UnreachableNode: Error, Hashable {
  /// The name of the node, or its nodeid if it has no name.
  public let label: String

  /// The reason, as one clause without a full stop.
  public let reason: String

  /// The command with which the user can make the node reachable; nil if none is known.
  public let advice: String?
}

/// A machine to connect to, with the ssh targets to try.
struct NodeDestination: Sendable {
  let label: String

  /// The nodeid; nil for a machine that may not be a node yet.
  let id: NodeID?
  let targets: [SSHTarget]

  /// The ssh options for this machine.
  var options: [String] = []

  var role = AgentRole.node

  func asked(as role: AgentRole) -> NodeDestination {
    var destination = self
    destination.role = role
    return destination
  }
}

/// The way to reach the other nodes of a cluster, each of which has its own file.
public struct NodeReach: Sendable {
  /// The number of machines to which connections are opened at the same time.
  static let atOnce = 16

  /// The ssh targets of nodes, by name or nodeid.
  ///
  /// Other nodes are reached by their names and addresses in the file.
  public var targets: [String: SSHTarget] = [:]

  /// True if the user can type a password.
  public var isInteractive = false

  /// The machine from which the others are reached.
  var machine: any Machine = ThisMachine()

  /// The connections that earlier changes left open.
  private let kept = KeptConnections()

  /// Creates the way to reach nodes by their names and addresses, with the user's ssh
  /// configuration.
  public init() {}

  /// Starts the program on nodes, first on this one.
  ///
  /// - Returns: The connections, and the nodes that could not be reached.
  func connect(
    to nodes: [Node], from local: NodeID, state: FilePath
  ) -> (group: [NodeConnection], unreachable: [UnreachableNode]) {
    let kept = self.kept.take()
    let ordered = nodes.filter { $0.id?.value == local } + nodes.filter { $0.id?.value != local }
    let destinations = ordered.map { destination(of: $0) }
    func open(_ destination: NodeDestination) -> NodeConnection? {
      kept.first { $0.node == destination.id && $0.label == destination.label }
    }
    let missing = destinations.filter { open($0) == nil }
    var started = connect(to: missing, from: local, state: state)[...]
    var connections: [NodeConnection] = []
    var failures: [UnreachableNode] = []
    for destination in destinations {
      switch open(destination).map({ .success($0) }) ?? started.removeFirst() {
      case .success(let connection): connections.append(connection)
      case .failure(let failure): failures.append(UnreachableNode(destination, failure))
      }
    }
    return (connections, failures)
  }

  /// Starts the program on one machine, which may not be a node yet.
  func connect(
    to destination: NodeDestination, state: FilePath
  ) throws(NodeConnection.Failure) -> NodeConnection {
    try connect(to: [destination], from: nil, state: state)[0].get()
  }

  /// Keeps the connections of a closed change open for the next one.
  func keep(_ group: [NodeConnection]) { kept.put(group) }

  func destination(of node: Node) -> NodeDestination {
    destination(
      label: node.label, id: node.id?.value, name: node.name?.value,
      addresses: node.addresses.sorted { $0.key < $1.key }.map(\.value.value))
  }

  /// Returns the ssh targets of a machine: those that the user gave, else its name and its
  /// addresses.
  func destination(
    label: String, id: NodeID?, name: String?, addresses: [String]
  ) -> NodeDestination {
    let given = [name, id.map { "\($0)" }].compactMap { $0 }.compactMap { targets[$0] }
    return NodeDestination(
      label: label, id: id,
      targets: given.isEmpty ? SSHTarget.all(name: name, addresses: addresses) : given,
      options: name.map { machine.hostKeys(of: $0) } ?? [])
  }

  /// Returns the reports of machines, whatever cluster they are in.
  ///
  /// The user is not asked for passwords.
  func reports(of destinations: [NodeDestination]) -> [Result<MachineReport, UnreachableNode>] {
    let destinations = destinations.map { $0.asked(as: .machine) }
    return zip(destinations, answers(of: destinations)).map { destination, answer in
      answer.mapError { UnreachableNode(destination, $0) }.flatMap { connection in
        guard let report = connection.machine else {
          let failure = NodeConnection.Failure(reason: NodeAnswer.makesNoSense)
          return .failure(UnreachableNode(destination, failure))
        }
        return .success(report)
      }
    }
  }
}

extension EditOptions {
  /// Creates the default options, with the other nodes reached from a machine.
  init(reachingFrom machine: any Machine) {
    self.init()
    reach = NodeReach()
    reach?.machine = machine
    results = machine.results
  }
}

// MARK: Connections to several machines at the same time

extension NodeReach {
  typealias Connecting = Result<NodeConnection, NodeConnection.Failure>

  /// The started connections to the addresses of one machine; the first that answers is used.
  struct Attempts {
    let destination: NodeDestination
    let connections: [Connecting]

    fileprivate var areDecided: Bool { connections.contains(where: \.isDecided) }
  }

  /// Starts the program on machines; `local` is this node, nil if it is none of them.
  ///
  /// Each machine is first tried at its first address, then at all others. If ssh needs a password,
  /// the user is asked for it on the terminal after these attempts.
  ///
  /// - Returns: The connections or failures, in the order of the machines.
  func connect(
    to destinations: [NodeDestination], from local: NodeID?, state: FilePath
  ) -> [Connecting] {
    inParts(destinations) { destinations in
      var results = firstAnswers(
        of: destinations.map { destination in
          local != nil && destination.id == local
            ? attempt(here: destination, state: state)
            : attempts(
              at: destination, destination.targets.prefix(1),
              seconds: destination.targets.count > 1 ? 5 : 9)
        })
      let silent = results.indices.filter { index in
        guard case .failure(let failure) = results[index] else { return false }
        return failure.isOfAddress && destinations[index].targets.count > 1
      }
      let others = firstAnswers(
        of: silent.map { index in
          attempts(at: destinations[index], destinations[index].targets.dropFirst())
        })
      for (index, result) in zip(silent, others) { results[index] = result }
      return zip(destinations, results).map { helped($0, $1, state) }
    }
  }

  /// Starts the program on machines, each of which is tried at all its addresses at once.
  func answers(of destinations: [NodeDestination]) -> [Connecting] {
    inParts(destinations) { destinations in
      firstAnswers(of: destinations.map { attempts(at: $0) })
    }
  }

  private func inParts(
    _ destinations: [NodeDestination], _ body: ([NodeDestination]) -> [Connecting]
  ) -> [Connecting] {
    stride(from: 0, to: destinations.count, by: Self.atOnce).flatMap { start in
      body(Array(destinations.dropFirst(start).prefix(Self.atOnce)))
    }
  }

  private func attempt(here destination: NodeDestination, state: FilePath) -> Attempts {
    let connection = Result { () throws(NodeConnection.Failure) in
      try NodeConnection.local(destination, state: state, by: self)
    }
    return Attempts(destination: destination, connections: [connection])
  }

  /// Begins connections to addresses of a machine; ssh gives each one up after `seconds`.
  ///
  /// Without `targets`, all addresses are tried.
  func attempts(
    at destination: NodeDestination, _ targets: ArraySlice<SSHTarget>? = nil, seconds: Int = 4
  ) -> Attempts {
    let options = ["-o", "ConnectTimeout=\(seconds)"]
    let connections = (targets ?? destination.targets[...]).map { target in
      Result { () throws(NodeConnection.Failure) in
        try NodeConnection.remote(destination, target, options: options, by: self)
      }
    }
    return Attempts(destination: destination, connections: connections)
  }

  /// Waits until each machine has answered at one of its addresses, or has failed at all of them.
  func firstAnswers(of machines: [Attempts]) -> [Connecting] {
    let clock = machine.clock
    var notice = WaitNotice(from: clock.uptime())
    return machines.map { attempts in
      var left = Array(attempts.connections.indices)
      var failures: [Int: NodeConnection.Failure] = [:]
      while !left.isEmpty {
        guard let place = left.firstIndex(where: { attempts.connections[$0].isDecided }) else {
          notice.tell(
            at: clock.uptime(), machines.filter { !$0.areDecided }.map(\.destination.label))
          clock.sleep(for: .milliseconds(5))
          continue
        }
        let index = left.remove(at: place)
        do throws(NodeConnection.Failure) {
          return .success(try attempts.connections[index].get().greeted())
        } catch {
          failures[index] = error
        }
      }
      let inOrder = failures.sorted { $0.key < $1.key }.map(\.value)
      return .failure(
        inOrder.first(where: \.needsPerson) ?? inOrder.last
          ?? NodeConnection.Failure(reason: "the file has no host name or address for it"))
    }
  }

  /// Lets the user type a password on the terminal, or accept a host key, if that helps.
  private func helped(
    _ destination: NodeDestination, _ result: Connecting, _ state: FilePath
  ) -> Connecting {
    guard case .failure(let failure) = result, failure.needsPerson, isInteractive,
      let target = failure.target
    else { return result }
    let master = SSHMaster(target: target, state: state)
    guard master.isOpen || master.open() else { return result }
    return Result { () throws(NodeConnection.Failure) in
      try NodeConnection.remote(destination, target, options: master.options, by: self).greeted()
    }
  }
}

extension NodeReach.Connecting {
  /// True if the machine has answered at this address, or can't be reached there.
  fileprivate var isDecided: Bool { (try? get())?.hasAnswered ?? true }
}

/// The open connections that wait for their next use.
private final class KeptConnections: Sendable {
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

extension NodeConnection.Failure {
  /// True if the user can help on a terminal: with a password, or by accepting a new host key.
  var needsPerson: Bool { needsPassword || isAboutHostKey }

  fileprivate var isAboutHostKey: Bool { reason.contains("host key") }
}

extension UnreachableNode {
  init(_ destination: NodeDestination, _ failure: NodeConnection.Failure) {
    label = destination.label
    reason = failure.reason
    let target = destination.targets.first
    advice =
      if failure.needsPassword {
        // The user could not be asked for the password.
        target?.line(nil)
      } else {
        failure.isAboutHostKey ? target?.line("true") : nil
      }
  }
}

/// An ssh connection that stays open after the user has typed a password, for later connections to
/// share.
struct SSHMaster {
  let target: SSHTarget

  /// The folder of the lock and the journal.
  let state: FilePath

  private var path: String { state.appending("ssh-%C").string }

  /// The ssh options that share the connection.
  var options: [String] { ["-o", "ControlPath=\(path)"] }

  /// True if the connection is still open from an earlier use.
  var isOpen: Bool {
    let words = SSHCommand.check + options + target.arguments
    let result = try? blocking {
      try await Subprocess.run(
        .name("ssh"), arguments: Arguments(words), input: .none, output: .discarded,
        error: .discarded)
    }
    return result?.terminationStatus.isSuccess ?? false
  }

  /// Opens the connection on the terminal; returns false if that fails.
  ///
  /// The connection closes a minute after its last use.
  func open() -> Bool {
    // ssh does not create the folder for its socket.
    try? StateDirectory(path: state, user: geteuid()).prepare()
    let words = SSHCommand.master + options + target.arguments
    let result = try? blocking {
      try await Subprocess.run(
        .name("ssh"), arguments: Arguments(words),
        input: .fileDescriptor(.standardInput, closeAfterSpawningProcess: false),
        output: .fileDescriptor(.standardError, closeAfterSpawningProcess: false),
        error: .fileDescriptor(.standardError, closeAfterSpawningProcess: false))
    }
    return result?.terminationStatus.isSuccess ?? false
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
