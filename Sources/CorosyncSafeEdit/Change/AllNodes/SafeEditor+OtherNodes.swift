public import CorosyncConf
public import CorosyncStore
import FoundationEssentials

/// The state of another member as it reports it.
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
}

extension SafeEditor {
  /// Returns the states of the other members, if they have their own files.
  ///
  /// - Parameter seesCluster: True to ask for the state of the cluster as well.
  /// - Returns: The states, and the nodes that can't be reached; both are empty if there are no
  ///   other members or if ``EditOptions/reach`` is nil.
  /// - Throws: ``SafeEditError`` if this node's file or daemon can't be read.
  public func otherNodes(
    seesCluster: Bool = true
  ) throws(SafeEditError) -> (nodes: [OtherNode], missing: [UnreachableNode]) {
    let state = try clusterState()
    guard let (group, missing) = try reachMembers(in: state, besides: state?.localNode) else {
      return ([], [])
    }
    let own = configuration(try rethrowing(store.read()).bytes)
    let views = group.ask(.look, within: .seconds(30))
    let sights = seesCluster ? group.ask(.verify, within: .seconds(30)).map(\.answer) : []
    let nodes = views.enumerated().compactMap { index, view -> OtherNode? in
      guard case .view(let seen) = view.answer else { return nil }
      var sight: NodeSight?
      if seesCluster, case .sight(let told) = sights[index] {
        sight = self.sight(told, seen, besides: own)
      }
      return OtherNode(
        id: view.node.node, label: view.node.label, file: Array(seen.file),
        addresses: seen.addresses.compactMap { IPAddress($0) }, sight: sight)
    }
    return (nodes, missing)
  }

  /// Connects to members that are in the file; nil if there are no others, or if only this node's
  /// file is changed.
  func reachMembers(
    in state: ClusterState?, besides excluded: NodeID? = nil, among members: Set<NodeID>? = nil
  ) throws(SafeEditError) -> (group: [NodeConnection], unreachable: [UnreachableNode])? {
    guard let reach = options.reach, let state, changesAllNodes(state) else { return nil }
    let wanted = (members ?? state.joinedIDs).subtracting([excluded].compactMap(\.self))
    let nodes = configuration(try rethrowing(store.read()).bytes).nodes(in: wanted)
    return reach.connect(to: nodes, from: state.localNode, state: store.journal.directory.path)
  }

  /// Returns the file of one node, and the key file that it uses.
  ///
  /// - Parameters:
  ///   - name: The node's name or nodeid in this node's file, or its ssh target.
  ///   - reach: The way to reach the node.
  ///   - withKey: True to read the key file too.
  /// - Returns: The bytes of the file, and those of the key file; `key` is nil if `withKey` is
  ///   false or if the node is this one.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` if the files can't be read.
  public func files(
    of name: String, by reach: NodeReach, withKey: Bool = false
  ) throws(SafeEditError) -> (configuration: [UInt8], key: [UInt8]?) {
    let live = try rethrowing(store.read())
    let nodes = configuration(live.bytes).nodes
    let node = nodes.first { $0.name?.value == name || $0.id.map { "\($0.value)" } == name }
    if let id = node?.id?.value, try clusterState()?.localNode == id { return (live.bytes, nil) }
    let connection = try connect(to: name, node, reach)
    func ask(_ task: NodeTask) throws(SafeEditError) -> NodeAnswer {
      connection.ask(task)
      let answer = connection.answer(within: .seconds(60))
      if let reason = answer.refusal { throw .nodeRefused(name, reason: reason) }
      return answer
    }
    guard case .view(let view) = try ask(.look) else {
      throw .nodeRefused(name, reason: NodeAnswer.makesNoSense)
    }
    guard withKey, case .key(let key) = try ask(.sendKey) else { return (Array(view.file), nil) }
    return (Array(view.file), Array(key))
  }

  private func connect(
    to name: String, _ node: Node?, _ reach: NodeReach
  ) throws(SafeEditError) -> NodeConnection {
    let destination: NodeDestination
    if let node {
      destination = reach.destination(of: node)
    } else if let target = reach.targets[name] ?? SSHTarget(name) {
      // The file of a new machine does not know the cluster yet, so no nodeid is expected.
      destination = NodeDestination(label: name, id: nil, targets: [target])
    } else {
      throw .nodeRefused(name, reason: "this node's file has no node of this name")
    }
    return try rethrowing(
      reach.connect(to: destination, state: store.journal.directory.path),
      as: { (failure: NodeConnection.Failure) in
        .nodeRefused(name, reason: UnreachableNode(destination, failure).reasonWithAdvice)
      })
  }
}

// MARK: The user's decision about a change

extension SafeEditor {
  /// Returns the change of this file that waits for the user's confirmation; nil if there is none.
  public func entryWaitingForWord() throws(SafeEditError) -> JournalEntry? {
    try rethrowing(openEntries()).first { ($0.secondsForWord(at: clock.now()) ?? 0) > 0 }
  }

  /// Passes the user's decision about the waiting change to all nodes.
  ///
  /// - Parameter word: The decision: `confirmed`, `back` or `wait`.
  /// - Returns: The change; nil if none waits.
  /// - Throws: ``SafeEditError/nodeRefused(_:reason:)`` if a node does not follow the decision. The
  ///   reason says what becomes of the change.
  public func say(_ word: UserDecision) throws(SafeEditError) -> JournalEntry? {
    guard let entry = try entryWaitingForWord() else { return nil }
    let (id, members) = (entry.id.description, entry.change.members ?? [])
    guard
      let (group, missing) = try reachMembers(
        in: clusterState(), among: Set(members.map { NodeID(rawValue: $0) }))
    else {
      throw .nodeRefused(
        "this node", reason: "it is not connected to any other node; \(Self.stillWaits)")
    }
    // To undo the change one node is enough, because all others follow it.
    if word != .back || group.isEmpty, let node = missing.first {
      throw .nodeRefused(node.label, reason: "\(node.reasonWithAdvice); \(Self.stillWaits)")
    }
    // All nodes must know each step before the next one, so that none considers the change final
    // too early.
    for part in word == .confirmed ? [.confirmed, .stands] : [word] {
      let refusals = group.refusals(of: part, about: id)
      guard let first = refusals.first, word != .back || refusals.count == group.count else {
        continue
      }
      var fate = word == .back ? Self.isSettled : Self.stillWaits
      if word == .confirmed {
        let isUndone = group.refusals(of: .back, about: id).count < group.count
        fate = isUndone ? Self.isUndone : Self.isSettled
      }
      throw .nodeRefused(first.node.label, reason: "\(first.reason); \(fate)")
    }
    if word == .confirmed { _ = group.refusals(of: .told, about: id) }
    return entry
  }

  static let stillWaits = "the change is taken back when its time is over, unless you confirm it"
  static let isUndone = "all nodes take the change back"
  static var isSettled: String {
    "the nodes finish or undo the change by themselves; "
      + "\"\(here: "corosync-edit verify")\" tells how it ended"
  }
}

extension [NodeConnection] {
  /// Passes a decision about a change to all nodes; returns those that do not follow it.
  func refusals(
    of word: UserDecision, about entry: String
  ) -> [(node: NodeConnection, reason: String)] {
    ask(.word(word, entry: entry), within: .seconds(20)).compactMap { node, answer in
      if case .done = answer { nil } else { (node, answer.refusal ?? "it gives no answer") }
    }
  }
}
