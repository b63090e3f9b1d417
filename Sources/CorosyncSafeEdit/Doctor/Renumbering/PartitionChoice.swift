import CorosyncConf

/// The quorate partition that keeps running while the other nodes restart with new addresses.
struct PartitionChoice {
  /// The partitions that can keep their quorum; a reload takes back votes that were lowered by hand.
  let candidates: [Partition]

  /// Nil if there are no ``candidates``, or if the user's node is in none of several.
  let kept: Partition?

  /// The machine that changes that partition.
  let member: String?

  /// The other quorate machines, if only the user can decide that they restart.
  let rivals: [String]

  /// Chooses the only candidate, or else that of the machine with a label.
  init(in survey: Survey, preferring label: String) {
    let quorate = survey.quoratePartitions.filter { !$0.isStale }
    var sides = quorate
    // A repair takes the file of the same side.
    sides.prefer { !$0.hasLostAddresses }
    candidates = sides.filter(\.hasEnoughVotes)
    let preferred = candidates.first { $0.machines.contains { $0.label == label } }
    let kept = candidates.count == 1 ? candidates.first : preferred
    self.kept = kept
    member = preferred == nil ? kept?.machines.first?.label : label
    let others = quorate.filter { $0.ids != kept?.ids }.flatMap(\.machines).map(\.label)
    // People lower the votes of one node just to be able to edit its file.
    rivals = kept == nil && others.count == 1 ? [] : others
  }

  /// The objection if nothing says which partition to keep; otherwise nil.
  var objection: Objection? {
    guard kept == nil, !candidates.isEmpty else { return nil }
    return Objection(
      message:
        "split brain: \(candidates.count) partitions are quorate, and only one can keep running",
      advice: "run the command on a node that should keep running, with --force quorum")
  }
}

extension Partition {
  /// True if no member has an address that its daemon uses, so that it only has quorum because it is
  /// alone.
  var hasLostAddresses: Bool { machines.allSatisfy(\.hasLostRunningAddresses) }

  /// True if the daemons can't have the members that they report, because they have lost all links.
  ///
  /// With udpu, such a daemon can't even reach itself, and so never forms a new membership.
  fileprivate var isStale: Bool { ids.count > 1 && hasLostAddresses }

  /// True if the file that the members run gives them quorum.
  fileprivate var hasEnoughVotes: Bool {
    let hasDeviceVote = machines.contains { $0.state.quorum?.device == .cast }
    return machines.allSatisfy { member in
      guard let file = member.running?.configuration else { return false }
      return QuorumSettings(file).canBeQuorate(ids, withDevice: hasDeviceVote)
    }
  }
}
