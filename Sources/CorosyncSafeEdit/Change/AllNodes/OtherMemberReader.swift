public import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials

/// The file, addresses and cluster state of another member, as it reports it.
public struct OtherNode: Sendable {
  /// The nodeid.
  public let id: NodeID

  /// The name of the node for messages.
  public let label: String

  /// The content of its file.
  public let file: [UInt8]

  /// The addresses of the machine's network interfaces.
  public let addresses: [IPAddress]

  /// The state of the cluster as the node sees it; nil if it was not asked or did not answer.
  public let sight: NodeSight?

  /// The node's unfinished series of changes; nil if it has none.
  let series: ReportedOpenSeries?

  /// True if a single change is in progress on the node.
  let hasOpenChange: Bool

  /// The details of the ``addresses``; nil if they are unknown.
  let assignedAddresses: [AssignedAddress]?
}

/// Connects to the members that have their own files, and reads these.
struct OtherMemberReader: ReadsLocalNode {
  let localNode: LocalNode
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
  func states(
    seesCluster: Bool = true
  ) throws(SafeEditError) -> (nodes: [OtherNode], missing: [UnreachableNode]) {
    // `FileToClusterComparison.copyFaults` judges the nodes of Proxmox VE.
    if seesCluster, store.backend.distributes { return ([], []) }
    let state = try clusterState()
    guard let (group, missing) = try connect(in: state, besides: state?.localNode) else {
      return ([], [])
    }
    let own = try liveConfiguration()
    let views = group.ask(.look(isDryRun: !seesCluster), within: .seconds(30))
    let sights = seesCluster ? group.ask(.verify, within: .seconds(30)).map(\.answer) : []
    reach?.keep(group)
    let nodes = views.enumerated().compactMap { index, view -> OtherNode? in
      guard case .view(let seen) = view.answer else { return nil }
      var sight: NodeSight?
      if seesCluster, case .sight(let told) = sights[index] {
        sight = told
        if let host = localNode.host, seen.keyFile != host.keyDigest(of: own) {
          sight?.messages.append(KeyFileComparer.otherKey)
        }
      }
      return OtherNode(
        id: view.node.node, label: view.node.label, file: Array(seen.file),
        addresses: seen.addresses.compactMap { IPAddress($0) }, sight: sight, series: seen.series,
        hasOpenChange: seen.open != nil, assignedAddresses: seen.assignedAddresses)
    }
    let silent = views.filter { $0.answer.view == nil }.map { node, answer in
      UnreachableNode(
        label: node.label, reason: answer.refusal ?? NodeAnswer.busyMessage,
        advice: nil, isReached: true)
    }
    return (nodes, missing + silent)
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
    let state = (try? clusterState()) ?? nil
    let key = localNode.host?.keyDigest(of: live)
    let running = try? cluster?.value(of: "totem.cluster_name", within: LocalDaemonProcess.askLimit)
    var names: Set<String?> = [live.totem.clusterName?.value]
    if let bytes = running?.stringBytes { names.insert(String(decoding: bytes, as: UTF8.self)) }
    let own = thisMachine(in: state).node(in: live)
    let resolver = localNode.host?.resolver ?? .system
    resolver?.prefetch(live.hostNames)
    return { [names] node in
      ExpectedNodeIdentity(
        of: node, state, own: own, key: key, clusterNames: names, resolver: resolver)
    }
  }

  /// Connects to members that are in the file; nil if there are no others, or if only this node's
  /// file is changed.
  func connect(
    in state: ClusterState?, besides excluded: NodeID? = nil, among members: Set<NodeID>? = nil
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode])? {
    guard let reach, let state, changesAllNodes(state) else { return nil }
    let wanted = (members ?? state.joinedIDs).subtracting([excluded].compactMap(\.self))
    let nodes = try liveConfiguration().nodes(in: wanted)
    return try connect(to: nodes, from: state.localNode, by: reach)
  }

  /// Connects to the members like ``connect(in:besides:among:)``, but also if this is the only one.
  func connectEvenIfAlone(
    in state: ClusterState?
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode])? {
    guard let reach, let state, state.joined.count == 1,
      try rethrowing(store.openEntries()).contains(where: \.isOfAllNodes)
    else { return try connect(in: state) }
    let own = try liveConfiguration().nodes(in: [state.localNode])
    return try connect(to: own, from: state.localNode, by: reach)
  }

  /// Starts the agents of nodes; throws if there is no program for them.
  func connect(
    to nodes: [Node], from local: NodeID, by reach: NodeReach
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode]) {
    if lacksProgram {
      throw .impossible(
        "changing the files of the other nodes requires corosync-edit to be installed here",
        instead: "install it on this node, in /usr/bin or in a directory in PATH")
    }
    reach.logins.recallOnce(from: store)
    return reach.connect(
      to: pinningUnansweredNames(of: nodes), from: local, state: store.journal.directory.path)
  }

  /// Returns the file of the node with this name, nodeid or ssh target, and its key file.
  func files(
    of name: String, by reach: NodeReach, withKey: Bool = false
  ) throws(SafeEditError) -> (configuration: [UInt8], key: [UInt8]?) {
    let live = try rethrowing(store.read())
    let node = configuration(live.bytes).node(nameOrID: name)
    if let id = node?.id?.value, try clusterState()?.localNode == id { return (live.bytes, nil) }
    let connection = try connect(to: name, node, reach)
    func ask(_ task: NodeTask) throws(SafeEditError) -> NodeAnswer {
      connection.ask(task)
      let answer = connection.answer(within: .seconds(60))
      if let reason = answer.refusal { throw .nodeRefused(name, reason: reason) }
      return answer
    }
    guard case .view(let view) = try ask(.look()) else {
      throw .nodeRefused(name, reason: NodeAnswer.makesNoSense)
    }
    guard withKey, case .key(let key) = try ask(.sendKey) else { return (Array(view.file), nil) }
    return (Array(view.file), Array(key))
  }

  private func connect(
    to name: String, _ node: Node?, _ reach: NodeReach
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
