import TestSupport

/// What a repair can and can't achieve in a state, told from the state alone.
extension BrokenCluster {
  /// A machine with its place in the lab.
  struct Node {
    let index: Int
    let machine: Machine

    var name: String { ["uno", "dos", "tres", "cuatro", "cinco"][index] }
    var hasWorkingLinks: Bool { machine.links.allSatisfy { $0 == .working } }

    /// True if the machine looks like a node of another cluster.
    var isForeign: Bool {
      machine.runs == .foreign || machine.file == .foreign && !machine.keepsRunning
    }

    /// True if the file names the other nodes.
    var knowsItsPeers: Bool { ![nil, .example, .foreign].contains(machine.file) }

    /// True if Pacemaker runs, or the repair starts corosync on a machine that was a node before.
    var needsPacemakerAfterRepair: Bool {
      if machine.disabledService != nil { return false }
      return machine.keepsRunning || machine.runs == nil && machine.file != .example
    }

    /// True if nothing on this machine is beyond the reach of a repair.
    var isRepairable: Bool {
      machine.hasSSH && hasWorkingLinks && !isForeign && machine.cloneOf == nil
        && machine.disabledService != .corosync
    }
  }

  /// The states that meet a condition, from a seed on.
  static func states(
    _ count: Int, from seed: UInt64, where isWanted: (BrokenCluster) -> Bool
  ) -> [BrokenCluster] {
    var states: [BrokenCluster] = []
    for seed in seed... {
      let state = BrokenCluster(seed: seed, .unfriendly)
      if state.operatorNode != nil, state.comesToRest, isWanted(state) { states.append(state) }
      if states.count == count { break }
    }
    return states
  }

  /// True if nothing runs on top of corosync.
  var isPlain: Bool { !hasPacemaker && !isOnPmxcfs }

  /// False if a running daemon reaches only some others: real ones then form memberships without end.
  var comesToRest: Bool {
    let running = nodes.filter { $0.machine.runs != nil }.map(\.index)
    return running.count < 3
      || filters.allSatisfy {
        $0.passesPings || !running.contains($0.source) || !running.contains($0.target)
      }
  }

  /// The nodes, without the one that was removed.
  var nodes: [Node] { allNodes.filter { !$0.machine.isRemoved } }
  var removedNode: Node? { allNodes.first(where: \.machine.isRemoved) }
  private var allNodes: [Node] { machines.enumerated().map { Node(index: $0, machine: $1) } }

  /// True if a file with a node that can't join may be the newest one, or the user's choice.
  var mayListAbsentNode: Bool {
    nodes.flatMap { [$0.machine.file, $0.machine.runs] }.contains { content in
      content == .moreNodes || content == .ancestor && past == .nodeRemoved
    }
  }

  /// The nodes of this cluster that ssh reaches.
  var reachableNodes: [Node] {
    nodes.filter { $0.machine.hasSSH && !$0.isForeign && $0.machine.cloneOf == nil }
  }

  /// The node on which the repair is started; nil if there is none.
  var operatorNode: Node? {
    let candidates = reachableNodes.filter { $0.machine.file != .foreign }
    return candidates.isEmpty ? nil : candidates[Int(seed % UInt64(candidates.count))]
  }

  /// True if ssh reaches a valid file with addresses that the machines have.
  var hasUsableFile: Bool {
    reachableNodes.flatMap { [$0.machine.file, sharedFile] }.contains { content in
      switch content {
      case .current, .older, .newer, .edited, .unversioned, .ancestor, .moreNodes, .moreVotes,
        .fewerNodes, .fewerLinks:
        addresses != .new
      case .renumbered: addresses != .old
      case .broken, .invalid, .foreign, .example, nil: false
      }
    }
  }

  var hasKey: Bool { usesUdpu || reachableNodes.contains { $0.machine.key != .missing } }

  /// True if no outside cause keeps the cluster from becoming whole.
  var isRepairable: Bool {
    hasUsableFile && hasKey && nodes.allSatisfy(\.isRepairable) && filters.isEmpty
      && !isDeviceHostDown && !mayListAbsentNode
  }

  /// True if a cause is a fact of this state that no repair can change.
  func isOutsideCause(_ cause: RepairAnswer.Cause) -> Bool {
    let named = nodes.filter { $0.name == cause.node }
    let suspects = named.isEmpty ? nodes : named
    return switch cause.cause {
    case "machine-away", "not-asked":
      cause.node == "spare" ? mayListAbsentNode : suspects.contains { !$0.machine.hasSSH }
    case "corosync-not-started":
      cause.node == removedNode?.name
        ? mayListAbsentNode : suspects.contains { $0.machine.disabledService == .corosync }
    case "port-filtered": !filters.isEmpty
    case "device-host-away": isDeviceHostDown
    case "cable-out", "interface-down": suspects.contains { $0.machine.links.contains(.cableCut) }
    case "network-cut": !filters.isEmpty || nodes.contains { !$0.hasWorkingLinks }
    case "address-missing":
      !hasUsableFile || suspects.contains { $0.machine.links.contains(.addressLost) }
    case "network-renumbered": addresses == .new
    case "node-separated", "node-unknown":
      suspects.contains { $0.isForeign || $0.machine.cloneOf != nil }
    case "file-missing", "file-refused", "example-runs": !hasUsableFile
    case "key-missing": !hasKey
    default: false
    }
  }
}
