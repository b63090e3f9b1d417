import CorosyncConf
import CorosyncStore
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
  private let pool = ConnectionPool()

  let logins = KnownLogins()
  let hungLogins = HungLogins()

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
    connections(to: nodes, start: logInWithoutPassword)
  }

  /// Connects like ``connectWithoutPassword(to:)``, and keeps the new connections with the old ones.
  func connectAndKeep(to nodes: [Node]) -> [Result<NodeConnection, UnreachableNode>] {
    // The pool can only be read by emptying it, and the next call needs its connections too.
    let earlier = pool.take()
    pool.put(earlier)
    let results = connectWithoutPassword(to: nodes)
    let (reached, _) = results.valuesAndErrors()
    pool.put((earlier + reached).uniqued(on: \.label))
    return results
  }

  /// Returns a result for each node: its kept connection, or else the one that `start` makes.
  private func connections(
    to nodes: [Node], start: ([MachineToReach]) -> [Connecting]
  ) -> [Result<NodeConnection, UnreachableNode>] {
    let kept = pool.take()
    let destinations = nodes.map { destination(of: $0) }
    func keptConnection(to destination: MachineToReach) -> NodeConnection? {
      kept.first { $0.node == destination.id && $0.label == destination.label }
    }
    // `start` returns its results in order, so each destination without a connection takes the
    // next.
    var started = start(destinations.filter { keptConnection(to: $0) == nil })[...]
    return destinations.map { destination in
      let connection: Connecting =
        if let open = keptConnection(to: destination) { .success(open) } else {
          started.removeFirst()
        }
      if case .success(let node) = connection { logins.note(node) }
      return connection.mapError { UnreachableNode(destination, $0) }
    }
  }

  /// Returns the connections that are kept to nodes with these labels; they stay kept.
  func keptConnections(to labels: [String]) -> [NodeConnection] {
    labels.compactMap(pool.connection)
  }

  /// Returns the machines of those nodes to which a connection is kept, by their labels.
  func keptMachines(among labels: [String]) -> [String: ReachedMachine] {
    var machines: [String: ReachedMachine] = [:]
    for (node, answer) in keptConnections(to: labels).ask(Read(.machine)) {
      machines[node.label] = answer[\.machine].reply.map {
        ReachedMachine(report: $0, connection: node)
      }
    }
    return machines
  }

  /// Keeps connections on which no change is open for their next use.
  func keep(_ group: [NodeConnection]) { pool.put(group) }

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
  /// before the node's name if Proxmox VE has stored the node's host key, which is valid at any
  /// address.
  func destination(
    label: String, id: NodeID?, name: String?, addresses: [String]
  ) -> MachineToReach {
    let keys = [name, id.map { "\($0)" }].compactMap(\.self)
    let given = keys.compactMap { targets[$0] }
    let hostKeyOptions = name.map { machine.hostKeys(of: $0) } ?? []
    let management = name.map(managementAddresses) ?? []

    // The known targets, the preferred one first; a repeated target keeps its first place.
    var known = ([label] + keys).compactMap { logins.recorded[$0] }
    let isHostKeyKnown = !hostKeyOptions.isEmpty
    if isHostKeyKnown { known += SSHTarget.all(name: nil, addresses: management) }
    known += SSHTarget.all(name: name, addresses: management + addresses)
    // The target at which this program has reached the label before comes last, because the caller
    // may have given that label to another machine since.
    if let reached = logins.reached[label] { known.append(reached) }
    return MachineToReach(
      label: label, id: id, targets: given.isEmpty ? known.uniqued() : given,
      options: hostKeyOptions)
  }

  private func managementAddresses(of node: String) -> [String] {
    let announced = [machine.managementAddress(of: node)].compactMap(\.self)
    return announced + machine.certifiedAddresses(of: node).map(\.description)
  }
}
