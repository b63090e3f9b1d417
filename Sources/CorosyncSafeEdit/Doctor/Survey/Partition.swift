import CorosyncConf

/// Nodes whose daemons see each other.
struct Partition {
  /// The nodeids of the members.
  let ids: Set<NodeID>

  /// The members that the survey has reached.
  let machines: [SurveyedMachine]

  func contains(_ machine: SurveyedMachine) -> Bool {
    machines.contains { $0.label == machine.label }
  }

  /// The names of the members that the survey has not reached.
  var unreachedMembers: [String] {
    let reached = Set(machines.compactMap(\.state.nodeID))
    return ids.subtracting(reached).sorted().map { id in
      machines.first?.running?.configuration.node(id)?.label ?? "nodeid \(id)"
    }
  }

  /// The highest `config_version` that a member runs.
  var version: UInt64 { machines.compactMap(\.state.cluster?.version).max() ?? 0 }

  /// Returns the checksum of the key that all members use; nil if no key file proves it.
  func keyInUse(for file: Configuration) -> String? {
    let keys = machines.filter { $0.running?.configuration.keyPath == file.keyPath }
      .compactMap { $0.key(for: file) }
    let proven = Set(keys.filter(\.isInUse).map(\.checksum))
    return proven.count == 1 ? proven.first : nil
  }

  /// The names of the reached members, for messages.
  var names: String { list(machines.map { escaped($0.label) }) }
}

extension Survey {
  /// Returns the partition of a machine whose corosync runs a configuration of the cluster.
  func partition(of machine: SurveyedMachine) -> Partition {
    let members = machine.state.cluster?.members
    return Partition(
      ids: machine.memberIDs,
      machines: machines.filter { $0.runsOwnCluster && $0.state.cluster?.members == members })
  }

  func isRunWithQuorum(_ file: Configuration) -> Bool {
    machines.contains { $0.isQuorate && $0.runs(file) }
  }

  /// The partitions that have quorum, without nodes that another of them has removed since.
  var quoratePartitions: [Partition] {
    let partitions = machines.filter(\.isQuorate).uniqued(on: \.memberIDs).map(partition(of:))
    return partitions.filter { partition in
      !partitions.contains { other in
        guard other.version > partition.version,
          let file = other.machines.first?.running?.configuration
        else { return false }
        return partition.machines.allSatisfy { $0.node(in: file) == nil }
      }
    }
  }
}
