import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// Connects to the members that have their own files, and reads these.
struct OtherMemberReader: ReadsLocalNode {
  let localNode: LocalNode

  /// The ssh settings for the other nodes; nil if they are not asked.
  let reach: NodeReach?

  /// False if a change replaces a file that all nodes share.
  let changesOwnFiles: Bool

  /// True if the program that the nodes must run is not installed.
  let lacksProgram: Bool

  /// True if changes are made on all members, each of which has its own file or its local copy.
  func changesAllNodes(_ state: ClusterState?) -> Bool {
    guard reach != nil, cluster != nil, changesOwnFiles, let state else { return false }
    return state.joined.count > 1
  }

  /// Returns the facts that distinguish this machine from the other nodes.
  func thisMachine(in state: ClusterState?) -> ThisMachine {
    ThisMachine(
      nodeID: state?.localNode, hostName: store.journal.process.node,
      addresses: reach?.machine.addresses ?? [])
  }

  /// Returns the other members' files and states, and the nodes that can't be reached.
  ///
  /// With `seesCluster`, each member also reports the cluster as it sees it. Nothing is changed.
  func states(
    seesCluster: Bool = true
  ) throws(SafeEditError) -> (nodes: [OtherNode], missing: [UnreachableNode]) {
    // The members of Proxmox VE are checked elsewhere, by `ClusterComparer.copyFaults`.
    if seesCluster, store.backend.distributes { return ([], []) }
    let state = try clusterState()
    guard let (group, missing) = try connect(in: state, besides: state?.localNode) else {
      return ([], [])
    }
    let own = try liveConfiguration()
    let request = seesCluster ? Read(.files, .comparison) : Read(.files)
    let answers = group.ask(request)
    reach?.keep(group)

    var nodes: [OtherNode] = []
    var unusable: [UnreachableNode] = []
    for (node, answer) in answers {
      if let reason = answer[\.files].refusal {
        unusable.append(
          UnreachableNode(label: node.label, reason: reason, advice: nil, isReached: true))
      }
      guard let state = answer.reply, let view = state.files.value else { continue }
      var comparison = state.comparison.value
      if let host = localNode.host, view.keyFile != host.keyDigest(of: own) {
        comparison?.messages.append(KeyFileComparer.otherKey)
      }
      nodes.append(
        OtherNode(
          id: node.node, label: node.label, file: Array(view.file),
          addresses: view.addresses.compactMap { IPAddress($0) }, comparison: comparison,
          series: view.series,
          hasOpenChange: view.open != nil, assignedAddresses: view.assignedAddresses))
    }
    return (nodes, missing + unusable)
  }

  /// Returns the members whose files a change replaces; empty if it changes only this node's file.
  func nodes(changedBy edit: PreparedEdit) -> [Node] {
    guard changesAllNodes(edit.state), let state = edit.state else { return [] }
    let staying = edit.candidate.nodeIDs.union([state.localNode])
    let nodes = edit.live.nodes(in: staying.intersection(state.joinedIDs))
    return nodes.count > 1 ? nodes : []
  }

  /// Returns a function that gives the identity of a node of the live file.
  func identities() -> (Node) -> ExpectedNodeIdentity {
    let live = configuration((try? readFile().bytes) ?? [])
    let state = try? clusterState()
    let key = localNode.host?.keyDigest(of: live)
    // A node may have the cluster name of the file, or the one that corosync runs with.
    let runningName = try? cluster?.value(
      of: "totem.cluster_name", within: LocalDaemonProcess.askLimit)
    var names: Set<String?> = [live.totem.clusterName?.value]
    if let bytes = runningName?.stringBytes { names.insert(String(decoding: bytes, as: UTF8.self)) }
    let own = thisMachine(in: state).node(in: live)
    let resolver = localNode.host?.resolver ?? localMachine.resolver
    resolver?.prefetch(live.hostNames)
    return { [names] node in
      ExpectedNodeIdentity(
        of: node, state, own: own, key: key, clusterNames: names, resolver: resolver)
    }
  }

  /// Connects to members that are in the file; nil if there are no others, or if only this node's
  /// file is changed.
  ///
  /// `members` limits the connections to these nodes, and `excluded` leaves one node out.
  func connect(
    in state: ClusterState?, besides excluded: NodeID? = nil, among members: Set<NodeID>? = nil
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode])? {
    guard let reach, let state, changesAllNodes(state) else { return nil }
    var wanted = members ?? state.joinedIDs
    if let excluded { wanted.remove(excluded) }
    let nodes = try liveConfiguration().nodes(in: wanted)
    return try connect(to: nodes, from: state.localNode, by: reach)
  }

  /// Connects to the members like ``connect(in:besides:among:)``.
  ///
  /// If this node is the only member and has an unfinished change of all nodes, connects to this
  /// node alone.
  func connectEvenIfAlone(
    in state: ClusterState?
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode])? {
    guard let reach, let state, state.joined.count == 1,
      try rethrowing(store.openEntries()).contains(where: \.isOfAllNodes)
    else { return try connect(in: state) }
    let own = try liveConfiguration().nodes(in: [state.localNode])
    return try connect(to: own, from: state.localNode, by: reach)
  }

  /// Starts the agents of nodes; throws if there is no program for them, or one has another protocol.
  func connect(
    to nodes: [Node], from local: NodeID, by reach: NodeReach
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode]) {
    if lacksProgram {
      throw .impossible(
        "changing the files of the other nodes requires corosync-edit to be installed here",
        instead: "install it on this node, in /usr/bin or in a directory in PATH")
    }
    reach.logins.recallOnce(from: store)
    let (group, unreachable) = reach.connect(
      to: pinningUnansweredNames(of: nodes), from: local, state: store.journal.directory.path)
    // Unlike a lost login, this is no reason to do without the agents, as Proxmox VE could.
    if let node = unreachable.first(where: \.hasOtherProtocol) {
      throw .nodeRefused(node.label, reason: node.reason)
    }
    return (group, unreachable)
  }

  /// Returns the file of the node with this name, nodeid or ssh target, and its key file.
  ///
  /// The key is nil without `withKey`, and if the name is that of this node.
  func files(
    of name: String, by reach: NodeReach, withKey: Bool = false
  ) throws(SafeEditError) -> (configuration: [UInt8], key: [UInt8]?) {
    let live = try rethrowing(store.read())
    let node = configuration(live.bytes).node(nameOrID: name)
    if let id = node?.id?.value, try clusterState()?.localNode == id { return (live.bytes, nil) }
    let connection = try connection(toMachine: name, node: node, by: reach)
    let file = try connection.require(connection.ask(Read(.files))[\.files]).file
    let key = withKey ? try connection.require(connection.ask(ReadKey())) : nil
    return (Array(file), key.map { Array($0) })
  }

  /// Connects to one machine; `node` is its node in this node's file, or nil if it has none.
  private func connection(
    toMachine name: String, node: Node?, by reach: NodeReach
  ) throws(SafeEditError) -> NodeConnection {
    let destination: MachineToReach
    if let node {
      destination = reach.destination(of: node)
    } else if let target = reach.targets[name] ?? SSHTarget(name) {
      // The file of a new machine does not know the cluster yet, so no nodeid is expected.
      destination = MachineToReach(label: name, id: nil, targets: [target])
    } else {
      throw .nodeRefused(name, reason: "no such node in this node's file")
    }
    let results = reach.connect(to: [destination], from: nil, state: store.journal.directory.path)
    return try rethrowing(results[0].get()) { (failure: NodeConnection.Failure) in
      .nodeRefused(name, reason: UnreachableNode(destination, failure).reasonWithAdvice)
    }
  }
}
