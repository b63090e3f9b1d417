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

  /// Returns the members that have dropped a machine, although its corosync still counts them.
  ///
  /// With udpu, a daemon that can't even reach itself never forms a new membership.
  func members(thatDropped outsider: MachineState) -> [SurveyedMachine] {
    guard let viewOfOutsider = outsider.cluster else { return [] }
    let isStillMember = ids.contains(NodeID(rawValue: viewOfOutsider.node))
    if isStillMember { return [] }
    return machines.filter { member in
      guard let id = member.state.nodeID else { return false }
      return viewOfOutsider.members.contains(id.rawValue)
    }
  }

  func hasDropped(_ machine: SurveyedMachine) -> Bool {
    !members(thatDropped: machine.state).isEmpty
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

  /// The only quorate partition if its members run different configurations; otherwise nil.
  var dividedPartition: Partition? {
    let partitions = quoratePartitions
    guard partitions.count == 1, let only = partitions.first else { return nil }
    let files = only.machines.compactMap(\.running?.configuration)
    let isUnanimous = files.allSatisfy { $0.version == files[0].version && $0.runsLike(files[0]) }
    return isUnanimous ? nil : only
  }

  /// The partitions that have quorum, without those that another of them shows to be out of date.
  var quoratePartitions: [Partition] {
    let partitions = machines.filter(\.isQuorate).uniqued(on: \.memberIDs).map(partition(of:))
    return partitions.filter { partition in
      !partitions.contains { partition.wasRemoved(by: $0) || partition.countsOnVotes(of: $0) }
    }
  }
}

extension Partition {
  /// True if another partition runs a newer file, which has none of these nodes.
  fileprivate func wasRemoved(by other: Partition) -> Bool {
    guard other.version > version, let file = other.machines.first?.running?.configuration else {
      return false
    }
    return machines.allSatisfy { $0.node(in: file) == nil }
  }

  /// True if these daemons are stuck in a membership with nodes that have formed another partition.
  fileprivate func countsOnVotes(of other: Partition) -> Bool {
    guard machines.allSatisfy(other.hasDropped), let file = machines.first?.running?.configuration
    else { return false }
    let rest = ids.subtracting(other.ids)
    if rest.count == 1 { return true }
    // Several nodes with enough votes of their own are a real partition, which may only be slow to
    // notice the split.
    let haveOwnQuorum = QuorumSettings(file).canBeQuorate(rest, withDevice: true)
    return !haveOwnQuorum
  }
}
