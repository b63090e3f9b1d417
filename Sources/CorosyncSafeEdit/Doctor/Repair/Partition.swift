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

  /// The names of the reached members, for messages.
  var names: String { list(machines.map { escaped($0.label) }) }
}

extension Survey {
  func isRunWithQuorum(_ file: Configuration) -> Bool {
    machines.contains { $0.isQuorate && $0.runs(file) }
  }

  /// The partitions that have quorum, without nodes that another of them has removed since.
  var quoratePartitions: [Partition] {
    let quorate = machines.filter(\.isQuorate)
    let partitions = quorate.compactMap(\.state.cluster?.members).uniqued().map { members in
      Partition(
        ids: Set(members.map { NodeID(rawValue: $0) }),
        machines: machines.filter { $0.runsOwnCluster && $0.state.cluster?.members == members })
    }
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
